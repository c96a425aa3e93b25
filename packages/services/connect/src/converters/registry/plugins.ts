/** The converters that use a schema registry. They have the names and settings of Confluent's classes. */

import { DependencyError } from '../../sdk/errors.ts';
import { type AsyncConverter, type ConverterContext, defineConverter, type Plugin } from '../../sdk/plugin.ts';
import type { Format } from './format.ts';
import { OTHER_SETTINGS } from './other-settings.ts';
import {
  AVRO_FIELDS,
  checkRegistry,
  JSON_FIELDS,
  PROTOBUF_FIELDS,
  REGISTRY_FIELDS,
  type RegistrySettings,
  registryWarnings,
} from './settings.ts';

export const REGISTRY_CONVERTERS: readonly Plugin[] = [
  defineConverter({
    ...sharedFacts('avro', 'Avro', 'Avro with its schema in a registry.'),
    config: { ...REGISTRY_FIELDS, ...AVRO_FIELDS },
    check: (config) => checkRegistry(config),
    warnings: (config) => registryWarnings(config),
    create: (config, context) =>
      lazyConverter(config, context, async () => (await import('./avro.ts')).avroFormat(config)),
  }),
  defineConverter({
    ...sharedFacts('protobuf', 'Protobuf', 'Protobuf with its schema in a registry.'),
    config: { ...REGISTRY_FIELDS, ...PROTOBUF_FIELDS },
    check: (config) => checkRegistry(config),
    warnings: (config) => registryWarnings(config),
    create: (config, context) =>
      lazyConverter(config, context, async () => (await import('./protobuf.ts')).protobufFormat(config)),
  }),
  defineConverter({
    ...sharedFacts('json', 'JsonSchema', 'JSON with its JSON Schema in a registry.'),
    config: { ...REGISTRY_FIELDS, ...JSON_FIELDS },
    check: (config) => checkRegistry(config),
    warnings: (config) => registryWarnings(config),
    create: (config, context) =>
      lazyConverter(config, context, async () =>
        (await import('./json-schema.ts')).jsonFormat(config, context?.exactNumbers),
      ),
  }),
];

function sharedFacts(
  folder: string,
  format: string,
  description: string,
): Pick<Plugin, 'name' | 'version' | 'description' | 'foreign' | 'exactNumbers'> & { aliases: string[] } {
  const short = `${format}Converter`;
  return {
    name: `io.confluent.connect.${folder}.${short}`,
    aliases: [short, format],
    version: '1',
    description,
    foreign: OTHER_SETTINGS,
    exactNumbers: true,
  };
}

/** Loads the code of the formats at the first record, so that other tasks start without it. */
function lazyConverter(
  settings: RegistrySettings,
  context: ConverterContext | undefined,
  format: () => Promise<Format>,
): AsyncConverter {
  let loaded: AsyncConverter | undefined;
  const load = async (): Promise<AsyncConverter> => {
    try {
      const { RegistryConverter } = await import('./registry-converter.ts');
      loaded = new RegistryConverter(await format(), settings, context);
      return loaded;
    } catch (cause) {
      // An upgrade may have replaced the files of a running worker. No record is at fault.
      const message = 'The converter cannot load its code. Restart the worker.';
      throw new DependencyError(message, { retriable: false, cause });
    }
  };
  return {
    encode: (data, topic) =>
      loaded ? loaded.encode(data, topic) : load().then((converter) => converter.encode(data, topic)),
    decode: (bytes, topic) =>
      loaded ? loaded.decode(bytes, topic) : load().then((converter) => converter.decode(bytes, topic)),
  };
}
