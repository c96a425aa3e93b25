import type { Plugin, TransformContext } from './plugin.ts';

/** Returns what prepares the input of a plugin. One that has not declared `exactNumbers` gets doubles, with a warning. */
export function roundingFor<T>(
  plugin: Plugin,
  round: (input: T) => T,
  task: TransformContext | undefined,
): (input: T) => T {
  if (plugin.exactNumbers) return (input) => input;
  const warning = `A number was rounded to a double, because the plugin ${plugin.name} does not declare exactNumbers.`;
  return (input) => {
    const rounded = round(input);
    if (rounded !== input) task?.warn(warning, warning);
    return rounded;
  };
}
