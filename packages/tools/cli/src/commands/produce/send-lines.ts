import { type Encoding, inUtf8, linesByChunk } from '@moldau/base';
import type { ProducerRecord } from '@moldau/client';
import { type Explanation, explain } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { atLine } from '../../input/at-line.ts';
import { LINE_BYTES_MAX } from '../../input/cells.ts';
import type { InputProgress } from './input-progress.ts';
import type { RecordMaker, RecordOptions } from './record-maker.ts';

/** A control character is one byte in a record and six in JSON. */
const JSON_LINE_BYTES_MAX = 6 * LINE_BYTES_MAX;

/** Lines in which the header of a table is looked for. */
const PREVIEW_LINES_MAX = 50;

interface SendContext {
  readonly context: Context;
  readonly options: RecordOptions & { readonly encoding?: Encoding };
  /** Aborts when no more lines are to be read. */
  readonly ended: AbortSignal;
  readonly maker: RecordMaker;
  /** Returns false if the producer's buffer is full. */
  enqueue(record: ProducerRecord): boolean;
  /** Waits for room in that buffer. */
  ready(ended: AbortSignal): Promise<void>;
  readonly progress: InputProgress;
}

/** Enqueues each line. A bad line ends the input and is returned; the lines before it are still sent. */
export async function sendLines(sending: SendContext): Promise<Explanation | undefined> {
  const { context, options, ended, maker, enqueue, ready, progress } = sending;
  const { stdin } = context.io;
  const { encoding } = options;
  const lineBytesMax = options.input === 'jsonl' ? JSON_LINE_BYTES_MAX : LINE_BYTES_MAX;
  const stop = (): void => void stdin.destroy();
  if (ended.aborted) stop();
  ended.addEventListener('abort', stop, { once: true });
  /** Returns a promise only if the record has to wait. */
  const send = (record: ProducerRecord, number: number): Promise<void> | undefined => {
    const where = (): string => `line ${number}`;
    if (!ended.aborted && !atLine(where, () => enqueue(record))) return ready(ended).then(() => send(record, number));
    progress.accepted();
    return undefined;
  };
  // Doubtful records wait for the lines that have arrived with them, but not for later ones: `tail -f` may have none.
  const held: [record: ProducerRecord, lineNumber: number][] = [];
  let hasSent = false;
  const release = async (): Promise<void> => {
    hasSent ||= held.length > 0;
    for (const [record, number] of held.splice(0)) await send(record, number);
  };
  let lineNumber = 0;
  const where = (): string => `line ${lineNumber}`;
  const take = (line: Uint8Array): Promise<void> | undefined => {
    lineNumber++;
    const record = atLine(where, () => maker.recordOf(line));
    if (record === undefined) return undefined;
    if (hasSent || !maker.isDoubtful()) return send(record, lineNumber);
    held.push([record, lineNumber]);
    return undefined;
  };
  let first: Uint8Array[] | undefined = maker.preview && [];
  const takeFirst = async (): Promise<void> => {
    const previewed = first;
    if (previewed === undefined) return;
    first = undefined;
    maker.preview?.(previewed);
    for (const line of previewed) await take(line);
  };
  const previewWith = (previewed: Uint8Array[], line: Uint8Array): Promise<void> | undefined =>
    previewed.push(line) === PREVIEW_LINES_MAX ? takeFirst() : undefined;
  async function* chunks(): AsyncIterable<Uint8Array> {
    for await (const chunk of progress.measured(stdin)) {
      yield chunk;
      if (first !== undefined && maker.preview?.(first)) await takeFirst();
      await release();
    }
  }
  try {
    const input = encoding === undefined ? chunks() : inUtf8(chunks(), encoding);
    for await (const lines of linesByChunk(input, lineBytesMax)) {
      for (const line of lines) {
        const waiting = first === undefined ? take(line) : previewWith(first, line);
        if (waiting !== undefined) await waiting;
        if (ended.aborted) return undefined;
      }
    }
    await takeFirst();
    await release();
    maker.end();
  } catch (error) {
    if (ended.aborted) return undefined;
    const explained = explain(error);
    if (explained === undefined) throw error;
    return explained;
  } finally {
    ended.removeEventListener('abort', stop);
  }
  return undefined;
}
