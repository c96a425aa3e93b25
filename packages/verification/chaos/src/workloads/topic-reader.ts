import { type Message, MoldauError, string } from '@moldau/client';
import { partitionsOf } from '@moldau/harness';
import type { FoundEntry } from '../history-file/entry.ts';
import { type ContentOptions, contentOf } from '../scenarios/content.ts';
import { interruption, repeat, until } from '../waiting.ts';
import { sequenceOf } from './steady-load.ts';
import type { WorkloadContext } from './workload.ts';

const READS_PER_RETENTION = 24;
/** A read that gets no record for this long has failed, and the next one continues it. */
const SILENCE_MS_MAX = 30_000;
const RETRY_MS = 500;

type OnRecord = (record: Omit<FoundEntry, 'kind'>, message: Message<string, string>) => void;
type ReadContext = Pick<WorkloadContext, 'client' | 'topic' | 'history' | 'load' | 'signal'>;

/**
 * Reads each record of a topic once: at the end of the run, or with a retention after half of it. A reader at the end of
 * the log would get the records from the leader's memory, and miss what a later fault does to them.
 */
export class TopicReader {
  readonly #context: ReadContext;
  readonly #onRecord: OnRecord;
  readonly #stop: (() => Promise<void>) | undefined;
  /** The ends that the partitions had within the last half of the retention. */
  #marks: { readonly atMs: number; readonly ends: readonly bigint[] }[] = [];
  readonly #positions: bigint[] = [];
  #isOvertaken = false;

  /** `retentionMs` is 0 if the topic keeps all records. */
  constructor(context: ReadContext, retentionMs: number, onRecord: OnRecord) {
    this.#context = context;
    this.#onRecord = onRecord;
    const follow = () => this.#attempt(() => this.#follow(retentionMs / 2));
    this.#stop = retentionMs === 0 ? undefined : repeat(follow, retentionMs / READS_PER_RETENTION, context.signal);
  }

  /** Reads the rest. @throws StuckError, MoldauError */
  async finish(): Promise<void> {
    const { topic, signal } = this.#context;
    await this.#stop?.();
    const readRest = () => this.#attempt(async () => await this.#read(await offsetsOf(this.#context, 'latest')));
    await until(readRest, () => `the last records of ${topic}`, signal, { pollMs: RETRY_MS });
  }

  async #follow(lagMs: number): Promise<void> {
    const nowMs = performance.now();
    this.#marks.push({ atMs: nowMs, ends: await offsetsOf(this.#context, 'latest') });
    const due = this.#marks.findLast(({ atMs }) => atMs <= nowMs - lagMs);
    if (due === undefined) return;
    this.#marks = this.#marks.slice(this.#marks.indexOf(due));
    await this.#read(due.ends);
  }

  async #read(ends: readonly bigint[]): Promise<void> {
    const { client, topic, load, signal } = this.#context;
    const silence = new AbortController();
    await using consumer = client.consumer({
      assignments: ends.map((_, partition) => ({ topic, partition, from: this.#positions[partition] ?? 0n })),
      until: ends.map((offset, partition) => ({ topic, partition, offset })),
      // The run has failed by then, and the records in between count as lost. The later ones are still checked.
      onOffsetOutOfRange: this.#isOvertaken ? 'earliest' : 'fail',
      key: string(),
      value: string(),
      signal: AbortSignal.any([signal, silence.signal]),
    });
    const timer = setTimeout(() => silence.abort(), SILENCE_MS_MAX);
    try {
      for await (const message of consumer) {
        const { partition, offset, key } = message;
        timer.refresh();
        this.#positions[partition] = offset + 1n;
        this.#onRecord(
          { load, partition, offset: Number(offset), key: key ?? '', sequence: sequenceOf(message) },
          message,
        );
      }
    } finally {
      clearTimeout(timer);
    }
    // Markers and aborted records may follow the last record.
    for (const [partition, end] of ends.entries()) {
      if (end > (this.#positions[partition] ?? 0n)) this.#positions[partition] = end;
    }
    this.#isOvertaken = false;
  }

  /** Returns false after an error, which it records. */
  async #attempt(work: () => Promise<void>): Promise<boolean> {
    const { history, load, topic, signal } = this.#context;
    try {
      await work();
      return true;
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      if (signal.aborted) throw interruption();
      const { code, message } = error.code === 'ABORTED' ? { code: 'TIMED_OUT', message: 'no record came' } : error;
      history.write({ kind: 'error', atMs: history.atMs, load, code, message: `reader of ${topic}: ${message}` });
      if (code === 'OFFSET_OUT_OF_RANGE') {
        this.#isOvertaken = true;
        history.observe(`reader of ${topic}`, 'violated', `records were deleted before they were read: ${message}`);
      }
      return false;
    }
  }
}

/** Returns an offset for each partition. */
export async function offsetsOf(
  { client, topic }: Pick<ReadContext, 'client' | 'topic'>,
  at: 'earliest' | 'latest',
): Promise<bigint[]> {
  const partitions = await partitionsOf(client, topic);
  const found = await client.admin().listOffsets(partitions.map(({ partition }) => ({ topic, partition, at })));
  return found.toSorted((one, other) => one.partition - other.partition).map(({ offset }) => offset);
}

/** Returns the sum of the offsets of all partitions. */
export async function offsetSum(...query: Parameters<typeof offsetsOf>): Promise<number> {
  return (await offsetsOf(...query)).reduce((sum, offset) => sum + Number(offset), 0);
}

/** Returns a function that writes each record of a load to the history, and compares its content. */
export function recordAs(
  kind: 'found' | 'output',
  content: ContentOptions,
  { history }: Pick<ReadContext, 'history'>,
): OnRecord {
  return (record, { value }) => {
    history.write({ kind, ...record });
    checkContent({ ...record, value }, content, history);
  };
}

/** Records a violation unless the record has the value that it was sent with. */
export function checkContent(
  record: Pick<FoundEntry, 'load' | 'key' | 'sequence'> & { readonly value: string | null },
  content: ContentOptions,
  history: ReadContext['history'],
): void {
  const { load, key, sequence, value } = record;
  if (value === contentOf(record, content)) return;
  history.observe(
    `content of workload ${load + 1}`,
    'violated',
    `${key}#${sequence} has the value ${JSON.stringify(value)}`,
  );
}
