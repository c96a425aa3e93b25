/** Compares Moldau's settings with the definitions in Kafka's own jars. */
import { ConfigError, configProblem, keptValue, readSettings } from '@moldau/settings';
import { expect, test } from 'vitest';
import { ClientProcess } from './client-process.ts';
import { installJava, javaIn } from './install.ts';

const java = await installJava();

function problemOf(resource: string, name: string, value: string): string | undefined {
  const type = resource as 'topic' | 'group' | 'broker';
  if (resource !== 'node') return configProblem(type, name, keptValue(type, name, value));
  try {
    readSettings({ env: {}, sets: [`${name}=${value}`] });
    return undefined;
  } catch (error) {
    if (error instanceof ConfigError) return error.message;
    throw error;
  }
}

/** Whether the message names a value that is accepted, the values to choose from, or what to do without the setting. */
function hasReplacement(problem: string, accepts: (value: string) => boolean): boolean {
  const nearest = /The nearest valid value is (\S+?)\.?$/.exec(problem)?.[1];
  if (nearest !== undefined) return accepts(nearest);
  return /of Kafka that Moldau does not have\. \w|(one|a list) of:? \w|remove the setting|request the election/.test(
    problem,
  );
}

test("settings: each value that Kafka's definitions accept is taken, or the message has the replacement", async (context) => {
  if (java.missing !== undefined) return context.skip(java.missing);
  const lines: string[] = [];
  await new ClientProcess(javaIn(java.folder, 'JavaConfigs'), [], (line) => lines.push(line)).finish();
  expect(lines.length).toBeGreaterThan(400);
  const unhelpful = lines.flatMap((line) => {
    const [resource = '', name = '', , ...values] = line.split('\t');
    const accepts = (value: string): boolean => problemOf(resource, name, value) === undefined;
    // A setting without a default takes any text.
    const problems = (values.length > 0 ? values : ['text']).flatMap((value) => problemOf(resource, name, value) ?? []);
    return problems.find((problem) => !hasReplacement(problem, accepts))?.slice(0, 200) ?? [];
  });
  expect(unhelpful).toEqual([]);
});
