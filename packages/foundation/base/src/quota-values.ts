import { parseByteRate } from './config-units.ts';

/** Returns the value of a quota as a person writes it, such as `10MiB`; or what to write instead. */
export function parseQuota(name: string, given: string): number | { readonly advice: string } {
  const text = given.trim().replace(/(?<=\d) (?=[a-z])/i, '');
  const isWhole = /^\d+$/.test(text);
  const isFraction = /^\d+\.\d+$/.test(text);
  const [value, advice] = name.endsWith('_byte_rate')
    ? [isFraction ? undefined : parseByteRate(text), 'write bytes per second, such as 10MiB or 800000']
    : name === 'connection_creation_rate'
      ? [isWhole ? Number(text) : undefined, 'write a whole number above 0, such as 10']
      : [isWhole || isFraction ? Number(text) : undefined, 'write a number above 0, such as 10 or 2.5'];
  return value !== undefined && value > 0 ? value : { advice };
}
