import { DataError } from '../data/data-error.ts';
import type { Data } from '../data/value.ts';
import { problemOf } from '../sdk/built-in.ts';
import { type ConfigField, type ConfigProblems, field } from '../sdk/config.ts';
import { memberOf } from './members.ts';

type Syntax = 'V1' | 'V2';

export const PATH_SYNTAX: { readonly 'field.syntax.version': ConfigField<Syntax> } = {
  'field.syntax.version': field.choice(['V1', 'V2'], {
    doc: 'With `V2`, dots lead into nested structs, and backticks enclose a name that has dots.',
    default: 'V1',
  }),
};

/** Returns the problem of the paths in a setting. */
export function checkPaths(setting: string, paths: readonly string[], syntax: Syntax): ConfigProblems {
  const problem = problemOf(() => paths.map((path) => stepsOf(path, syntax)));
  return problem === undefined ? {} : { [setting]: problem };
}

/** Returns a function that finds the field at a path. Below null it finds null. */
export function pathReader(path: string, syntax: Syntax, usesDefaults: boolean): (data: Data) => Data {
  const steps = stepsOf(path, syntax);
  const step = (data: Data, name: string): Data =>
    data.value === null
      ? { value: null, schema: memberOf({ ...data, value: {} }, name, false).schema }
      : memberOf(data, name, usesDefaults);
  return (data) => steps.reduce(step, data);
}

function stepsOf(path: string, syntax: Syntax): readonly string[] {
  if (syntax === 'V1') return [path];
  const dotted = `${path}.`;
  const steps = [...dotted.matchAll(/`(.*?)(?<!\\)`\.|(?!`)([^.]*)\./gsy)];
  if (steps.map(([step]) => step).join('') !== dotted) throw new DataError('A backtick in the path is not closed.');
  return steps.map(([, quoted, plain = '']) => quoted?.replaceAll('\\`.', '`.') ?? plain);
}
