/** The messages of descriptor.proto as raw values. A decoded list is never absent. */

import type { RawObject } from '../data/scalars.ts';

type Maybe<T> = T | undefined;

export interface Named {
  readonly name?: Maybe<string>;
  readonly options?: Maybe<RawObject>;
}

/** `end` is included for enums, and excluded for messages. */
export interface RangeDescriptor {
  readonly start?: number;
  readonly end?: number;
}

export interface FieldDescriptor extends Named {
  readonly number?: number;
  readonly label?: string | number;
  /** Such as `TYPE_INT32`. */
  readonly type?: string | number;
  readonly type_name?: Maybe<string>;
  readonly extendee?: Maybe<string>;
  readonly default_value?: Maybe<string>;
  readonly oneof_index?: Maybe<number>;
  readonly json_name?: Maybe<string>;
  readonly proto3_optional?: Maybe<boolean>;
}

export interface EnumDescriptor extends Named {
  readonly value: readonly (Named & { readonly number?: number })[];
  readonly reserved_range: readonly RangeDescriptor[];
  readonly reserved_name: readonly string[];
}

export interface MessageDescriptor extends Named {
  readonly field: readonly FieldDescriptor[];
  readonly extension: readonly FieldDescriptor[];
  readonly nested_type: readonly MessageDescriptor[];
  readonly enum_type: readonly EnumDescriptor[];
  readonly oneof_decl: readonly Named[];
  readonly extension_range: readonly RangeDescriptor[];
  readonly reserved_range: readonly RangeDescriptor[];
  readonly reserved_name: readonly string[];
}

interface MethodDescriptor extends Named {
  readonly input_type?: Maybe<string>;
  readonly output_type?: Maybe<string>;
  readonly client_streaming?: Maybe<boolean>;
  readonly server_streaming?: Maybe<boolean>;
}

export interface FileDescriptor extends Named {
  readonly package?: Maybe<string>;
  readonly syntax?: Maybe<string>;
  readonly dependency: readonly string[];
  readonly public_dependency: readonly number[];
  readonly weak_dependency: readonly number[];
  readonly message_type: readonly MessageDescriptor[];
  readonly enum_type: readonly EnumDescriptor[];
  readonly extension: readonly FieldDescriptor[];
  readonly service: readonly (Named & { readonly method: readonly MethodDescriptor[] })[];
}
