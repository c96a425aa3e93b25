import { parseByteRate } from '@moldau/base';
import { InvalidArgumentError } from 'commander';

/** Converts `50MiB`, `1.5GB/s` or `800000` to bytes per second. @throws InvalidArgumentError */
export function bytesPerSecond(text: string): number {
  const bytes = parseByteRate(text);
  if (bytes !== undefined && bytes >= 1) return bytes;
  throw new InvalidArgumentError('It must be bytes per second, such as 50MiB, 1GB or 800000.');
}
