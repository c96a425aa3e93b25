import { setTimeout as delay } from 'node:timers/promises';
import { type Client, string } from '@moldau/client';
import { DevError } from '@moldau/local-cluster';
import { percentile } from '../raw/figures.ts';
import type { ApplicationProcess } from './application-process.ts';

/** The pauses exceed the commit interval, and differ so that records meet every phase of a commit timer. */
const PAUSE_MS_MIN = 100;
const PACES: Readonly<Record<string, (index: number) => number>> = {
  'after a pause': (index) => PAUSE_MS_MIN + ((index * 37) % PAUSE_MS_MIN),
  'without a pause': () => 0,
};
/** First records of an application, which do not count. They open its connections and reach all its tasks. */
const FIRST_RECORDS = 10;

interface Pass {
  readonly id: string;
  readonly load: string;
  readonly client: Client;
  readonly records: number;
  readonly partitions: number;
  readonly signal: AbortSignal;
}

/** Measures a new application, one record at a time: from its send until a reader has the committed result. */
export async function latencyPass(
  application: ApplicationProcess,
  { id, load, client, records, partitions, signal }: Pass,
): Promise<Record<string, number>> {
  const [input, output] = [`${id}-in`, `${id}-out`];
  await client.admin().createTopics([input, output].map((name) => ({ name, partitions })));
  const figures: Record<string, number> = {};
  await using producer = client.producer({ key: string(), value: string(), lingerMs: 0 });
  const assignments = [{ topic: output, from: 'earliest' } as const];
  await using consumer = client.consumer({ assignments, isolation: 'read-committed', signal });
  const results = consumer[Symbol.asyncIterator]();
  const roundTripMs = async (index: number): Promise<number> => {
    const startMs = performance.now();
    await producer.send(input, { key: `user-${index}`, value: `group-${index % FIRST_RECORDS}` });
    if ((await results.next()).done) throw new DevError(`${id} has given no result`);
    return performance.now() - startMs;
  };
  await Promise.all([application.begin({ id, input }), roundTripMs(0)]);
  for (let index = 1; index < FIRST_RECORDS; index++) await roundTripMs(index);
  for (const [pace, pauseMsOf] of Object.entries(PACES)) {
    const times = new Float64Array(records);
    for (let index = 0; index < records; index++) {
      const pauseMs = pauseMsOf(index);
      if (pauseMs > 0) await delay(pauseMs);
      times[index] = await roundTripMs(index);
    }
    times.sort();
    figures[`${load}, ${pace}: median ms`] = percentile(times, 0.5);
    figures[`${load}, ${pace}: p99 ms`] = percentile(times, 0.99);
  }
  await application.end();
  return figures;
}
