/** Built-in messages that have a short form in JSON. A value that the short form cannot hold keeps its fields. */

import {
  base64Decode,
  formatDecimal,
  fractionText,
  NUMBER_LENGTH_MAX,
  parseTimestamp,
  timestampText,
  unscaledFromBytes,
  unscaledToBytes,
} from '@moldau/base';
import { isList, isNumeric, isObject, type JsonValue } from '../data/json-value.ts';
import { decimalOf, isRoundedByDouble, type RawObject, type RawValue } from '../data/scalars.ts';
import type { Walk } from '../data/walk.ts';
import type { ProtoMessage, ProtoType } from './types.ts';

interface ShortForm {
  readonly sample: JsonValue;
  /** Returns undefined if the fields have no short form. */
  read(fields: RawObject, walk: Walk): RawValue | undefined;
  write(value: unknown, walk: Walk): unknown;
}

const VALUE = 'google.protobuf.Value';

const TIMESTAMP: ShortForm = {
  sample: '2026-01-31T14:30:00Z',
  read({ seconds, nanos }) {
    if (typeof seconds !== 'number' || typeof nanos !== 'number' || nanos < 0 || nanos >= 1e9) return undefined;
    const text = timestampText({ seconds, nanos }, placesOf(nanos));
    return text && `${text}Z`;
  },
  write(value, walk) {
    const fields = typeof value === 'string' ? parseTimestamp(value) : value;
    if (!isObject(fields)) throw walk.misfit('Expected a time such as "2026-01-31T14:30:00Z".');
    return fields;
  },
};

const DURATION: ShortForm = {
  sample: '0s',
  read({ seconds, nanos }) {
    if (typeof seconds !== 'number' || typeof nanos !== 'number') return undefined;
    if (Math.abs(nanos) >= 1e9 || seconds * nanos < 0) return undefined;
    return `${seconds < 0 || nanos < 0 ? '-' : ''}${Math.abs(seconds)}${fractionText(Math.abs(nanos), placesOf(nanos))}s`;
  },
  write(value, walk) {
    if (isObject(value)) return value;
    const [, sign, seconds, places = ''] =
      /^(-?)(\d{1,19})(?:\.(\d{1,9}))?s$/.exec(typeof value === 'string' ? value : '') ?? [];
    if (seconds === undefined) throw walk.misfit('Expected a duration such as "1.5s".');
    return { seconds: `${sign}${seconds}`, nanos: `${sign}${places.padEnd(9, '0')}` };
  },
};

const DECIMAL: ShortForm = {
  sample: '0',
  read({ value, scale }, walk) {
    if (typeof value !== 'string' || typeof scale !== 'number') return undefined;
    if (value.length > NUMBER_LENGTH_MAX / 2 || scale < 0 || scale > NUMBER_LENGTH_MAX / 2) return undefined;
    walk.spend(scale >> 2);
    return formatDecimal({ unscaled: unscaledFromBytes(base64Decode(value)), scale });
  },
  write(value, walk) {
    if (isObject(value)) return value;
    const { unscaled, scale } = decimalOf(value, walk);
    return { value: unscaledToBytes(unscaled), precision: String(unscaled).replace('-', '').length, scale };
  },
};

/** It is shown with its fields, and is also read from `"a,b.camelCase"`. */
const FIELD_MASK: ShortForm = {
  sample: { paths: [''] },
  read: () => undefined,
  write: (value) =>
    typeof value === 'string'
      ? {
          paths: value
            .replace(/(?<=[^,])[A-Z]/g, '_$&')
            .toLowerCase()
            .split(',')
            .filter(Boolean),
        }
      : value,
};

const ANY_VALUE: ShortForm = {
  sample: null,
  read: (fields) => ('null_value' in fields ? null : (Object.values(fields)[0] ?? null)),
  write(value, walk) {
    if (isRoundedByDouble(value))
      throw walk.misfit('A Value holds numbers as doubles, which would round this one. Give it as a string.');
    if (value === null) return { null_value: 0 };
    if (isNumeric(value)) return { number_value: value };
    if (typeof value === 'string') return { string_value: value };
    if (typeof value === 'boolean') return { bool_value: value };
    return isList(value) ? { list_value: value } : { struct_value: value };
  },
};

function wrapper(field: string, sample: JsonValue): ShortForm {
  return { sample, read: (fields) => fields[field], write: (value) => ({ [field]: value }) };
}

const SHORT_FORMS: ReadonlyMap<string, ShortForm> = new Map([
  ['google.protobuf.Timestamp', TIMESTAMP],
  ['google.protobuf.Duration', DURATION],
  ['confluent.type.Decimal', DECIMAL],
  ['google.protobuf.FieldMask', FIELD_MASK],
  [VALUE, ANY_VALUE],
  ['google.protobuf.Struct', wrapper('fields', {})],
  ['google.protobuf.ListValue', wrapper('values', [])],
  ['google.protobuf.BoolValue', wrapper('value', false)],
  ...['String', 'Bytes'].map((name) => [`google.protobuf.${name}Value`, wrapper('value', '')] as const),
  ...['Double', 'Float', 'Int64', 'UInt64', 'Int32', 'UInt32'].map(
    (name) => [`google.protobuf.${name}Value`, wrapper('value', 0)] as const,
  ),
]);

/** Returns the short form of a built-in message, or else its fields. */
export function readableOf({ name }: ProtoMessage, fields: RawObject, walk: Walk): RawValue {
  const short = SHORT_FORMS.get(name)?.read(fields, walk);
  return short === undefined ? fields : short;
}

/** The reverse of {@link readableOf}. @throws MisfitError */
export function fieldsOf({ name }: ProtoMessage, value: unknown, walk: Walk): unknown {
  const form = SHORT_FORMS.get(name);
  return form === undefined ? value : form.write(value, walk);
}

/** Returns an example of the short form of a message, if it has one. */
export function shortSample({ name, isBuiltIn }: ProtoMessage): JsonValue | undefined {
  return isBuiltIn ? SHORT_FORMS.get(name)?.sample : undefined;
}

/** Whether null is a value of a type, and not the absence of one. */
export function takesNull(type: ProtoType): boolean {
  return type.kind === 'message' && type.isBuiltIn && type.name === VALUE;
}

function placesOf(nanos: number): number {
  return [0, 3, 6].find((places) => nanos % 10 ** (9 - places) === 0) ?? 9;
}
