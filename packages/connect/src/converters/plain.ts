import { BUILT_IN_VERSION } from '../sdk/built-in.ts';
import { DataError } from '../sdk/errors.ts';
import { type ConverterPlugin, defineConverter } from '../sdk/plugin.ts';

/** Passes bytes on. */
export const byteArrayConverter: ConverterPlugin = defineConverter({
  name: 'org.apache.kafka.connect.converters.ByteArrayConverter',
  aliases: ['ByteArrayConverter', 'ByteArray'],
  version: BUILT_IN_VERSION,
  description: 'Passes bytes on unchanged.',
  config: {},
  create: () => ({
    encode({ value }) {
      if (value === null || value instanceof Uint8Array) return value;
      throw new DataError('ByteArrayConverter takes only bytes.');
    },
    decode: (value) => ({ value, schema: { type: 'bytes', optional: true } }),
  }),
});
