import type { Codec, DeclaredTopic, FrameWarning, Message, RecordHeader } from '@moldau/client';
import type { ByteStore } from './byte-store.ts';
import type { Place } from './place.ts';
import type { TimeReport } from './time-report.ts';
import type { TopicRef } from './topic-ref.ts';

/** An encoded record that a task sends. */
export interface Output {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly timestamp: number;
  readonly headers: readonly RecordHeader[];
  /** Bytes that choose the partition instead of the key, such as a windowed key without its window. */
  readonly partitionKey?: Uint8Array | undefined;
}

/** A record that a codec or a function of the user has rejected. */
export interface BadRecord {
  readonly stage: 'deserialization' | 'processing' | 'serialization';
  /** Name of the step. */
  readonly step: string;
  readonly error: unknown;
  /** The input that was being processed; missing in a punctuation or a flush. */
  readonly input: Message | undefined;
}

/** Why a step has dropped a record without an error. */
export type DropReason = 'late' | 'no-key' | 'no-value' | 'no-timestamp';
export const DROP_REASONS: readonly DropReason[] = ['late', 'no-key', 'no-value', 'no-timestamp'];

export interface DroppedRecord {
  readonly step: string;
  readonly reason: DropReason;
  /** Whether it becomes a dead letter, because results lack it. Others have no result by definition, as a tombstone. */
  readonly isLetter: boolean;
  /** The input that was being processed; missing for a result that was held back. */
  readonly input: Message | undefined;
}

/** What a task needs to follow event time. */
export interface TimeHost {
  /** The last commit of each source that this task has a partition of, by its name in the topology. */
  readonly reports: ReadonlyMap<string, TimeReport>;
  readonly quietAfterMs: number;
  /** A clock that never goes back. */
  nowMs(): number;
  /** The wall clock plus `FUTURE_MS_MAX`, or Infinity without one. Timestamps after it are not trusted. */
  horizonMs(): number;
}

/** For each sink, the codecs that write the ids of its schemas. */
export type SinkCodecs = ReadonlyMap<DeclaredTopic, Pick<DeclaredTopic, 'key' | 'value'>>;

/** What a task needs from the runtime or the test driver. */
export interface TaskHost {
  readonly partition: number;
  readonly partitionCountOf: (source: TopicRef) => number;
  readonly time: TimeHost;
  /** Default: the codecs of the topics, which write no schema ids. */
  readonly sinkCodecs?: SinkCodecs;
  readonly warnOfFrame?: FrameWarning;
  /** Only for a global table: whether it still reads what its topic had at the start. */
  readonly isLoading?: () => boolean;
  /** Whether compaction may have removed older records of the key of this input. */
  readonly isCompacted?: (input: Message) => boolean;
  /** Returns the time before which compaction may have removed input of these sources, unless it is read first; or -1. */
  readonly compactedMs?: (sources: readonly TopicRef[]) => number;
  wallClockMs(): number;
  /** Returns a store of this subtopology, or a global store. */
  store(name: string): ByteStore;
  send(topic: TopicRef, output: Output): void;
  /** Returns if the task should skip the record, which has then changed and sent nothing. Throws if it should fail. */
  onBadRecord(bad: BadRecord): void;
  onDropped(record: DroppedRecord): void;
}

/** Keys are text here: a string key is itself, any other key is JSON. Times are Unix time in ms. */
export interface StateQuery {
  readonly key: string;
  /** For window and session stores: only windows that overlap this time. */
  readonly fromMs?: number | undefined;
  readonly toMs?: number | undefined;
}

/** The same with the bytes of the key. */
export interface KeyQuery extends Omit<StateQuery, 'key'> {
  readonly key: Uint8Array;
}

/** One entry of a store, as a query returns it. */
export interface StateEntry<K = unknown, V = unknown> {
  readonly key: K;
  readonly value: V;
  readonly timestamp: number;
  readonly window?: { readonly startMs: number; readonly endMs: number } | undefined;
}

/** The steps of a subtopology for one partition. It is synchronous, and reaches the outside only through its host. */
export interface Task {
  /** The largest timestamp that it has processed, without jumps that are in doubt, in ms; -1 if there is none. */
  readonly streamTimeMs: number;
  /** The same with them, since the task began. */
  readonly largestMs: number;
  /** Returns the event time of a record, by which the runtime merges the sources of a task. */
  timeOf(source: TopicRef, message: Message): number;
  /** Notes the time of the next record of a source, which waits while other sources go first. */
  noteWaiting(source: TopicRef, timeMs: number): void;
  /** @param place of the record in the order of the input, if the runtime has merged or sorted it */
  process(source: TopicRef, message: Message, place?: Place): void;
  /** Notes that no further record of a source is before this time. */
  raiseTime(source: TopicRef, timeMs: number): void;
  /** Notes that it has processed all records that a source has for now. */
  noteEnd(source: TopicRef): void;
  /** Notes that the last record of a source has a right time, which only a test can know. */
  vouch(source: TopicRef): void;
  /** Lets the steps follow the time of the sources. Returns true if closed windows remain for the next call. */
  advance(): boolean;
  /** Returns what to commit with the offset of a source. It holds for all that the task has sent so far. */
  report(source: TopicRef): TimeReport;
  /** Runs the punctuations that are due by the wall clock. */
  punctuate(): void;
  /** Writes cached state to the stores, and sends the updates that were held back. Called before each commit. */
  flush(): void;
  /** Number of entries that wait for `flush`. */
  readonly cachedCount: number;
  close(): void;
}

/** Decodes the content of a store for queries. */
export interface StoreReader {
  /** Its `partitionKey` returns the part of a key that chooses the partition. */
  readonly keyCodec: Codec<unknown> & { readonly partitionKey?: (encoded: Uint8Array) => Uint8Array };
  /** Returns the key within a key of the store. Only if they differ, as in a store of windows. */
  readonly keyIn?: (storeKey: Uint8Array) => Uint8Array | undefined;
  read(store: ByteStore, query: KeyQuery, countMax: number): readonly StateEntry[];
  /** Returns undefined for an entry that the step keeps for itself, such as its stream time, or outside `span`. */
  decode(key: Uint8Array, value: Uint8Array, span?: Omit<StateQuery, 'key'>): StateEntry | undefined;
}
