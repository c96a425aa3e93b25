import type { Sender } from '../faults/steps.ts';

export const PARTITIONS: readonly number[] = [0, 1, 2];
/** An acknowledgement that takes longer is not prompt. */
export const PROMPT_MS = 500;
/** A healthy partition may go this long without a prompt acknowledgement: that time, and the pause of a sender. */
const GAP_MS_TOLERATED = 700;

export interface StoredRecord {
  readonly partition: number;
  /** -1 if the acknowledgement of a repeated record did not tell it. */
  readonly offset: number;
  /** The value without its padding. Unique within a partition. */
  readonly name: string;
}

export interface Acknowledgement extends StoredRecord {
  readonly sender: Sender;
  readonly sentMs: number;
  readonly atMs: number;
}

export interface Period {
  readonly startMs: number;
  readonly endMs: number;
}

/** Returns the time of the worst partition without prompt acknowledgements. Those of a sender are in the order of time. */
export function outMs(all: readonly Acknowledgement[], sender: Sender, { startMs, endMs }: Period): number {
  const prompt = all.filter(
    (each) =>
      each.sender === sender && each.atMs - each.sentMs < PROMPT_MS && each.atMs >= startMs && each.atMs < endMs,
  );
  const ofPartition = (partition: number): number => {
    const timesMs = [...prompt.filter((each) => each.partition === partition).map(({ atMs }) => atMs), endMs];
    const gapsMs = timesMs.map((atMs, index) => atMs - (timesMs[index - 1] ?? startMs));
    return gapsMs.filter((ms) => ms > GAP_MS_TOLERATED).reduce((sum, ms) => sum + ms, 0);
  };
  return Math.max(...PARTITIONS.map(ofPartition));
}

/** Returns the acknowledged records that were not read at their offset. */
export function lostOf(acknowledged: readonly StoredRecord[], read: readonly StoredRecord[]): StoredRecord[] {
  const keyOf = ({ partition, offset, name }: StoredRecord): string => `${partition} ${offset} ${name}`;
  const found = new Set(read.flatMap((record) => [keyOf(record), keyOf({ ...record, offset: -1 })]));
  return acknowledged.filter((record) => !found.has(keyOf(record)));
}
