import { createRequire } from 'node:module';
import { type Checksum, type Logger, pureChecksum, utf8Encode } from '@moldau/base';

let native: Checksum | { readonly reason: string } | undefined;

/**
 * Returns the native CRC-32C, or the one in JavaScript where that cannot be loaded: in a bundle, or on a platform without
 * its binary. For clients. A node imports `nativeChecksum`, so it does not start without it.
 */
export function availableChecksum(logger: Logger): Checksum {
  native ??= load();
  if ('crc32c' in native) return native;
  logger.info('client.checksum_in_javascript', native);
  return pureChecksum;
}

function load(): NonNullable<typeof native> {
  try {
    // Bundlers do not follow this call. One that writes CommonJS may leave `import.meta` empty.
    const require = createRequire(import.meta.filename ?? __filename);
    const { crc32c }: typeof import('@node-rs/crc32') = require('@node-rs/crc32');
    const sample = utf8Encode('123456789');
    if (crc32c(sample) !== pureChecksum.crc32c(sample)) return { reason: '@node-rs/crc32 computes another checksum' };
    return { crc32c: (bytes, previous) => crc32c(bytes, previous) };
  } catch (error) {
    return { reason: String(error).split('\n', 1).join() };
  }
}
