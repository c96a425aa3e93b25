import { copyFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { string } from '@moldau/client';
import { expect } from 'vitest';
import { TestCluster } from '../support/test-cluster.ts';
import { until } from '../support/until.ts';
import { Running } from '../support/user-program.ts';

const SERVICE = 'orders.mjs';
const CALLERS = 4;
const ORDERS_PER_CALLER_MAX = 500;
/** It keeps the load near what the handlers manage. */
const PAUSE_MS = 25;

/** Stops a busy service with SIGTERM again and again, in a project that has the packed client and Fastify. */
export async function checkRestarts(cwd: string, rounds: number): Promise<void> {
  copyFileSync(path.join(import.meta.dirname, 'service', SERVICE), path.join(cwd, SERVICE));
  await using cleanup = new AsyncDisposableStack();
  const { client, local } = cleanup.adopt(await TestCluster.start({ brokers: 2 }), (each) => each.close());
  await client.admin().createTopics(['orders', 'billed', 'shipped', 'mailed'].map((name) => ({ name, partitions: 8 })));
  const start = () =>
    cleanup.adopt(new Running(process.execPath, [SERVICE, ...local.bootstrap], { cwd }), (each) => each.stop());
  const read = async (topic: string): Promise<(string | null)[]> => {
    const consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }], until: 'end', value: string() });
    const values: (string | null)[] = [];
    for await (const { value } of consumer) values.push(value);
    return values.sort();
  };

  const accepted: string[] = [];
  let output = '';
  const met = (): number[] => ['consumer', 'body', 'worker'].map((part) => output.split(`${part} ends`).length - 1);
  let round = 0;
  // A signal may come between two records, and such a round shows nothing.
  for (; round < rounds || (met().includes(0) && round < 3 * rounds); round++) {
    const service = start();
    const [, url = ''] = await service.says(/^listens at (\S+)$/m);
    const load = Array.from({ length: CALLERS }, (_, caller) => order(url, `${round}-${caller}`));
    const worked = (part: string): boolean => service.output.split(`${part} works`).length > 20 + (round % 10);
    await until('the handlers are busy', () => ['consumer', 'loop', 'worker'].every(worked));
    await service.stop();
    expect(await service.ended, service.output).toBe(0);
    accepted.push(...(await Promise.all(load)).flat());
    output += service.output;
  }
  const last = start();
  await last.says(/^listens at/m);
  for (const topic of ['mailed', 'shipped'])
    await until(`all orders are ${topic}`, async () => (await read(topic)).length >= accepted.length);
  await last.stop();

  expect(await read('orders')).toEqual(accepted.sort());
  expect(await read('billed')).toEqual(accepted);
  expect(await read('shipped')).toEqual(accepted);
  expect(await read('mailed')).toEqual(accepted.map((id) => `${id} in attempt 1`).sort());
  expect([await read('dlq.orders'), await read('dlq.mails')]).toEqual([[], []]);
  const [records = 0, bodies = 0, jobs = 0] = met();
  process.stdout.write(
    `${round} SIGTERMs, ${accepted.length} orders; a close met ${records} records, ${bodies} bodies of a loop and ${jobs} jobs\n`,
  );
  expect(Math.min(records, bodies, jobs), 'handlers that a close has met').toBeGreaterThan(0);
}

/** Orders until the service takes no more. Returns the ids that it has accepted. */
async function order(url: string, prefix: string): Promise<string[]> {
  const ids: string[] = [];
  while (ids.length < ORDERS_PER_CALLER_MAX) {
    const id = `${prefix}-${ids.length}`;
    // Fastify's close would wait for a connection that is kept alive. Once it has begun, connections are refused.
    const request = { method: 'POST', headers: { connection: 'close' } };
    const response = await fetch(`${url}/orders/${id}`, request).catch(() => undefined);
    if (response === undefined || response.status === 503) break;
    expect(response.status, await response.text()).toBe(200);
    ids.push(id);
    await sleep(PAUSE_MS);
  }
  return ids;
}
