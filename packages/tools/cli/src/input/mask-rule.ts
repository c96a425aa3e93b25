import type { MaskRule } from '@moldau/gateway';
import { usageError } from '../cli-error.ts';

/** Help text. */
export const MASK_HELP =
  'TOPICS:key, TOPICS:value, TOPICS:headers or TOPICS:headers=NAMES, each also with :$.JSON.PATH';

/** Parses the value of `--mask`. Its patterns may have colons, as in `(?:a|b)`. @throws CliError */
export function parseMaskRule(text: string): MaskRule {
  const [, topic, part, header, path] = /^(.+?):(?:(key|value)|headers(?:=(.+?))?)(?::(\$.*))?$/s.exec(text) ?? [];
  if (topic === undefined) throw usageError(`${JSON.stringify(text)} is not a masking rule`, `write ${MASK_HELP}`);
  return { topic, part: part === 'key' || part === 'value' ? part : 'headers', header, path };
}
