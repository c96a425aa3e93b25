import { DevError } from '@moldau/local-cluster';

export type Settings = Readonly<Record<string, string | number | boolean | null | undefined>>;

/**
 * Compares what a benchmark says about a program with what the running program shows. A program may accept a setting
 * and ignore it. @throws DevError with each difference
 */
export function checkSettings(program: string, { stated, actual }: { stated: Settings; actual: Settings }): void {
  const wrong = Object.entries(stated)
    .filter(([name, value]) => String(actual[name]) !== String(value))
    .map(([name, value]) => `${name} is ${actual[name] ?? 'unknown'}, not ${value}`);
  if (wrong.length > 0) throw new DevError(`${program} does not run with the stated settings: ${wrong.join('; ')}`);
}
