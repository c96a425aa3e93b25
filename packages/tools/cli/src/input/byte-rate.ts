import { InvalidArgumentError } from 'commander';

const UNITS_BYTES: ReadonlyMap<string, number> = new Map([
  ['', 1],
  ['B', 1],
  ['kB', 1e3],
  ['KB', 1e3],
  ['MB', 1e6],
  ['GB', 1e9],
  ['KiB', 2 ** 10],
  ['MiB', 2 ** 20],
  ['GiB', 2 ** 30],
]);

/** Converts `50MiB`, `1.5GB/s` or `800000` to bytes per second. @throws InvalidArgumentError */
export function bytesPerSecond(text: string): number {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)([A-Za-z]*)(?:\/s)?$/.exec(text) ?? [];
  const bytes = Math.round(Number(amount) * (UNITS_BYTES.get(unit) ?? Number.NaN));
  if (Number.isSafeInteger(bytes) && bytes >= 1) return bytes;
  throw new InvalidArgumentError('It must be bytes per second, such as 50MiB, 1GB or 800000.');
}
