import { INT32_MAX } from '@moldau/base';

/**
 * Resources on which a config can be set at run time. The default of a topic config can be set on the cluster, and on a
 * broker if listed. A node config has no scope: it is in the node's own configuration, which is read at start.
 */
export type ConfigScope = 'topic' | 'group' | 'broker' | 'cluster';

export type ConfigType =
  /** `bits` is the type that Kafka's clients expect: short, int or long. */
  | {
      readonly kind: 'integer';
      readonly bits: 16 | 32 | 64;
      readonly min: number;
      readonly max: number;
      /** An invalid value between `min` and `max`. */
      readonly except?: number;
      /** Set when Kafka reads every negative number as "no limit". It becomes -1, if that is valid. */
      readonly isNegativeUnlimited?: true;
      /** Set when Kafka's type is double. A fraction is cut off. */
      readonly isDoubleInKafka?: true;
    }
  | { readonly kind: 'decimal'; readonly min: number; readonly max: number }
  | { readonly kind: 'boolean' }
  /** The value of a `secret` is never shown. */
  | { readonly kind: 'text'; readonly secret?: true }
  | { readonly kind: 'choice'; readonly values: readonly string[]; readonly isCaseIgnored?: true }
  /** Comma-separated items. With `values`, each item must be one of them. */
  | { readonly kind: 'list'; readonly values?: readonly string[] }
  /** Comma-separated `partition:broker` items; "*" for all; empty for none. */
  | { readonly kind: 'list'; readonly values?: never; readonly of: 'replicas' }
  /** Comma-separated `topic:partition:offset` items. */
  | { readonly kind: 'list'; readonly values?: never; readonly of: 'records' };

export interface ConfigDefinition {
  /**
   * Name of the config: on topics for topic configs, everywhere for others. Kafka's name where the meaning is the same.
   */
  readonly name: string;
  /** Name of the default of all topics, set on the cluster or a broker (Kafka's synonym). */
  readonly defaultName: string;
  readonly type: ConfigType;
  /** Undefined when there is no value unless one is set. */
  readonly defaultValue: string | undefined;
  readonly scopes: readonly ConfigScope[];
  /** One or two sentences with the unit, for the guide and DescribeConfigs. */
  readonly doc: string;
  /** Set when `listener.name.NAME.` before the name gives one listener its own value. */
  readonly perListener?: true;
  /**
   * Set when a command of Moldau maintains the value. It is described only where it is set, and as read-only, so that
   * tools which copy or replace all configs of a topic leave it alone.
   */
  readonly isManaged?: true;
  /** Set when the value is accepted only so that Kafka's tools and files work. */
  readonly hasNoEffect?: true;
  /** Characters in a value. Default: 1,024, or more for a list of replicas or records. */
  readonly lengthMax?: number;
  /**
   * Set when the config is described only where it has a value. Tools that copy all configs of a topic would otherwise
   * set it on Apache Kafka, which rejects it.
   */
  readonly isListedOnlyIfSet?: true;
  /** Set when only the default is accepted. Says why, and what to do instead. */
  readonly fixed?: string;
  /**
   * Other names of `defaultName` in a node's configuration with a larger unit, each with its factor to the unit of
   * `defaultName`.
   */
  readonly greaterUnits?: ReadonlyMap<string, number>;
}

/** Kafka's value for "unlimited". */
export const INT64_MAX = '9223372036854775807';

export type IntegerType = Extract<ConfigType, { kind: 'integer' }>;

export function short(min: number, max: number): IntegerType {
  return { kind: 'integer', bits: 16, min, max };
}

export function int(min: number, max: number = INT32_MAX): IntegerType {
  return { kind: 'integer', bits: 32, min, max };
}

export function long(min: number, max: number = Number.MAX_SAFE_INTEGER): IntegerType {
  return { kind: 'integer', bits: 64, min, max };
}

/** A config that is read from the node's own configuration at start, and does not change until the node stops. */
export function ofNode(
  name: string,
  type: ConfigType,
  defaultValue: string | undefined,
  doc: string,
): ConfigDefinition {
  return { name, defaultName: name, type, defaultValue, scopes: [], doc };
}

/** A config of a node that each of its listeners may override. */
export function ofListener(...definition: Parameters<typeof ofNode>): ConfigDefinition {
  return { ...ofNode(...definition), perListener: true };
}

export function isSecret(type: ConfigType): boolean {
  return type.kind === 'text' && type.secret === true;
}
