/** Kafka's clients at a declared queue. */
import { setTimeout as delay } from 'node:timers/promises';
import { defineQueue, string } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../support/until.ts';
import { ClientProcess } from './client-process.ts';
import { whyMissing } from './clients.ts';
import { javaIn } from './install.ts';
import { clientOf, cluster, installed, text, topicOf } from './suite.ts';

const value = string();
const KEYS = ['a', 'b', 'c', 'd', 'e', 'f'];
const RATE = { jobs: 10, per: 1000 };
const DRAINED = { waiting: 0, running: 0, failed: 0 };
const PATIENCE = { timeout: 60_000 };

export function queueCases(): void {
  test("declared queue: Java's share consumer keeps to the order, the pause and the rate limit", async (context) => {
    if (installed.java.missing !== undefined) return context.skip(installed.java.missing);
    const { client, kafka } = cluster();
    const queue = client.queue(defineQueue('ordered', { value, partitions: 2, orderBy: 'key', rateLimit: RATE }));
    await queue.send('0', { key: 'first' });
    const said: string[][] = [];
    const command = javaIn(installed.java.folder, 'JavaQueue');
    const member = new ClientProcess(command, [kafka, 'ordered'], (line) => said.push(line.split(' ')));
    onTestFinished(() => member.kill());
    await until('the member reads', () => said.splice(0).length > 0);

    await queue.pause();
    const values = [0, 1, 2, 3, 4, 5, 6, 7];
    await Promise.all(values.flatMap((each) => KEYS.map((key) => queue.send(String(each), { key }))));
    await delay(2 * RATE.per);
    expect(said).toEqual([]);
    const resumedMs = Date.now();
    await queue.resume();
    const expected = values.flatMap((each) => (each % 4 === 1 ? [`${each} 1`, `${each} 2`] : [`${each} 1`]));
    await expect.poll(() => said.length, PATIENCE).toBe(KEYS.length * expected.length);
    await expect.poll(() => queue.counts(), PATIENCE).toMatchObject(DRAINED);
    for (const key of KEYS)
      expect(said.filter(([of]) => of === key).map((each) => each.slice(1, 3).join(' '))).toEqual(expected);
    for (const [index, [, , , timeMs]] of said.entries())
      expect(Number(timeMs) - resumedMs).toBeGreaterThanOrEqual(Math.floor(index / RATE.jobs) * RATE.per);
  });

  for (const [name, refusal] of [
    ['Java', /PolicyViolation/],
    ['confluent-kafka', /POLICY_VIOLATION/],
  ] as const)
    test(`declared queue: a producer of ${name} is refused while it is full, and then goes on`, async (context) => {
      const missing = whyMissing(name, installed);
      if (missing !== undefined) return context.skip(missing);
      const topic = topicOf('full', name);
      const queue = cluster().client.queue(defineQueue(topic, { value, maxBytes: 1000 }));
      const large = 'x'.repeat(2000);
      await queue.counts();
      const errors: string[] = [];
      const stream = clientOf(name).stream(topic, { idempotent: true }, (error) => errors.push(error));
      stream.send(large);
      await expect.poll(() => queue.counts(), PATIENCE).toMatchObject({ waiting: 1 });
      // librdkafka reports an outcome only during a later call.
      let sent = 0;
      const isRefused = (): boolean => {
        stream.send(`job ${sent++}`);
        return errors.length > 0;
      };
      await until('the producer is refused', isRefused, { pollMs: 200 });
      expect(errors[0]).toMatch(refusal);
      await queue.cancel('@0:0');
      stream.send('later');
      const acknowledged = await stream.finish();
      expect(acknowledged).toContain('later');
      expect(acknowledged).not.toContain('job 0');
      expect(text(await clientOf(name).read([topic], acknowledged.length))).toEqual(acknowledged);
    });
}
