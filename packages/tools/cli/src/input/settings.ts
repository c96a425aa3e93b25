import { usageError } from '../cli-error.ts';

/** Splits `name=value` arguments. @throws CliError */
export function settings(texts: readonly string[]): readonly (readonly [name: string, value: string])[] {
  return texts.map((text) => {
    const at = text.indexOf('=');
    if (at <= 0) throw usageError(`${JSON.stringify(text)} is not a setting`, 'write NAME=VALUE');
    return [text.slice(0, at), text.slice(at + 1)];
  });
}

/** Like {@link settings}, for settings that have one value. @throws CliError */
export function uniqueSettings(texts: readonly string[]): ReturnType<typeof settings> {
  const given = settings(texts);
  const last = new Map(given);
  const [name, value] = given.find(([name, value]) => last.get(name) !== value) ?? [];
  if (name !== undefined) throw usageError(`${name} has two values, ${value} and ${last.get(name)}`, 'give one');
  return given;
}
