/** Finds out, before a connector is stored, which of its files and topics would make its tasks fail. */
import { plumbingOwner } from '@moldau/base';
import { allowedPath, PathError } from '../sdk/allowed-path.ts';
import type { ConfigProblems } from '../sdk/config.ts';
import { configOf } from '../sdk/parse-config.ts';
import type { Plugin } from '../sdk/plugin.ts';
import { checkTopic } from './connector-settings.ts';
import { secretRedactor } from './secrets.ts';
import { knownTopics } from './topic-transactions.ts';
import { findConnector, type Validation } from './validation.ts';

/** Returns the problems of a configuration whose settings are valid. */
export function taskProblems(
  { plugins, directories }: { readonly plugins: readonly Plugin[]; readonly directories: readonly string[] },
  { resolved, secrets }: Pick<Validation, 'resolved' | 'secrets'>,
): ConfigProblems {
  const connector = findConnector(plugins, resolved);
  const problems = new Map<string, string>();
  for (const [setting, path] of Object.entries(connector?.files?.(configOf(connector, resolved)) ?? {})) {
    try {
      allowedPath(directories, path);
    } catch (error) {
      if (!(error instanceof PathError)) throw error;
      problems.set(setting, secretRedactor(secrets)(error.message));
    }
  }
  for (const [setting, topics] of Object.entries(knownTopics(plugins, resolved))) {
    const [problem] = topics.flatMap((topic) => checkTopic(topic) ?? checkNotInternal(topic) ?? []);
    if (problem !== undefined) problems.set(setting, problem);
  }
  return Object.fromEntries(problems);
}

/** Judges by the name alone. */
function checkNotInternal(topic: string): string | undefined {
  const owner = plumbingOwner(topic, () => undefined);
  return owner && `The topic ${topic} is kept for the state of the brokers or of a service.`;
}
