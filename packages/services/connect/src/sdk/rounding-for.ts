import { DataError } from '../data/data-error.ts';
import type { Plugin } from './plugin.ts';

/** Returns what prepares the input of a plugin. One that has not declared `exactNumbers` gets only numbers that fit a double. */
export function roundingFor<T>(plugin: Plugin, round: (input: T) => T): (input: T) => T {
  if (plugin.exactNumbers) return (input) => input;
  return (input) => {
    try {
      return round(input);
    } catch (error) {
      if (!(error instanceof DataError)) throw error;
      throw new DataError(`The plugin ${plugin.name} does not declare exactNumbers. ${error.message}`);
    }
  };
}
