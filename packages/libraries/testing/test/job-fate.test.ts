import { defineQueue, defineTopic, string } from '@moldau/client';
import { afterAll, expect, test } from 'vitest';
import { startCluster } from '../src/index.ts';

const cluster = await startCluster({ brokers: 2, settings: { 'share.coordinator.state.topic.num.partitions': 2 } });
afterAll(() => cluster.close());
const client = cluster.client();
const value = string();
const WAIT = { timeout: 20_000, interval: 20 };

test.each(['given', 'default'])('fate: a %s id tells each state, with and without a worker', async (form) => {
  const declared = defineQueue(form, { value, retries: 0, partitions: 2 });
  const queue = client.queue(declared);
  const sent = await Promise.all(
    ['good', 'bad', 'slow', 'late', 'unwanted'].map((text) =>
      queue.send(text, { ...(form === 'given' && { id: text }), ...(text === 'late' && { delay: '300d' }) }),
    ),
  );
  const [good = '', bad = '', slow, , unwanted = ''] = sent.map(({ id }) => id);
  const states = async () =>
    (await Promise.all(sent.map(({ id }) => queue.job(id)))).map(({ state }) => state).join(' ');
  expect(await states()).toBe('waiting waiting waiting delayed waiting');
  await queue.cancel(unwanted);
  const [end, seen] = [Promise.withResolvers<void>(), new Set<string>()];
  const worker = client.worker(declared, { concurrency: 5 }, async (job) => {
    seen.add(job.id);
    if (job.value === 'bad') throw new Error('no such card');
    if (job.value === 'slow') await end.promise;
  });
  await expect.poll(states, WAIT).toBe('done failed running delayed cancelled');
  expect(seen).toEqual(new Set([good, bad, slow]));
  end.resolve();
  await worker.close();
  expect(await states()).toBe('done failed done delayed cancelled');
  await expect.poll(() => queue.job(bad), WAIT).toMatchObject({ error: 'Error: no such card', attempts: 1 });
  const position = `@${sent[0]?.partition}:${sent[0]?.offset}`;
  expect(await queue.job(position)).toMatchObject({ state: 'done' });
  for (const id of ['never', '@0:99', '@7:0', `${position}:${'0'.repeat(16)}`])
    expect(await queue.job(id)).toEqual({ id, state: 'unknown' });
  await expect(queue.job('@first')).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
});

test('identity: a plain record and a tick have another id in each queue, which names no job of the other', async () => {
  const topic = defineTopic('orders', { value, partitions: 1 });
  const [one, other] = [defineQueue('charges', { topic }), defineQueue('receipts', { topic })];
  for (const each of [one, other]) await client.ensureQueue(each);
  for (const headers of [{}, { '__job.schedule': 'nightly', '__job.tick': '1000' }])
    await client.producer().send(topic, { value: 'tea', headers });
  const { jobs } = await client.queue(one).jobs();
  expect(jobs).toHaveLength(2);
  for (const { id } of jobs) {
    expect(await client.queue(other).cancel(id)).toMatchObject({ outcome: 'unknown' });
    expect(await client.queue(one).cancel(id)).toMatchObject({ outcome: 'changed' });
  }
  const listed = (await client.queue(other).jobs()).jobs.map(({ id }) => id);
  const ran: string[] = [];
  await using _worker = client.worker(other, {}, ({ id }) => void ran.push(id));
  await expect.poll(() => ran, WAIT).toEqual(listed);
});

test('identity: a reminder is moved by cancelling it and sending its id again', async () => {
  const queue = client.queue(defineQueue('reminders', { value }));
  await queue.send('Monday', { id: 'booking', delay: '1d' });
  await queue.cancel('booking');
  expect(await queue.send('Tuesday', { id: 'booking', delay: '2d' })).toMatchObject({ duplicate: false });
  expect(await queue.send('Friday', { id: 'booking' })).toMatchObject({ duplicate: true });
  expect((await queue.jobs()).jobs).toMatchObject([{ value: 'Tuesday' }]);
  expect(await queue.job('booking')).toMatchObject({ state: 'delayed', offset: 1n });
});

test('identity: failing frees the id, and a resent job holds it and is never dropped', async () => {
  const declared = defineQueue('payouts', { value, retries: 0 });
  const queue = client.queue(declared);
  const ran: string[] = [];
  await using _worker = client.worker(declared, {}, (job) => {
    ran.push(`${job.id} ${job.value}`);
    if (job.value === 'bad') throw new Error('no such account');
  });
  const ends = (id: string, state: string) => expect.poll(() => queue.job(id), WAIT).toMatchObject({ state });
  const isDuplicate = async (id: string, text: string) => (await queue.send(text, { id })).duplicate;
  const resend = (id: string, text: string, delay = 0) =>
    client.producer().send(declared.topic, { value: text, headers: { '__job.id': id, '__job.resent': '' } }, { delay });
  for (const id of ['a', 'b']) {
    await queue.send('bad', { id });
    await ends(id, 'failed');
  }
  expect([await isDuplicate('a', 'again'), await isDuplicate('a', 'dropped')]).toEqual([false, true]);
  await resend('a', 'resent');
  await resend('b', 'waits', 3_600_000);
  expect(await isDuplicate('b', 'dropped')).toBe(true);
  await queue.cancel('b');
  await resend('b', 'bad');
  await ends('b', 'failed');
  expect(await isDuplicate('b', 'again')).toBe(false);
  await expect.poll(() => ran, WAIT).toEqual(['a bad', 'b bad', 'a again', 'a resent', 'b bad', 'b again']);
});

test('headers: a handler gets only those of the user, and others that are passed on have no effect', async () => {
  const declared = defineQueue('packing', { topic: defineTopic('parcels', { value, partitions: 1 }) });
  const queue = client.queue(declared);
  const headers = { tenant: 'ann', 'deliver-after': '14d', '__job.resent': '', '__dlq.errors.topic': 'old' };
  for (const duplicate of [false, true])
    expect(await queue.send('a', { id: 'a', headers })).toMatchObject({ duplicate });
  await queue.send('b', { headers, delay: 1 });
  const names: string[] = [];
  await using _worker = client.worker(
    declared,
    {},
    (job) => void names.push(job.headers.map(({ name }) => name).join()),
  );
  await expect.poll(() => names, WAIT).toEqual(['tenant', 'tenant']);
});

test('fate: it is known for its window, also if the job has waited beyond the retention', async () => {
  const declared = defineQueue('trials', { value });
  const queue = client.queue(declared);
  await queue.send('the trial ends', { id: 'trial', delay: '30d' });
  const stateAfter = async (...hours: number[]) => {
    for (const each of hours) await cluster.clock.advance(each * 3_600_000);
    return (await queue.job('trial')).state;
  };
  expect(await stateAfter(29 * 24)).toBe('delayed');
  await queue.cancel('trial');
  expect(await stateAfter(1, 1, 20, 1)).toBe('cancelled');
  await expect.poll(() => stateAfter(24), WAIT).toBe('unknown');
});

test('retention: the job of a worker on a topic outlasts it', async () => {
  await cluster.createTopic('invoices', { partitions: 1 });
  const ran: (string | null)[] = [];
  const work = () => client.worker('invoices', { group: 'billing', value }, (job) => void ran.push(job.value));
  const send = (text: string, delay: number) =>
    client.producer({ value }).send('invoices', { value: text, timestamp: cluster.clock.now() }, { delay });
  const first = work();
  await first.ready;
  await first.close();
  await send('in 14 days', 14 * 86_400_000);
  for (let day = 0; day < 15; day++) await cluster.clock.advance(86_400_000);
  await send('today', 0);
  await using _worker = work();
  await expect.poll(() => ran.toSorted(), WAIT).toEqual(['in 14 days', 'today']);
});

test('fate: a job that was aborted or deleted is not done', async () => {
  const declared = defineQueue('skipped', { value });
  const queue = client.queue(declared);
  const deleted = await queue.send('a');
  await queue.cancel((await queue.send('b')).id);
  const aborted = client.producer({ transactionalId: 'skipped' }).transaction(async (transaction) => {
    await transaction.send(declared.topic, { value: 'd' });
    throw new Error('undone');
  });
  await expect(aborted).rejects.toThrow('undone');
  await client.admin().deleteRecords([{ topic: 'skipped', partition: 0, before: 1n }]);
  for (const id of [deleted.id, '@0:2']) expect(await queue.job(id)).toMatchObject({ state: 'unknown' });
});

test('headers: a worker on a topic gets only those of the user too', async () => {
  await cluster.createTopic('plain', { partitions: 1 });
  await client.producer({ value }).send('plain', { value: 'a', headers: { tenant: 'ann' } }, { at: 1_577_836_800_000 });
  const names: string[] = [];
  await using _worker = client.worker('plain', { group: 'plain' }, ({ headers }) => {
    names.push(headers.map(({ name }) => name).join());
  });
  await expect.poll(() => names, WAIT).toEqual(['tenant']);
});
