/** The plugins that work on single records: converters, transforms and predicates. */

import type { ConnectRecord } from '../data/record.ts';
import type { Data } from '../data/value.ts';
import type { ConfigOf, ConfigSchema } from './config.ts';
import type { Connector, Definition, TaskContext } from './connector.ts';

/** Turns keys, values or the values of headers into bytes and back. Both methods throw `DataError`. */
export interface Converter {
  encode(data: Data, topic: string): Uint8Array | null;
  decode(bytes: Uint8Array | null, topic: string): Data;
}

/**
 * A converter that asks another system. It returns a promise only when it has to wait, and the task then waits with it.
 * A failure of that system is a `DependencyError`.
 */
export interface AsyncConverter {
  encode(data: Data, topic: string): Uint8Array | null | Promise<Uint8Array | null>;
  decode(bytes: Uint8Array | null, topic: string): Data | Promise<Data>;
}

/** What a worker tells a converter when it creates one. */
export interface ConverterContext {
  readonly part: 'key' | 'value' | 'header';
  /** Aborts when the run of the task ends. */
  readonly signal: AbortSignal;
  /** Whether `decode` may return exact numbers: the plugin has declared `exactNumbers`. */
  readonly exactNumbers?: boolean | undefined;
}

/** What a worker gives a transform when it creates one. */
export type TransformContext = Pick<TaskContext<unknown>, 'warn'>;

/** Returns the changed record, or null to drop it. Throws `DataError`. */
export type Transform = (record: ConnectRecord) => ConnectRecord | null;

/** Decides whether a transform applies to a record. */
export type Predicate = (record: ConnectRecord) => boolean;

/** The values of `type` are those of the REST API. */
interface Factory<Type extends string, S extends ConfigSchema, Made> extends Definition<S> {
  readonly type: Type;
  create(config: ConfigOf<S>): Made;
}

/** `key.converter`, `value.converter` and `header.converter` may name it. */
export interface ConverterPlugin<S extends ConfigSchema = ConfigSchema, Made extends AsyncConverter = Converter>
  extends Factory<'converter', S, Made> {
  create(config: ConfigOf<S>, context?: ConverterContext): Made;
}
/** Only `header.converter` may name it. */
export type HeaderConverterPlugin<S extends ConfigSchema = ConfigSchema> = Factory<'header_converter', S, Converter>;
export interface TransformPlugin<S extends ConfigSchema = ConfigSchema>
  extends Factory<'transformation', S, Transform> {
  create(config: ConfigOf<S>, context?: TransformContext): Transform;
}
export type PredicatePlugin<S extends ConfigSchema = ConfigSchema> = Factory<'predicate', S, Predicate>;

/** Anything that a worker can load: a connector, a converter, a transform or a predicate. */
export type Plugin =
  Connector | ConverterPlugin<ConfigSchema, AsyncConverter> | HeaderConverterPlugin | TransformPlugin | PredicatePlugin;

/** Defines a converter. */
export function defineConverter<S extends ConfigSchema, Made extends AsyncConverter = Converter>(
  plugin: Omit<ConverterPlugin<S, Made>, 'type'>,
): ConverterPlugin<S, Made> {
  return { ...plugin, type: 'converter' };
}

/** Defines a converter that suits only headers. */
export function defineHeaderConverter<S extends ConfigSchema>(
  plugin: Omit<HeaderConverterPlugin<S>, 'type'>,
): HeaderConverterPlugin<S> {
  return { ...plugin, type: 'header_converter' };
}

/** Defines a transform. */
export function defineTransform<S extends ConfigSchema>(plugin: Omit<TransformPlugin<S>, 'type'>): TransformPlugin<S> {
  return { ...plugin, type: 'transformation' };
}

/** Defines a predicate. */
export function definePredicate<S extends ConfigSchema>(plugin: Omit<PredicatePlugin<S>, 'type'>): PredicatePlugin<S> {
  return { ...plugin, type: 'predicate' };
}

/** Returns the first plugin of one of `types` that has this name or alias. */
export function findPlugin<T extends Plugin['type']>(
  plugins: readonly Plugin[],
  types: readonly T[],
  name: string,
): Extract<Plugin, { type: T }> | undefined {
  return plugins.find(
    (plugin): plugin is Extract<Plugin, { type: T }> =>
      types.some((type) => type === plugin.type) && (plugin.name === name || plugin.aliases?.includes(name) === true),
  );
}
