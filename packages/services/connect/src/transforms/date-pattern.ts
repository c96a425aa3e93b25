/** The patterns of Java's SimpleDateFormat, in UTC and American English. Reading is strict: it guesses nothing. */

import { DAY_MS } from '@moldau/base';
import { DataError } from '../data/data-error.ts';
import { dateOf } from '../data/time.ts';

const PATTERN_LENGTH_MAX = 200;
const MONTHS = 'January February March April May June July August September October November December'.split(' ');
const DAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const ZONE = '(?:GMT)?[+-]\\d\\d(?::?\\d\\d)?|Z|UTC|GMT';

/** A run of one letter, or text that stands for itself. */
type Token = { readonly letter: string; readonly count: number } | string;

export interface DatePattern {
  /** `restNs` is the part of the time below a ms. Default: 0. */
  format(ms: number, restNs?: number): string;
  /** Returns Unix time in ns. */
  parseNs(text: string): bigint;
}

const pad = (number: number, count: number): string =>
  (number < 0 ? '-' : '') + String(Math.abs(number)).padStart(count, '0');
const year = (number: number, count: number): string => pad(count === 2 ? number % 100 : number, count);
const word = (text: string | undefined, count: number): string => text?.slice(0, count > 3 ? undefined : 3) ?? '';
const dayOfYear = (date: Date): number =>
  Math.floor((date.getTime() - new Date(0).setUTCFullYear(date.getUTCFullYear())) / DAY_MS) + 1;
/** A week runs from Sunday to Saturday, and belongs to the year in which it ends. */
const weekEnd = (date: Date): Date => new Date(date.getTime() + (6 - date.getUTCDay()) * DAY_MS);

const WRITERS: Readonly<Record<string, (date: Date, count: number, restNs: number) => string>> = {
  y: (date, count) => year(date.getUTCFullYear(), count),
  Y: (date, count) => year(weekEnd(date).getUTCFullYear(), count),
  M: (date, count) => (count > 2 ? word(MONTHS[date.getUTCMonth()], count) : pad(date.getUTCMonth() + 1, count)),
  w: (date, count) => pad(Math.ceil(dayOfYear(weekEnd(date)) / 7), count),
  D: (date, count) => pad(dayOfYear(date), count),
  d: (date, count) => pad(date.getUTCDate(), count),
  E: (date, count) => word(DAYS[date.getUTCDay()], count),
  u: (date, count) => pad(date.getUTCDay() || 7, count),
  a: (date) => (date.getUTCHours() < 12 ? 'AM' : 'PM'),
  H: (date, count) => pad(date.getUTCHours(), count),
  h: (date, count) => pad(date.getUTCHours() % 12 || 12, count),
  m: (date, count) => pad(date.getUTCMinutes(), count),
  s: (date, count) => pad(date.getUTCSeconds(), count),
  S: (date, count, restNs) =>
    pad(date.getUTCMilliseconds(), Math.min(count, 3)).padEnd(count, pad(restNs, 6).padEnd(count, '0')),
  X: () => 'Z',
  Z: () => '+0000',
  z: (_date, count) => (count > 3 ? 'Coordinated Universal Time' : 'UTC'),
};

/** Throws `DataError` for a pattern that is not valid, and so do both methods for a time that is not. */
export function datePattern(pattern: string): DatePattern {
  const tokens = tokensOf(pattern);
  const expressions = tokens.map((token, index) => new RegExp(expressionOf(token, tokens[index + 1]), 'iy'));
  return {
    format(ms, restNs = 0) {
      const date = dateOf(ms);
      return tokens
        .map((token) => (typeof token === 'string' ? token : WRITERS[token.letter]?.(date, token.count, restNs)))
        .join('');
    },
    parseNs(text) {
      const parts = new Map<string, Part>();
      let at = 0;
      for (const [index, expression] of expressions.entries()) {
        expression.lastIndex = at;
        const [found] = expression.exec(text) ?? [];
        const token = tokens[index];
        if (found === undefined) throw new DataError(`The text does not match the pattern ${pattern}.`);
        if (typeof token === 'object') parts.set(token.letter, { text: found, count: token.count });
        at += found.length;
      }
      if (at < text.length) throw new DataError(`The text continues after the pattern ${pattern}.`);
      const fraction = parts.get('S');
      const restNs = fraction !== undefined && fraction.count >= 3 ? fraction.text.padEnd(9, '0').slice(3, 9) : 0;
      return BigInt(dateOf(timeOf(parts)).getTime()) * 1_000_000n + BigInt(restNs);
    },
  };
}

function tokensOf(pattern: string): Token[] {
  if (pattern.length > PATTERN_LENGTH_MAX)
    throw new DataError(`The pattern has more than ${PATTERN_LENGTH_MAX} characters.`);
  return [...pattern.matchAll(/([a-zA-Z])\1*|''|'((?:[^']|'')+)'|[^a-zA-Z]/g)].map(([text, letter, quoted]) => {
    if (text === "'") throw new DataError('A quote in the pattern is not closed.');
    if (letter === undefined) return (quoted ?? text).replaceAll("''", "'");
    if (letter in WRITERS) return { letter, count: text.length };
    throw new DataError(
      `The letters of a pattern are ${Object.keys(WRITERS).join(' ')}. Put other letters in single quotes.`,
    );
  });
}

function isNumeric(token: Token | undefined): boolean {
  return typeof token === 'object' && !'EaXZz'.includes(token.letter) && !(token.letter === 'M' && token.count > 2);
}

function expressionOf(token: Token, next: Token | undefined): string {
  if (typeof token === 'string') return RegExp.escape(token);
  // Only their width separates two numbers in a row.
  if (isNumeric(token)) return isNumeric(next) ? `\\d{${token.count}}` : '\\d{1,9}';
  const words = { M: MONTHS, E: DAYS, a: ['AM', 'PM'] }[token.letter];
  return words?.flatMap((each) => [each, each.slice(0, 3)]).join('|') ?? ZONE;
}

interface Part {
  readonly text: string;
  readonly count: number;
}

function timeOf(parts: ReadonlyMap<string, Part>): number {
  if (parts.has('Y') || parts.has('w')) throw new DataError('Weeks (Y, w) cannot be read. The year is y.');
  const number = (letter: string, min: number, max: number): number => {
    const value = Number(parts.get(letter)?.text ?? min);
    if (value < min || value > max) throw new DataError(`The part ${letter} of the time is not from ${min} to ${max}.`);
    return value;
  };
  const monthName = parts.get('M')?.text.toLowerCase() ?? '';
  const month = /^[a-z]/.test(monthName)
    ? MONTHS.findIndex((each) => each.toLowerCase().startsWith(monthName))
    : number('M', 1, 12) - 1;
  const date = new Date(0);
  const fullYear = yearOf(parts.get('y'));
  date.setUTCFullYear(fullYear, parts.has('D') ? 0 : month, parts.has('D') ? number('D', 1, 366) : number('d', 1, 31));
  if (date.getUTCFullYear() !== fullYear || (!parts.has('D') && date.getUTCMonth() !== month))
    throw new DataError('The calendar has no such day.');
  const halfDay = parts.get('a')?.text.toUpperCase() === 'PM' ? 12 : 0;
  const hours = parts.has('h') ? (number('h', 1, 12) % 12) + halfDay : number('H', 0, 23);
  const fraction = parts.get('S');
  const ms =
    fraction !== undefined && fraction.count >= 3
      ? Number(fraction.text.padEnd(3, '0').slice(0, 3))
      : number('S', 0, 999);
  return date.setUTCHours(
    hours,
    number('m', 0, 59) - zoneMinutes(parts.get('X') ?? parts.get('Z') ?? parts.get('z')),
    number('s', 0, 59),
    ms,
  );
}

/** Returns the full year. Two digits mean a year from 80 years ago to 19 years ahead, as in Java. */
function yearOf(part: Part | undefined): number {
  if (part === undefined) return 1970;
  if (part.count > 2 || part.text.length !== 2) return Number(part.text);
  const latest = new Date().getUTCFullYear() + 19;
  return latest - ((latest - Number(part.text)) % 100);
}

function zoneMinutes(part: Part | undefined): number {
  const [, sign, hours = '0', minutes = '0'] = /([+-])(\d\d):?(\d\d)?/.exec(part?.text ?? '') ?? [];
  if (Number(hours) > 23 || Number(minutes) > 59) throw new DataError('The offset of the time zone is out of range.');
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes));
}
