import { DAY_MS, getOrCreate, HOUR_MS } from '@moldau/base';
import { divideDown } from './times.ts';

/** No zone sets its clocks back by more. */
const STEP_BACK_MS_MAX = 3 * HOUR_MS;
/** Days whose offset a zone remembers. `Intl` takes microseconds for each answer. */
const ZONE_DAYS_MAX = 4096;
/** The range of `Date`. */
const DATE_MS = 8.64e15;

/** Converts between instants and the local times of a zone. Both are microseconds since 1970. */
export class TimeZone {
  readonly #format: Intl.DateTimeFormat;
  readonly #offsetsByDay = new Map<number, number>();

  /** Takes IANA's names, `+08:00`, and Java's `GMT+8`. Throws `RangeError`. */
  constructor(name: string) {
    const [, sign, hours = '', minutes = '00'] = /^(?:GMT|UTC)([+-])(\d\d?):?(\d\d)?$/.exec(name) ?? [];
    const timeZone = sign === undefined ? name : `${sign}${hours.padStart(2, '0')}:${minutes}`;
    this.#format = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
  }

  localOf(instant: bigint): bigint {
    return instant + BigInt(this.#offsetMs(msOf(instant))) * 1000n;
  }

  /** A local time that occurs twice is the later instant, as in PostgreSQL. */
  instantOf(local: bigint): bigint {
    const ms = msOf(local);
    const later = this.#offsetMs(ms + DAY_MS);
    return local - BigInt(this.#offsetMs(ms - later) === later ? later : this.#offsetMs(ms - DAY_MS)) * 1000n;
  }

  /** Returns a local time below which the clocks never fall after this instant. It is earlier in an hour that will be repeated. */
  localMinFrom(instant: bigint): bigint {
    const ms = msOf(instant);
    const stepMs = Math.max(0, this.#offsetMs(ms) - this.#offsetMs(ms + STEP_BACK_MS_MAX));
    return instant + BigInt(this.#offsetMs(ms + stepMs)) * 1000n;
  }

  #offsetMs(ms: number): number {
    const day = Math.floor(ms / DAY_MS);
    const offset = this.#offsetMsOfDay(day);
    return offset === this.#offsetMsOfDay(day + 1) ? offset : this.#lookUp(ms);
  }

  #offsetMsOfDay(day: number): number {
    if (this.#offsetsByDay.size >= ZONE_DAYS_MAX) this.#offsetsByDay.clear();
    return getOrCreate(this.#offsetsByDay, day, () => this.#lookUp(day * DAY_MS));
  }

  #lookUp(ms: number): number {
    const text = this.#format.format(Math.max(-DATE_MS, Math.min(DATE_MS, ms)));
    const [, sign, hours = 0, minutes = 0, seconds = 0] = /GMT([+-])(\d+):(\d+)(?::(\d+))?/.exec(text) ?? [];
    return ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * (sign === '-' ? -1000 : 1000);
  }
}

/** Returns what is wrong with the name of a zone. */
export function checkTimeZone(name: string): string | undefined {
  try {
    new TimeZone(name);
    return undefined;
  } catch (error) {
    if (error instanceof RangeError) return 'Write a time zone such as Europe/Prague, UTC or +08:00.';
    throw error;
  }
}

function msOf(micros: bigint): number {
  return Number(divideDown(micros, 1000n));
}
