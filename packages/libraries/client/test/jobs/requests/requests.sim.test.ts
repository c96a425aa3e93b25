import { type Ports, PureAbortController, present } from '@moldau/base';
import { JOB_EXPIRES, JOB_REPLY, JOB_RESENT } from '@moldau/records';
import { bootstrapBrokers, bootstrapKafka, clientMachine, GroupWorld, sleep } from '@moldau/sim';
import { beforeAll, expect, expectTypeOf, test } from 'vitest';
import { z } from 'zod';
import {
  Client,
  defineQueue,
  defineTopic,
  type JobOptions,
  json,
  type QueueRules,
  string,
} from '../../../src/index.ts';
import { codeOf, take } from '../../support/outcomes.ts';

// With this seed the clocks of the brokers are right.
const world = new GroupWorld(54);
const MINUTE_MS = 60_000;

beforeAll(() => world.open(1));

const queueOf = (name: string, rules: QueueRules = {}) =>
  defineQueue(name, { value: string(), result: z.string(), ...rules });

/** Returns a client on a machine whose clock is ahead by this time. */
function connect(ports: Ports, aheadMs = 0): Client {
  const clock = { nowMs: () => ports.clock.nowMs(), wallMs: () => ports.clock.wallMs() + aheadMs };
  return new Client({ ...ports, clock }, { bootstrap: bootstrapBrokers() });
}

async function until(ports: Ports, isTrue: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await isTrue())) await sleep(ports, 10);
}

test('request: each caller gets its own typed results from its first request on, and other queues get no job', () =>
  world.asAdmin(async (client, ports) => {
    const topic = defineTopic('quotes', { value: z.number(), partitions: 3 });
    const quotes = defineQueue('quotes', { topic, result: z.string().transform(Number) });
    const others: number[] = [];
    await client.ensureQueue(quotes);
    await client.worker(defineQueue('audit', { topic }), {}, (job) => others.push(job.value)).ready;
    client.worker(quotes, { concurrency: 5 }, async ({ value }) => `${2 * value}`);
    const numbers = Array.from({ length: 12 }, (_, index) => index);
    const callers = [connect(ports), connect(ports), connect(ports)];
    const answers = await Promise.all(
      numbers.map((n) =>
        present(callers[n % 3], 'a caller')
          .queue(quotes)
          .request(n),
      ),
    );
    expectTypeOf(answers).toEqualTypeOf<number[]>();
    expect(answers).toEqual(numbers.map((n) => 2 * n));
    // The reader of an idle caller has closed, and the next request opens another.
    await sleep(ports, 1_500);
    expect(await present(callers[0], 'a caller').queue(quotes).request(21)).toBe(42);
    expect(others).toEqual([]);
  }));

test('request: retries are invisible, and the last error comes as soon as no retry fits into the timeout', () =>
  world.asAdmin(async (client, ports) => {
    const declared = queueOf('flaky');
    const attempts: string[] = [];
    client.worker(declared, {}, ({ value, attempt }) => {
      attempts.push(`${value} ${attempt}`);
      if (value === 'never' || attempt === 1) throw new Error(`no price in attempt ${attempt}`);
      return 'price';
    });
    const queue = client.queue(declared);
    expect(await queue.request('second')).toBe('price');
    await expect(queue.request('never', { timeout: '2s' })).rejects.toMatchObject({
      code: 'JOB_FAILED',
      message: 'Error: no price in attempt 2',
    });
    const [letter] = await take(client.consumer({ assignments: [{ topic: 'dlq.flaky', from: 'earliest' }] }), 1);
    await sleep(ports, 1_000);
    const { value, headers } = present(letter, 'a dead letter');
    await client.producer().send('flaky', { value, headers: [...headers, { name: JOB_RESENT, value }] });
    await until(ports, async () => (await queue.counts()).expired === 1);
    expect(attempts).toEqual(['second 1', 'second 2', 'never 1', 'never 2']);
  }));

test.each([
  ['a wrong type', 7, 'BAD_RECORD'],
  ['null', null, 'BAD_RECORD'],
  ['nothing', undefined, 'BAD_RECORD'],
  ['too much', 'x'.repeat(1_100_000), 'MESSAGE_TOO_LARGE'],
])('request: a handler that returns %s runs once, and its caller gets the error', (name, result, code) =>
  world.asAdmin(async (client, ports) => {
    const declared = queueOf(name.replaceAll(' ', '-'));
    let runs = 0;
    client.worker(declared, {}, () => {
      runs++;
      return result as string;
    });
    const queue = client.queue(declared);
    const message = expect.stringContaining('the job has run, but its result cannot be sent');
    await expect(queue.request('job')).rejects.toMatchObject({ code, message });
    await until(ports, async () => (await queue.job('@0:0')).state === 'done');
    expect(runs).toBe(1);
  }),
);

test('request: a result may be undefined if its schema allows that', () =>
  world.asAdmin(async (client) => {
    const declared = defineQueue('optional', { value: string(), result: z.string().nullish() });
    const results: Record<string, string | null | undefined> = { none: undefined, null: null, empty: '' };
    client.worker(declared, {}, ({ value }) => results[value]);
    for (const [name, result] of Object.entries(results))
      expect(await client.queue(declared).request(name)).toBe(result);
  }));

test('request: jobs that have expired while they waited do not use up the rate limit', () =>
  world.asAdmin(async (client, ports) => {
    const declared = queueOf('limited', { rateLimit: { jobs: 5, per: '1s' } });
    let runs = 0;
    await client.worker(declared, {}, () => `${++runs}`).ready;
    const gone = connect(ports);
    const burst = Array.from({ length: 300 }, () => codeOf(gone.queue(declared).request('job', { timeout: '2s' })));
    await sleep(ports, 1_000);
    await gone.close();
    await Promise.all(burst);
    const queue = client.queue(declared);
    await queue.request('fresh', { timeout: '4s' });
    await until(ports, async () => (await queue.counts()).running === 0);
    expect(await queue.counts()).toMatchObject({ waiting: 0, expired: 301 - runs, failed: 0 });
  }));

test('request: without a worker the job expires unrun, and holds back no job of its key', () =>
  world.asAdmin(async (client) => {
    const declared = queueOf('unserved', { orderBy: 'key' });
    await client.ensureQueue(declared);
    const queue = client.queue(declared);
    await expect(queue.request('late', { key: 'k', timeout: '2s' })).rejects.toMatchObject({
      code: 'TIMED_OUT',
      message: expect.stringContaining('no worker has started its job'),
    });
    expect(await queue.job('@0:0')).toMatchObject({ state: 'expired' });
    const ran: string[] = [];
    client.worker(declared, {}, ({ value }) => `${ran.push(value)}`);
    await queue.request('next', { key: 'k' });
    expect(ran).toEqual(['next']);
    expect(await queue.counts()).toMatchObject({ expired: 1, failed: 0 });
  }));

test.each([1, -1])('request: clocks that are wrong by %d times 5 minutes change no expiry', (sign) =>
  world.asAdmin(async (client, ports) => {
    const declared = queueOf(`skewed${sign}`, { orderBy: 'key' });
    await client.ensureQueue(declared);
    const caller = connect(ports, sign * 5 * MINUTE_MS);
    // This caller is gone at its timeout, so only the worker can expire the job.
    const abandoned = codeOf(caller.queue(declared).request('stale', { key: 'k', timeout: '1s' }));
    await until(ports, async () => (await client.queue(declared).counts()).waiting === 1);
    await caller.close();
    expect(await abandoned).toBe('CLOSED');
    await sleep(ports, 1_000);
    const ran: string[] = [];
    connect(ports, -sign * 5 * MINUTE_MS).worker(declared, {}, ({ value }) => `${ran.push(value)}`);
    const queue = connect(ports, sign * 5 * MINUTE_MS).queue(declared);
    await queue.request('fresh', { key: 'k', timeout: '2s' });
    expect(ran).toEqual(['fresh']);
    expect(await queue.job('@0:0')).toMatchObject({ state: 'expired' });
  }),
);

test('request: the timeout aborts a running handler, and its caller learns that the job may have run', () =>
  world.asAdmin(async (client, ports) => {
    const declared = queueOf('slow');
    const reasons: string[] = [];
    await client.worker(declared, {}, async ({ signal }) => {
      await until(ports, () => signal.aborted);
      reasons.push(signal.reason.code);
      return 'half done';
    }).ready;
    const queue = client.queue(declared);
    expect(await codeOf(queue.request('job', { timeout: '1s' }))).toBe('OUTCOME_UNKNOWN');
    await until(ports, async () => (await queue.job('@0:0')).state === 'expired');
    expect(reasons).toEqual(['TIMED_OUT']);
    expect(await queue.counts()).toMatchObject({ expired: 1, failed: 0 });
  }));

test('request: a worker that is killed at any moment after its handler leaves a reply', async () => {
  const declared = queueOf('killed');
  let runs = 0;
  const machine = clientMachine(world.world, 'killed', (client) => void client.worker(declared, {}, () => `${++runs}`));
  const outcomes = new Set<string>();
  machine.start();
  for (const afterMs of [0, 1, 2, 4, 6, 8, 12, 50]) {
    const first = runs + 1;
    const answer = await world.asAdmin(async (client, ports) => {
      const asked = client.queue(declared).request('job');
      while (runs < first) await sleep(ports, 0.2);
      await sleep(ports, afterMs);
      machine.kill();
      machine.start();
      const result = await asked;
      await until(ports, async () => {
        const { waiting, running } = await client.queue(declared).counts();
        return waiting + running === 0;
      });
      return result;
    });
    outcomes.add(`result ${Number(answer) - first + 1} of ${runs - first + 1}`);
  }
  machine.kill();
  // The kill came before the reply, between the reply and the acknowledgement, and after both.
  expect(outcomes).toEqual(new Set(['result 2 of 2', 'result 1 of 2', 'result 1 of 1']));
});

test('request: a handler can await one while its client closes, and a signal ends the wait', () =>
  world.asAdmin(async (client, ports) => {
    const [outer, inner] = [queueOf('outer'), queueOf('inner')];
    const aborter = new PureAbortController<string>();
    const aborted = codeOf(client.queue(inner).request('first', { signal: aborter }));
    aborter.abort('enough');
    expect(await aborted).toBe('ABORTED');
    const closing = connect(ports);
    closing.worker(outer, {}, ({ value }) => closing.queue(inner).request(value));
    const answer = client.queue(outer).request('job');
    await until(ports, async () => (await client.queue(inner).counts()).waiting === 1);
    const closed = closing.close();
    client.worker(inner, {}, ({ value }) => `${value} done`);
    expect(await answer).toBe('job done');
    await closed;
  }));

test('request: headers that name no place for a reply, and jobs of send, get none', () =>
  world.asAdmin(async (client, ports) => {
    const declared = queueOf('forged');
    const ran: string[] = [];
    await client.worker(declared, {}, ({ value }) => `${ran.push(value)}`).ready;
    for (const address of ['999 key', 'quotes 0 key']) {
      const headers = { [JOB_EXPIRES]: '9'.repeat(15), [JOB_REPLY]: address };
      await client.producer().send(declared.topic, { value: address, headers });
    }
    await client.queue(declared).send('plain');
    await until(ports, () => ran.length === 3);
    expect(await client.queue(declared).request('real', { timeout: 500 })).toBe('4');
    const replies = client.consumer({ assignments: [{ topic: 'forged.replies', from: 'earliest' }], until: 'end' });
    expect(await Array.fromAsync(replies)).toHaveLength(1);
  }));

test('request: a worker on the topic with kafka:// lets jobs expire', () =>
  world.asAdmin(async (client, ports) => {
    const declared = queueOf('foreign');
    await client.ensureQueue(declared);
    await client.producer().send(declared.topic, { value: 'stale', headers: { [JOB_EXPIRES]: '1' } });
    await client.queue(declared).send('plain');
    const ran: unknown[] = [];
    const kafka = new Client(ports, { bootstrap: bootstrapKafka().map((address) => `kafka://${address}`) });
    kafka.worker(declared.topic, { group: 'foreign' }, ({ value }) => ran.push(value));
    await until(ports, () => ran.length > 0);
    expect(ran).toEqual(['plain']);
  }));

test('request: ids, delays, a queue without a result and a foreign topic for the replies are refused', () =>
  world.asAdmin(async (client) => {
    const queue = client.queue(queueOf('refusing'));
    const request = (options: JobOptions): Promise<string> => queue.request('job', options);
    await expect(request({ id: 'a' })).rejects.toThrow('put an idempotency key into its value');
    await expect(request({ delay: '1s' })).rejects.toThrow('use queue.send');
    await expect(queue.request('job', { timeout: '2d' })).rejects.toThrow('timeout is "2d"');
    await client.admin().createTopics([{ name: 'refusing.replies', partitions: 1 }]);
    await expect(queue.request('job')).rejects.toThrow('needs 8 partitions for the replies');
    const plain = client.queue(defineQueue('plain', { value: json<number>() }));
    await expect(plain.request(1)).rejects.toThrow('give defineQueue a schema or a codec as result');
  }));

test('request: thousands that time out at once unrun all end with TIMED_OUT, and promptly', () =>
  world.asAdmin(async (client, ports) => {
    const declared = queueOf('crowd');
    await client.ensureQueue(declared);
    const queue = client.queue(declared);
    const startMs = ports.clock.nowMs();
    const codes = await Promise.all(
      Array.from({ length: 2_100 }, () => codeOf(queue.request('job', { timeout: '2s' }))),
    );
    expect(new Set(codes)).toEqual(new Set(['TIMED_OUT']));
    expect(ports.clock.nowMs() - startMs).toBeLessThan(2_500);
    expect(await queue.counts()).toMatchObject({ waiting: 0, expired: 2_100 });
  }));

test('request: it ends with TIMED_OUT also if the leader has expired its job before the caller asks', () =>
  world.asAdmin(async (client, ports) => {
    const declared = queueOf('overtaken');
    await client.ensureQueue(declared);
    const late = { after: (ms: number, run: () => void) => ports.timers.after(ms + 2_000, run) };
    const jobTime = { clock: ports.clock, timers: { ...ports.timers, ...late } };
    await using caller = new Client({ ...ports, jobTime }, { bootstrap: bootstrapBrokers() });
    const outcome = codeOf(caller.queue(declared).request('job', { timeout: '1s' }));
    await sleep(ports, 1_100);
    client.worker(declared, {}, () => 'ran');
    await sleep(ports, 1_500);
    expect(await client.queue(declared).counts()).toMatchObject({ expired: 1 });
    expect(await outcome).toBe('TIMED_OUT');
  }));
