/** Times as the databases write them, and as microseconds. `Date` alone would lose the last three digits. */

import { DataError } from '@moldau/connect';

export const MICROS_PER_DAY = 86_400_000_000n;

const TIMESTAMP = /^(\d{4,6})-(\d\d)-(\d\d)(?:[ T](\d\d:\d\d:[\d.]+))?(?:Z|([+-]\d\d)(?::(\d\d))?)?( BC)?$/;
const TIME = /^(-?)(\d{2,3}):(\d\d):(\d\d)(?:\.(\d{1,9}))?$/;

/** Returns a date or a timestamp as microseconds since 1970. Without an offset it is in UTC. Throws `DataError`. */
export function parseTimestamp(text: string): bigint {
  const [, year, month, day, time = '00:00:00', hours = '0', minutes = '0', era] = TIMESTAMP.exec(text) ?? [];
  const date = new Date(0);
  date.setUTCFullYear(era === undefined ? Number(year) : 1 - Number(year), Number(month) - 1, Number(day));
  if (date.getUTCMonth() !== Number(month) - 1) throw new DataError('The text is not a date.');
  const offsetMinutes = Number(hours) * 60 + Number(minutes) * (hours.startsWith('-') ? -1 : 1);
  return BigInt(date.getTime() - offsetMinutes * 60_000) * 1000n + parseTime(time);
}

/** Returns a time as microseconds since midnight. MariaDB's may be negative, or longer than a day. */
export function parseTime(text: string): bigint {
  const [, sign, hours, minutes, seconds, fraction = ''] = TIME.exec(text) ?? [];
  if (sign === undefined) throw new DataError('The text is not a time.');
  const whole = (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds);
  return BigInt(whole * 1e6 + Number(fraction.padEnd(6, '0').slice(0, 6))) * (sign === '' ? 1n : -1n);
}

/** Returns `YYYY-MM-DD HH:MM:SS.ffffff` in UTC, or only the date. Throws `DataError`. */
export function formatTimestamp(micros: bigint, { hasTime }: { hasTime: boolean }): string {
  const ofDay = ((micros % MICROS_PER_DAY) + MICROS_PER_DAY) % MICROS_PER_DAY;
  const date = new Date(Number((micros - ofDay) / 1000n));
  const year = date.getUTCFullYear();
  if (Number.isNaN(year)) throw new DataError('The number is not a date. Check its unit.');
  const day = `${pad(year > 0 ? year : 1 - year, 4)}-${pad(date.getUTCMonth() + 1, 2)}-${pad(date.getUTCDate(), 2)}`;
  return `${day}${hasTime ? ` ${formatTime(ofDay)}` : ''}${year > 0 ? '' : ' BC'}`;
}

/** Returns `HH:MM:SS.ffffff`. */
export function formatTime(micros: bigint): string {
  if (micros < 0n) return `-${formatTime(-micros)}`;
  const seconds = micros / 1_000_000n;
  return `${pad(seconds / 3600n, 2)}:${pad((seconds / 60n) % 60n, 2)}:${pad(seconds % 60n, 2)}.${pad(micros % 1_000_000n, 6)}`;
}

/** Divides by a positive number, and rounds down also before 1970. */
export function divideDown(time: bigint, unit: bigint): bigint {
  return time / unit - (time % unit < 0n ? 1n : 0n);
}

function pad(value: number | bigint, digits: number): string {
  return String(value).padStart(digits, '0');
}
