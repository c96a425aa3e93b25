import { counted, type Encoding, inUtf8, lines } from '@moldau/base';
import type { Acks, CompressionType, ProducerRecord, TopicDescription } from '@moldau/client';
import { CliError, EXIT, type Explanation, explain, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { atLine } from '../../input/at-line.ts';
import { LINE_BYTES_MAX } from '../../input/cells.ts';
import { Deliveries } from '../../output/deliveries.ts';
import type { JsonError } from '../../output/json.ts';
import { checkPartitions, findTopic } from '../../partitions/topic-lookup.ts';
import { InputProgress } from './input-progress.ts';
import { type RecordMaker, type RecordOptions, recordMaker } from './record-maker.ts';

export interface ProduceOptions extends RecordOptions {
  readonly acks: string;
  readonly compression: CompressionType;
  readonly encoding?: Encoding;
}

/** A control character is one byte in a record and six in JSON. */
const JSON_LINE_BYTES_MAX = 6 * LINE_BYTES_MAX;

/** Lines in which the header of a table is looked for. */
const PREVIEW_LINES_MAX = 50;

/** A shorter delivery timeout would expire before a partition has a new leader after a crash. */
const DELIVERY_TIMEOUT_MS_MIN = 1_000;

/** Sends each line of standard input as a record, then prints the offsets by partition. */
export async function produce(context: Context, topic: string, options: ProduceOptions): Promise<number> {
  const maker = recordMaker(options, (text) => context.note(text));
  const acks = acksOf(options.acks);
  // Check before the first read: lines that are read from a pipe and not sent would be lost.
  const found = await findTopic(context, topic);
  if (options.partition !== undefined) checkPartitions(found, [options.partition]);
  const { signal, timeoutMs } = context.call;
  if (context.options.dryRun === true) return await checkLines(context, found, maker, options);
  const client = await context.client();
  const deliveries = new Deliveries();
  const progress = new InputProgress(context);
  // The next line of `tail -f` may come hours later, so a failure must end the wait, as Ctrl-C does.
  const failed = new AbortController();
  const producer = client.producer({
    acks,
    compression: options.compression,
    lingerMs: 5,
    deliveryTimeoutMs: Math.max(timeoutMs, DELIVERY_TIMEOUT_MS_MIN),
    waitsForQuota: true,
    onDelivery: (report) => {
      deliveries.settled(report);
      progress.delivered(deliveries.records);
      if (report.error !== undefined) failed.abort();
    },
  });
  const badInput = await sendLines({
    context,
    options,
    ended: AbortSignal.any([signal, failed.signal]),
    maker,
    progress,
    ready: (ended) => producer.ready({ signal: ended }),
    enqueue: (record) => producer.enqueue(topic, record),
  });
  await producer.flush({ signal }).catch(async (error: unknown) => {
    // Under a quota the buffer may hold the records of hours, and Ctrl-C does not wait for these.
    if (signal.aborted) await producer.close({ timeoutMs });
    // `onDelivery` has counted the failures of records that were in a batch.
    else if (deliveries.failures.length === 0) deliveries.failed(error, 0);
  });
  return await showDeliveries(context, { topic, deliveries, badInput });
}

/** For `--dry-run`: makes the record of each line, and sends none. */
async function checkLines(
  context: Context,
  topic: TopicDescription,
  maker: RecordMaker,
  options: ProduceOptions,
): Promise<number> {
  const { signal } = context.call;
  const progress = new InputProgress(context);
  let count = 0;
  const badInput = await sendLines({
    context,
    options,
    ended: signal,
    maker,
    progress,
    ready: () => Promise.resolve(),
    enqueue: ({ partition }) => {
      if (partition !== undefined) checkPartitions(topic, [partition]);
      progress.delivered(++count);
      return true;
    },
  });
  context.note(`nothing was sent: --dry-run; ${counted(count, 'record')} would go to ${topic.name}`);
  if (badInput !== undefined) throw new CliError(badInput.code, badInput.message, badInput);
  await context.showNothing('ProducedList');
  return signal.aborted ? EXIT.interrupted : EXIT.done;
}

interface SendContext {
  readonly context: Context;
  readonly options: ProduceOptions;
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
async function sendLines(sending: SendContext): Promise<Explanation | undefined> {
  const { context, options, ended, maker, enqueue, ready, progress } = sending;
  const { stdin } = context.io;
  const { encoding } = options;
  const lineBytesMax = options.input === 'jsonl' ? JSON_LINE_BYTES_MAX : LINE_BYTES_MAX;
  const stop = (): void => void stdin.destroy();
  if (ended.aborted) stop();
  ended.addEventListener('abort', stop, { once: true });
  const send = async (record: ProducerRecord, number: number): Promise<void> => {
    const where = (): string => `line ${number}`;
    while (!ended.aborted && !atLine(where, () => enqueue(record))) await ready(ended);
    progress.accepted();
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
  async function* chunks(): AsyncIterable<Uint8Array> {
    for await (const chunk of progress.measured(stdin)) {
      yield chunk;
      if (first !== undefined && maker.preview?.(first)) await takeFirst();
      await release();
    }
  }
  try {
    for await (const line of lines(encoding === undefined ? chunks() : inUtf8(chunks(), encoding), lineBytesMax)) {
      if (first === undefined) await take(line);
      else if (first.push(line) === PREVIEW_LINES_MAX) await takeFirst();
      if (ended.aborted) return undefined;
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

interface ProduceOutcome {
  readonly topic: string;
  readonly deliveries: Deliveries;
  readonly badInput: Explanation | undefined;
}

async function showDeliveries(context: Context, { topic, deliveries, badInput }: ProduceOutcome): Promise<number> {
  const { signal } = context.call;
  const { failures, sums } = deliveries;
  const errors: JsonError[] = [...deliveries.errors()];
  if (badInput !== undefined) {
    const { code, message, hint } = badInput;
    errors.push({ code, message, hint });
  }
  context.note(`${counted(deliveries.records, 'record')} to ${topic}`);
  const shown = await context.show({
    kind: 'ProducedList',
    items: sums.map((sum) => ({ topic, ...sum })),
    columns: [
      { header: 'PARTITION', value: (item) => item.partition, right: true },
      { header: 'RECORDS', value: (item) => item.records, right: true },
      { header: 'FIRST-OFFSET', value: (item) => item.firstOffset, right: true },
      { header: 'LAST-OFFSET', value: (item) => item.lastOffset, right: true },
    ],
    errors,
  });
  if (signal.aborted) return EXIT.interrupted;
  // Wrong usage and an unreachable cluster have exit codes of their own, but only if no record arrived. A timeout of a
  // delivery does not mean that the cluster was unreachable.
  const [first] = failures;
  if (first !== undefined && first.code !== 'TIMED_OUT' && sums.length === 0) return first.exitCode;
  return failures.length === 0 ? (badInput?.exitCode ?? shown) : shown;
}

function acksOf(text: string): Acks {
  if (text === 'all' || text === '-1') return 'all';
  if (text === '0') return 0;
  if (text === '1') return 1;
  throw usageError(`acks must be 0, 1 or all, not ${JSON.stringify(text)}`);
}
