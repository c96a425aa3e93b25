import { InvalidArgumentError } from 'commander';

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
