/** Replaces `${env:NAME}`, `${file:PATH}` and `${file:PATH:KEY}` in configurations, so that secrets need not be stored. */
import { readFile, stat } from 'node:fs/promises';
import process from 'node:process';
import { readProperties, utf8Text } from '@moldau/base';
import { PLATFORM, type Platform } from '@moldau/host/platform';
import { allowedPath } from '../sdk/allowed-path.ts';
import type { ConfigProblems, RawConfig } from '../sdk/config.ts';
import { isSealed } from '../storage/secret-cipher.ts';
import type { ConfigProviders } from './worker-options.ts';

const REFERENCE = /\$\{(env|file):([^${}]*)\}/g;
/** A reference in Kafka's form `${PROVIDER:PATH:KEY}` to another provider. */
const OTHER_REFERENCE = /\$\{(?!env:|file:)[\w-]+:[^${}:]*:[^${}]*\}/;
const NO_KEY = 'No secret key of this worker decrypts it. Give all workers the same keys, or enter the value again.';
const FILE_BYTES_MAX = 65_536;
/** References to providers in one configuration. Each may read a file, and makes the configuration larger. */
const REFERENCES_MAX = 100;

export interface ResolvedConfig {
  readonly config: RawConfig;
  /** All that the providers have returned. */
  readonly secrets: readonly string[];
  readonly problems: ConfigProblems;
}

/** A reference that cannot be resolved. Its message does not tell what exists outside the allowed places. */
class Unresolved extends Error {}

export async function resolveConfig(
  raw: RawConfig,
  providers: ConfigProviders,
  platform: Platform = PLATFORM,
): Promise<ResolvedConfig> {
  const config = new Map(Object.entries(raw));
  const problems = new Map<string, string>();
  const secrets: string[] = [];
  let count = 0;
  for (const [name, text] of config) {
    // The REST API shows these two as they are stored.
    if (name === 'name' || name === 'connector.class') continue;
    const values: string[] = [];
    try {
      if (isSealed(text)) throw new Unresolved(NO_KEY);
      for (const [, provider, what = ''] of text.matchAll(REFERENCE)) {
        if (++count > REFERENCES_MAX) throw new Unresolved(`At most ${REFERENCES_MAX} references are allowed.`);
        values.push(provider === 'env' ? fromEnv(what, providers.env) : await fromFile(what, platform, providers.file));
      }
      secrets.push(...values);
      config.set(
        name,
        text.replace(REFERENCE, () => values.shift() ?? ''),
      );
    } catch (error) {
      if (!(error instanceof Unresolved)) throw error;
      problems.set(name, error.message);
    }
  }
  return { config: Object.fromEntries(config), secrets, problems: Object.fromEntries(problems) };
}

/** Returns a warning for each setting that names a provider which no worker has. */
export function providerWarnings(raw: RawConfig): ConfigProblems {
  const warning = 'The worker has only the providers env and file, so it takes this reference as plain text.';
  return Object.fromEntries(
    Object.entries(raw).flatMap(([name, text]) => (OTHER_REFERENCE.test(text) ? [[name, warning]] : [])),
  );
}

function fromEnv(name: string, allowed: readonly string[] = []): string {
  if (!allowed.some((each) => (each.endsWith('*') ? name.startsWith(each.slice(0, -1)) : name === each)))
    throw new Unresolved(`The worker does not allow configurations to read the variable ${name}.`);
  const value = process.env[name];
  if (typeof value !== 'string') throw new Unresolved(`The worker has no variable ${name}.`);
  return value;
}

async function fromFile(what: string, platform: Platform, allowed: readonly string[] = []): Promise<string> {
  // The colon of `C:\` does not begin the key.
  const [path = '', ...rest] = what.split(platform.hasDriveLetters ? /(?<!^[a-z]):|:(?![\\/])/i : ':');
  const key = rest.join(':');
  let text: string | undefined;
  let problem = `The worker does not allow configurations to read the file ${path}.`;
  try {
    const file = allowedPath(allowed, path);
    problem = `The worker cannot read ${path} as a file of at most ${FILE_BYTES_MAX} bytes.`;
    const facts = await stat(file);
    if (facts.isFile() && facts.size <= FILE_BYTES_MAX) {
      const bytes = await readFile(file);
      problem = `The file ${path} is not UTF-8. Save it as UTF-8.`;
      text = utf8Text(bytes);
    }
    if (text !== undefined && key !== '') {
      problem = `The file ${path} has no property ${key}.`;
      text = readProperties(text, path).findLast(({ name }) => name === key)?.value;
    }
  } catch (cause) {
    throw new Unresolved(problem, { cause });
  }
  if (text === undefined) throw new Unresolved(problem);
  return text.trim();
}
