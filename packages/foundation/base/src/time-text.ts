/** Times in ISO 8601 with up to nine places, for the years 0 to 9999. */

import { DAY_MS } from './duration.ts';
import { parseIsoTime } from './iso-time.ts';

const DAY_SECONDS = 86_400;
/** Days from 1970 to the first of January of the years 0 and 10000. */
const DAYS_START = -719_528;
const DAYS_END = 2_932_897;

/** Seconds, and the nanoseconds after them. */
export interface Instant {
  readonly seconds: number;
  readonly nanos: number;
}

/** Returns the day that lies `days` after 1970-01-01, or undefined if its year does not have four digits. */
export function dateText(days: number): string | undefined {
  if (!(days >= DAYS_START && days < DAYS_END)) return undefined;
  const date = new Date(days * DAY_MS);
  return `${String(date.getUTCFullYear()).padStart(4, '0')}-${two(date.getUTCMonth() + 1)}-${two(date.getUTCDate())}`;
}

/** Returns the time of a day, or undefined if it lies outside of the day. */
export function clockText({ seconds, nanos }: Instant, places: number): string | undefined {
  if (seconds < 0 || seconds >= DAY_SECONDS) return undefined;
  const minutes = Math.floor(seconds / 60);
  return `${two(Math.floor(minutes / 60))}:${two(minutes % 60)}:${two(seconds % 60)}${fractionText(nanos, places)}`;
}

/** Returns a Unix time without a zone, or undefined if its year does not have four digits. */
export function timestampText({ seconds, nanos }: Instant, places: number): string | undefined {
  const days = Math.floor(seconds / DAY_SECONDS);
  const date = dateText(days);
  return date && `${date}T${clockText({ seconds: seconds - days * DAY_SECONDS, nanos }, places)}`;
}

/** Returns a Unix time for a message, such as `2026-05-12T14:30:00.000Z`. Outside of these years it is the number. */
export function utcText(unixMs: number): string {
  const seconds = Math.floor(unixMs / 1000);
  const text = timestampText({ seconds, nanos: Math.floor(unixMs - seconds * 1000) * 1e6 }, 3);
  return text === undefined ? String(unixMs) : `${text}Z`;
}

/** Returns the point and the places of a part of a second. */
export function fractionText(nanos: number, places: number): string {
  return places === 0 ? '' : `.${String(1e9 + nanos).slice(1, 1 + places)}`;
}

/** Parses a day, or a day with a time. Without a zone it is in UTC. */
export function parseTimestamp(text: string): Instant | undefined {
  const [fraction = '', places = ''] = /[.,](\d{1,9})(?!\d)/.exec(text) ?? [];
  const time = parseIsoTime(text);
  if (time === undefined || (fraction === '' && /[.,]/.test(text))) return undefined;
  const whole = parseIsoTime(text.replace(fraction, '')) ?? time;
  return { seconds: whole.unixMs / 1000, nanos: Number(places.padEnd(9, '0')) };
}

function two(value: number): string {
  return value < 10 ? `0${value}` : `${value}`;
}
