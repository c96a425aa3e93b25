import type { Offset } from '@moldau/base';

/** The number of digits in a file name. The padding makes names sort in the order of their offsets. */
const NAME_DIGITS = 20;
const NAME_PATTERN = /^(\d{20})(?:\.(\d{1,15}))?\.(?:log|log\.spare|index|aborted|parity|parity\.new)$/;

/** One file of batches, named after its base offset and its generation. */
export interface Segment {
  readonly baseOffset: Offset;
  /** 0 for a segment of appended batches. Each compaction or refill writes new files with a higher generation. */
  readonly generation: number;
  readonly path: string;
  readonly indexPath: string;
  readonly abortedPath: string;
  sizeBytes: number;
  /**
   * When a leader appended the segment's first batch, or earlier, by the age clock that retention uses. It is at most
   * {@link openedMs}.
   */
  createdMs: number;
  /**
   * The time of the segment's first write. It is not stored: after a restart it is {@link createdMs}, which may roll the
   * last segment early once.
   */
  openedMs: number;
  /**
   * Whether the segment takes no more appends, even as the last one. A compaction closes the segments that it reads.
   * Those that it writes are closed too, since they must hold only batches that this replica has compacted.
   */
  isClosed: boolean;
  /** When a leader appended the segment's last record, or later. */
  newestMs: number;
  /** Highest timestamp of the batches; -1 if they have none. */
  maxTimestamp: number;
  /**
   * The number of entries in the segment's `.aborted` file, which lists aborted transactions. 0 if there is no such
   * file.
   */
  abortedCount: number;
}

/** The description of a segment in the checkpoint file. */
export interface SegmentFacts {
  readonly baseOffset: Offset;
  readonly generation: number;
  readonly sizeBytes: number;
  readonly createdMs: number;
  readonly newestMs: number;
  readonly maxTimestamp: number;
  readonly abortedCount: number;
}

/** The values that distinguish the segments of a log. */
export type SegmentId = Pick<Segment, 'baseOffset' | 'generation'>;

/** Returns the name of the segment's files without their endings. */
export function segmentName({ baseOffset, generation }: SegmentId): string {
  const offset = String(baseOffset).padStart(NAME_DIGITS, '0');
  return generation === 0 ? offset : `${offset}.${generation}`;
}

/** Returns the segment to which a file belongs; undefined when the file belongs to no segment. */
export function segmentOfFile(fileName: string): SegmentId | undefined {
  const [, digits, generation = 0] = NAME_PATTERN.exec(fileName) ?? [];
  return digits === undefined ? undefined : { baseOffset: Number(digits), generation: Number(generation) };
}

export function segmentAt(directory: string, facts: SegmentFacts): Segment {
  const stem = `${directory}/${segmentName(facts)}`;
  return {
    ...facts,
    openedMs: facts.createdMs,
    isClosed: facts.generation > 0,
    path: `${stem}.log`,
    indexPath: `${stem}.index`,
    abortedPath: `${stem}.aborted`,
  };
}

export function factsOf(segment: Segment): SegmentFacts {
  const { baseOffset, generation, sizeBytes, createdMs, newestMs, maxTimestamp, abortedCount } = segment;
  return { baseOffset, generation, sizeBytes, createdMs, newestMs, maxTimestamp, abortedCount };
}

/** Returns the path of the parities of the base offsets. A segment without gaps needs no such file. */
export function parityPathOf({ path }: Segment): string {
  return path.replace(/\.log$/, '.parity');
}
