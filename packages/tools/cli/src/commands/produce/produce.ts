import { counted, type Encoding } from '@moldau/base';
import type { Acks, CompressionType, TopicDescription } from '@moldau/client';
import { CliError, EXIT, type Explanation, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { Deliveries } from '../../output/deliveries.ts';
import type { JsonError } from '../../output/json.ts';
import { checkPartitions, findTopic } from '../../partitions/topic-lookup.ts';
import { appendLines } from './append.ts';
import { InputProgress } from './input-progress.ts';
import { type RecordMaker, type RecordOptions, recordMaker } from './record-maker.ts';
import { sendLines } from './send-lines.ts';

export interface ProduceOptions extends RecordOptions {
  readonly acks: string;
  readonly compression: CompressionType;
  readonly encoding?: Encoding;
  readonly ifVersion?: string;
}

/** A shorter delivery timeout would expire before a partition has a new leader after a crash. */
const DELIVERY_TIMEOUT_MS_MIN = 1_000;

/** Sends each line of standard input as a record, then prints the offsets by partition. */
export async function produce(context: Context, topic: string, options: ProduceOptions): Promise<number> {
  const maker = recordMaker(options, (text) => context.note(text));
  const acks = acksOf(options.acks);
  const { ifVersion } = options;
  if (ifVersion !== undefined) {
    if (acks !== 'all' || options.partition !== undefined || options.compression !== 'none')
      throw usageError('--if-version cannot be used with -p, --acks or --compression');
    return await appendLines(context, topic, maker, { ...options, ifVersion });
  }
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
