import { unescape as unescapeFromUrl } from 'node:querystring';
import type { ConfigSchema, RawConfig } from '../sdk/config.ts';

const HIDDEN = '[hidden]';
/** A trace is part of a record in the status topic. */
const TRACE_LENGTH_MAX = 8_000;
const CAUSES_MAX = 8;

/** Removes secrets from a text. */
export type Redact = (text: string) => string;

/** Returns the values of the password fields, and the passwords within a value that is a URL. */
export function passwordsOf(fields: ConfigSchema, config: RawConfig): string[] {
  return Object.entries(config).flatMap(([name, value]) => {
    const inUrl = /:\/\/[^:/@]*:([^/]+)@/.exec(value.slice(0, TRACE_LENGTH_MAX))?.[1];
    const inParameters = [...value.slice(0, TRACE_LENGTH_MAX).matchAll(/[?&;]\w*password=([^&;]+)/gi)].map(
      (match) => match[1],
    );
    return [fields[name]?.type === 'password' ? value : undefined, inUrl, ...inParameters].filter(
      (each) => each !== undefined,
    );
  });
}

/** Hides the secrets, also in the forms that they have in URLs and in JSON. */
export function secretRedactor(secrets: readonly string[]): Redact {
  const forms = secrets
    .map((secret) => secret.trim())
    .flatMap((secret) => [secret, escapeForUrl(secret), unescapeFromUrl(secret), JSON.stringify(secret).slice(1, -1)])
    .filter((form) => form !== '');
  const longestFirst = [...new Set(forms)].sort((left, right) => right.length - left.length);
  // A placeholder of one character keeps a short secret from matching within HIDDEN.
  return (text) => longestFirst.reduce((rest, form) => rest.replaceAll(form, '\0'), text).replaceAll('\0', HIDDEN);
}

/** Returns the stacks of an error and its causes. Other properties of errors may hold records or logins. */
export function traceOf(error: unknown, hide: Redact): string {
  const stacks: string[] = [];
  for (let at = error; stacks.length < CAUSES_MAX; ) {
    stacks.push(at instanceof Error ? (at.stack ?? String(at)) : String(at));
    at = at instanceof Error ? at.cause : undefined;
    if (at === undefined) break;
  }
  return hide(stacks.join('\nCaused by: ')).slice(0, TRACE_LENGTH_MAX);
}

function escapeForUrl(text: string): string {
  // A lone surrogate would make the encoding throw.
  return encodeURIComponent(Buffer.from(text).toString());
}
