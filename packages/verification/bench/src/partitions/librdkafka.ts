import path from 'node:path';
import { ensurePython } from '@moldau/harness';
import { LoadProcess } from '../against/clients/load-process.ts';
import type { Target } from './loads.ts';

const PACKAGES = ['confluent-kafka==2.16.2'];
const PROGRAM = path.join(import.meta.dirname, 'librdkafka-rounds.py');
const ROUND_DEADLINE_MS = 300_000;

/** An idempotent producer of librdkafka, in its own process. It sends a request for each partition. */
export interface Librdkafka extends Disposable {
  /** Sends one record to each partition. Returns the seconds until all were acknowledged. @throws DevError */
  round(): Promise<number>;
}

/** @throws DevError if librdkafka cannot be installed or started */
export async function startLibrdkafka(bootstrap: readonly string[], targets: readonly Target[]): Promise<Librdkafka> {
  const ended = new AbortController();
  const { signal } = ended;
  const load = await LoadProcess.start(await installLibrdkafka(signal), [PROGRAM, bootstrap.join()], signal);
  const topics = [...Map.groupBy(targets, ({ topic }) => topic)];
  const partitionCounts = Object.fromEntries(topics.map(([name, { length }]) => [name, length]));
  return {
    round: async () => {
      const startedMs = performance.now();
      await load.run(partitionCounts, ROUND_DEADLINE_MS, () => undefined);
      return (performance.now() - startedMs) / 1000;
    },
    [Symbol.dispose]: () => ended.abort(),
  };
}

/** Returns the path of a Python that has librdkafka. @throws DevError */
export async function installLibrdkafka(signal: AbortSignal): Promise<string> {
  return path.join(await ensurePython({ name: 'librdkafka', packages: PACKAGES, signal }), 'bin/python');
}
