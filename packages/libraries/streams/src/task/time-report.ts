import { utf8Encode } from '@moldau/base';
import { partitionOfKey } from '@moldau/client';
import type { Place } from './place.ts';

/** What a task commits about event time with the offset of one source. Times are Unix time in ms, and -1 is none. */
export interface TimeReport {
  /** The largest timestamp that the task has processed. */
  readonly streamTimeMs: number;
  /** The time of this source. undefined if no step follows it, and in the commit of an older version. */
  readonly timeMs: number | undefined;
  /** A later time of this source, which is still in doubt. */
  readonly jumpMs?: number | undefined;
  /** How far another record or the wall clock bears that time out. */
  readonly secondMs?: number | undefined;
  /** The records that bear a jump out so far, and the time that all of them have reached. */
  readonly witnesses?: { readonly count: number; readonly commonMs: number } | undefined;
  /** The latest place of a record that the task has joined with a table. */
  readonly joined?: Place | undefined;
  /** The latest update of a computed table that a stream joins. */
  readonly updated?: Place | undefined;
  /** The most by which a processor of the task has set a timestamp back. */
  readonly setBackMs: number;
  /** The progress of the task in the repartition topics that it writes, by their tags. */
  readonly progress: ReadonlyMap<string, number>;
}

export const NO_REPORT: TimeReport = { streamTimeMs: -1, timeMs: undefined, setBackMs: 0, progress: new Map() };

/** Shortens the name of a topic, because the metadata of an offset has 4 KiB. Topics with one tag share the least time. */
export function tagOf(topic: string): string {
  return partitionOfKey(utf8Encode(topic), 2 ** 31 - 1).toString(36);
}
