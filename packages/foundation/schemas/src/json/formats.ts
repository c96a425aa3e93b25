/**
 * The values of `format` that Confluent's validator checks. It checks none from draft 2019-09 on. It also looks up
 * top-level domains in a list, which this file does not. Each expression takes linear time, or gets only short texts.
 */

import { parseTimestamp } from '@moldau/base';
import type { Draft, Format } from './node.ts';
import { patternProblem } from './pattern.ts';

/** Characters of the name of a host, and of an address of mail. */
const HOST_LENGTH_MAX = 253;
const EMAIL_LENGTH_MAX = 320;

const TIME = /^(([01]\d|2[0-3])(:[0-5]\d){2}|24:00:00)(\.\d{1,9})?(Z|[+-]([01]\d|2[0-3]):[0-5]\d)$/;
/** In a `date-time`, Java allows 31 days in each month. */
const DAY = /^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/;
const LABEL = /^(?!-)[\p{L}\p{M}\p{N}-]{1,63}(?<!-)$/u;
const MAILBOX = /^(?:(?:(?:\\.|[^\p{Cc} ()<>@,;:\\".[\]])+|"(?:\\.|[^"\\])*")\.)+$/u;

const ipv4: Format = (text) => /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\.){4}$/.test(`${text}.`);
const ipv6: Format = (text) =>
  /^[\da-f:.]{2,45}(%[^\s/%]+)?$/i.test(text) && URL.canParse(`http://[${text.split('%')[0]}]`);
const pointer: Format = (text) => !/^[^/]|~(?![01])/.test(text);
const uriReference: Format = (text) =>
  !/[\p{Cc}\s"<>\\^`{|}]|%(?![\da-f]{2})|#[^#]*#|^(?![a-z][a-z\d+.-]*:[^#])[^/?#:]*:/iu.test(text);

function hostname(text: string): boolean {
  if (text.length > HOST_LENGTH_MAX || /\.\d+$/.test(text)) return false;
  return text
    .replace(/\.$/, '')
    .split('.')
    .every((label) => LABEL.test(label));
}

function email(text: string): boolean {
  const at = text.lastIndexOf('@');
  if (at < 0 || text.length > EMAIL_LENGTH_MAX || !MAILBOX.test(`${text.slice(0, at)}.`)) return false;
  const host = text.slice(at + 1);
  const [, address] = /^\[(.*)\]$/.exec(host) ?? [];
  return address === undefined ? /\.[^.]{2,}$/.test(host) && hostname(host) : ipv4(address) || ipv6(address);
}

const FORMATS = new Map<unknown, readonly [since: Draft, Format]>([
  ['date-time', [4, (text) => DAY.test(text.slice(0, 10)) && text[10] === 'T' && TIME.test(text.slice(11))]],
  ['email', [4, email]],
  ['hostname', [4, hostname]],
  ['ipv4', [4, ipv4]],
  ['ipv6', [4, ipv6]],
  ['uri', [4, (text) => /^[^/?#:]+:/.test(text) && uriReference(text)]],
  ['uri-reference', [6, uriReference]],
  ['uri-template', [6, (text) => !/[{}]/.test(text.replace(/\{[+#./;?&]?\w[\w.%,:*-]*\}/g, ''))]],
  ['json-pointer', [6, pointer]],
  ['date', [7, (text) => DAY.test(text) && parseTimestamp(text) !== undefined]],
  ['time', [7, (text) => TIME.test(text)]],
  ['relative-json-pointer', [7, (text) => /^\d/.test(text) && pointer(text.replace(/^(0|[1-9]\d*)(#$)?/, ''))]],
  ['regex', [7, (text) => patternProblem(text) === undefined]],
]);

/** Returns the test of a `format`, if the draft has one. */
export function formatOf(name: unknown, draft: Draft): Format | undefined {
  const [since = draft, format] = FORMATS.get(name) ?? [];
  return since <= draft && draft <= 7 ? format : undefined;
}
