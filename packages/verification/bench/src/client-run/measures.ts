import { setTimeout as sleep } from 'node:timers/promises';
import { percentile } from '../raw/figures.ts';
import type { ClientDriver, ConsumeWay, DrivenClient } from './driver.ts';
import { checkValue, RECORD_BYTES, recordValue } from './record-value.ts';

/** Measurements of each client, in this order. */
export const MEASURES = ['produce', 'consume-batches', 'consume-messages', 'latency', 'latency-under-load'] as const;
export type Measure = (typeof MEASURES)[number];

/** The load of an application that already has many records: some calls at a time, each with some records. */
const RECORDS_PER_CALL = 200;
const CALLS_AT_ONCE = 8;
/** All clients keep up with the first rate. The second needs a client that joins the records of several calls in one request. */
const RECORDS_PER_SECOND = { latency: 200, 'latency-under-load': 1_000 } as const;
const WARM_UP_MS = 1_500;
/** The fractions of its multiples cover the range from 0 to 1 most evenly. */
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;
/**
 * Share of the topic that is read before the measurement starts, while the consumer joins the group and fetches for the
 * first time.
 */
const UNMEASURED_SHARE = 0.1;

/** Equal for all clients. `topic` is empty and takes the produced records; `filled` contains records to consume. */
export interface MeasureOptions {
  readonly topic: string;
  readonly filled: { readonly topic: string; readonly records: number };
  readonly durationMs: number;
}

/** Values by the name of the figure, in the order of the table. */
type Figures = Readonly<Record<string, number>>;

export async function measure(kind: Measure, driver: ClientDriver, options: MeasureOptions): Promise<Figures> {
  switch (kind) {
    case 'produce':
      return await produced(driver, options);
    case 'consume-batches':
      return await consumed(driver, 'batches', options);
    case 'consume-messages':
      return await consumed(driver, 'messages', options);
    case 'latency':
    case 'latency-under-load':
      return await latencies(driver, RECORDS_PER_SECOND[kind], options);
  }
}

/** Sums of records, elapsed time and processor time of this process over all measured spans. */
class Throughput {
  #records = 0;
  #elapsedMs = 0;
  #processorUs = 0;

  /** Begins a measured span. Returns the function that ends it. */
  begin(): (records: number) => void {
    const startMs = performance.now();
    const start = process.cpuUsage();
    return (records) => {
      const { user, system } = process.cpuUsage(start);
      this.#records += records;
      this.#elapsedMs += performance.now() - startMs;
      this.#processorUs += user + system;
    };
  }

  get elapsedMs(): number {
    return this.#elapsedMs;
  }

  figures(what: string): Figures {
    return {
      [`${what}, records/s`]: this.#records / (this.#elapsedMs / 1_000),
      [`${what}, CPU us/record`]: this.#processorUs / this.#records,
    };
  }
}

async function produced(driver: ClientDriver, { topic, durationMs }: MeasureOptions): Promise<Figures> {
  const producer = await driver.producer();
  const values = Array.from({ length: RECORDS_PER_CALL }, recordValue);
  const throughput = new Throughput();
  let count = 0;
  let isOver = false;
  const call = async (): Promise<void> => {
    while (!isOver) {
      await producer.send(topic, values);
      count += values.length;
    }
  };
  const calls = Array.from({ length: CALLS_AT_ONCE }, call);
  await sleep(WARM_UP_MS);
  const countBefore = count;
  const end = throughput.begin();
  await sleep(durationMs);
  end(count - countBefore);
  isOver = true;
  await Promise.all(calls);
  await producer.close();
  return throughput.figures('produced');
}

/**
 * Reads the topic repeatedly until the duration is reached, each time with a new consumer. The first time is the
 * warm-up.
 */
async function consumed(driver: ClientDriver, way: ConsumeWay, options: MeasureOptions): Promise<Figures> {
  const { filled, durationMs } = options;
  await readOnce(driver, way, { filled, throughput: new Throughput() });
  const throughput = new Throughput();
  while (throughput.elapsedMs < durationMs) await readOnce(driver, way, { filled, throughput });
  return throughput.figures(`consumed by ${way}`);
}

async function readOnce(
  driver: ClientDriver,
  way: ConsumeWay,
  { filled, throughput }: Pick<MeasureOptions, 'filled'> & { readonly throughput: Throughput },
): Promise<void> {
  const firstMeasured = Math.floor(filled.records * UNMEASURED_SHARE);
  let end: ReturnType<Throughput['begin']> | undefined;
  const consumer = await new Promise<DrivenClient>((resolve, reject) => {
    let count = 0;
    const take = (value: Uint8Array): void => {
      checkValue(value);
      count++;
      if (count === firstMeasured) end = throughput.begin();
      if (count !== filled.records) return;
      end?.(count - firstMeasured);
      resolve(consuming);
    };
    const consuming = driver.consume({ topic: filled.topic, way }, take);
    consuming.catch(reject);
  });
  await consumer.close();
}

/** Measures latencies from the time at which a record was due, so a stall shows in all records that it delayed. */
async function latencies(
  driver: ClientDriver,
  recordsPerSecond: number,
  { topic, durationMs }: MeasureOptions,
): Promise<Figures> {
  const acknowledged: number[] = [];
  const delivered: number[] = [];
  let startMs = Infinity;
  const take = (value: Uint8Array): void => {
    const dueMs = new DataView(value.buffer, value.byteOffset).getFloat64(0);
    if (dueMs >= startMs) delivered.push(performance.now() - dueMs);
  };
  const producer = await driver.producer();
  await producer.send(topic, [recordDueAt(0)]);
  const consumer = await driver.consume({ topic, way: 'batches' }, take);
  const begunMs = performance.now();
  startMs = begunMs + WARM_UP_MS;
  const endMs = startMs + durationMs;
  const sent: Promise<void>[] = [];
  await new Promise<void>((resolve) => {
    const tick = setInterval(() => {
      const nowMs = performance.now();
      for (;;) {
        const dueMs = begunMs + dueAfterMs(sent.length, recordsPerSecond);
        if (dueMs > nowMs) break;
        const record = producer.send(topic, [recordDueAt(dueMs)]).then(() => {
          if (dueMs >= startMs) acknowledged.push(performance.now() - dueMs);
        });
        sent.push(record);
      }
      if (nowMs < endMs) return;
      clearInterval(tick);
      resolve();
    }, 1);
  });
  await Promise.all(sent);
  await sleep(500);
  await Promise.all([producer.close(), consumer.close()]);
  const rate = `at ${recordsPerSecond}/s`;
  return { ...percentiles(`acknowledged ${rate}`, acknowledged), ...percentiles(`delivered ${rate}`, delivered) };
}

/**
 * Spreads the records evenly within their intervals. Node's timers fire at whole milliseconds: with equal distances, all
 * records of a run would be late by the same fraction of one, which is more than clients differ.
 */
function dueAfterMs(index: number, recordsPerSecond: number): number {
  return ((index + ((index * GOLDEN_RATIO) % 1)) * 1_000) / recordsPerSecond;
}

function percentiles(what: string, latenciesMs: readonly number[]): Figures {
  const sorted = Float64Array.from(latenciesMs).sort();
  return { [`${what}, p50 ms`]: percentile(sorted, 0.5), [`${what}, p99 ms`]: percentile(sorted, 0.99) };
}

function recordDueAt(dueMs: number): Uint8Array {
  const value = new Uint8Array(RECORD_BYTES);
  new DataView(value.buffer).setFloat64(0, dueMs);
  return value;
}
