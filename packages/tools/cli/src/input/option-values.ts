import { InvalidArgumentError, Option } from 'commander';

/** Returns the parser of an option that is a whole number. */
export function integer(least: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && Number.isSafeInteger(value) && value >= least) return value;
    throw new InvalidArgumentError(`It must be a whole number of at least ${least}.`);
  };
}

/** `before` has its default here and not in the option, because help would print that. */
export function collect(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, text];
}

/** Parses a whole number that may have a sign. */
export function signedInteger(text: string): bigint {
  if (/^[+-]?\d+$/.test(text)) return BigInt(text);
  throw new InvalidArgumentError('It must be a whole number.');
}

/** Parses a list such as `0,2`. */
export function integers(text: string): readonly number[] {
  return text.split(',').map((each) => integer(0)(each.trim()));
}

/** An unset variable of a script must not choose the default. */
export function nonEmpty(text: string): string {
  if (text === '') throw new InvalidArgumentError('It must not be empty.');
  return text;
}

/** Returns `--key-format`. A key with a schema, or in binary, cannot be typed as text. */
export function keyFormatOption(): Option {
  return new Option('--key-format <format>', 'how -k is written; default: text').choices(['text', 'hex', 'base64']);
}
