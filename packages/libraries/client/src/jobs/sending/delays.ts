import { kindOf, parseDurationMs, quoted, unixMsProblem, utf8DecodeLossy, utf8Encode } from '@moldau/base';
import { DELIVER_AFTER, DELIVER_AT, parseDeliverAfter, parseDeliverAt, type RecordHeader } from '@moldau/records';
import { MoldauError } from '../../core/base/errors.ts';
import type { DelayOptions } from '../../core/records/delay-options.ts';
import { type EncodedRecord, withHeaders } from '../../core/records/record.ts';

/** Thirty years. A higher number is a time, not a duration. */
const DELAY_MS_MAX = 30 * 365 * 86_400_000;
const DURATIONS = 'write a duration such as 500ms, 30s, 15m, 1h30m or 2d';
const TIMES = 'write Unix time in ms (not in seconds), or ISO 8601 with a zone such as 2027-01-01T08:00:00Z';

export function isDelayHeader({ name, value }: RecordHeader): boolean {
  return (name === DELIVER_AT || name === DELIVER_AFTER) && value !== null;
}

/**
 * Returns the header for the options; undefined without a delay.
 *
 * @param nowMs only for a record with a timestamp of its own, from which `deliver-after` would count
 * @throws MoldauError INVALID_ARGUMENT
 */
export function delayHeader(
  topic: string,
  { delay, at }: DelayOptions,
  nowMs: number | undefined,
): RecordHeader | undefined {
  if (delay !== undefined && at !== undefined) throw invalid(topic, 'give delay or at, not both');
  if (at !== undefined) {
    const unixMs = unixMsOf(at);
    if (unixMs === undefined) throw invalid(topic, `at is ${shown(at)}: give a valid Date, or ${TIMES}`);
    return header(DELIVER_AT, `${unixMs}`);
  }
  if (delay === undefined) return undefined;
  const delayMs = delayMsOf(topic, delay);
  return nowMs === undefined ? header(DELIVER_AFTER, `${delayMs}ms`) : header(DELIVER_AT, `${nowMs + delayMs}`);
}

/** Returns the record with this delay in place of one that it had, as when the headers of a job are sent again. */
export function withDelay(topic: string, record: EncodedRecord, delay: RecordHeader): EncodedRecord {
  return withHeaders(topic, record, [...record.data.headers.filter((each) => !isDelayHeader(each)), delay]);
}

/** @throws MoldauError BAD_RECORD for a delay that brokers cannot read, or would misread */
export function checkDelayHeaders(topic: string, headers: readonly RecordHeader[]): void {
  for (const { name, value } of headers.filter(isDelayHeader)) {
    const text = value === null ? '' : utf8DecodeLossy(value);
    // Both headers may say "at once" with 0.
    if (text === '0' || (name === DELIVER_AT ? plausibleTime(text) : parseDeliverAfter(text)) !== undefined) continue;
    const advice = name === DELIVER_AT ? TIMES : DURATIONS;
    const message = `header ${name} is ${quoted(text)}, with which the job would run at once: ${advice}`;
    throw new MoldauError('BAD_RECORD', message, { topic });
  }
}

/** Returns an option that is given in ms or as text, in whole ms. @throws MoldauError INVALID_ARGUMENT */
export function durationMs(
  name: string,
  given: number | string,
  { min, max }: { readonly min: number; readonly max: number },
): number {
  const ms = parsedMs(given);
  if (typeof ms === 'number' && ms >= min && ms <= max) return Math.ceil(ms);
  throw new MoldauError(
    'INVALID_ARGUMENT',
    `${name} is ${shown(given)}, and must be from ${min} to ${max} ms: give ms, or ${DURATIONS}`,
  );
}

function parsedMs(given: number | string): number | undefined {
  return typeof given === 'string' ? parseDurationMs(given) : given;
}

function delayMsOf(topic: string, delay: number | string): number {
  const ms = parsedMs(delay);
  // A delay that is computed from a time may have passed.
  if (typeof ms === 'number' && Math.abs(ms) <= DELAY_MS_MAX) return Math.max(Math.ceil(ms), 0);
  throw invalid(topic, `delay is ${shown(delay)}: give ms, at most 30 years, or ${DURATIONS}`);
}

function unixMsOf(at: DelayOptions['at']): number | undefined {
  const given = typeof at === 'object' && typeof at?.getTime === 'function' ? at.getTime() : at;
  if (typeof given === 'number') return plausibleTime(`${Math.ceil(given)}`);
  return typeof given === 'string' ? plausibleTime(given) : undefined;
}

function plausibleTime(text: string): number | undefined {
  const unixMs = parseDeliverAt(text);
  return unixMs !== undefined && unixMsProblem(unixMs, 'due') !== undefined ? undefined : unixMs;
}

function header(name: string, text: string): RecordHeader {
  return { name, value: utf8Encode(text) };
}

function shown(given: unknown): string {
  if (typeof given === 'string') return quoted(given);
  return typeof given === 'number' ? String(given) : kindOf(given);
}

function invalid(topic: string, message: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message, { topic });
}
