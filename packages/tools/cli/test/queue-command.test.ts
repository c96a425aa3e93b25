import { createClient, defineQueue, defineTopic, string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { jsonOf, runCommand } from './run-command.ts';

const cluster = await startCluster();
afterAll(() => cluster.close());
const client = cluster.client();
const value = string();
const PATIENT = { timeout: 10_000 };

const moldau = (line: string) =>
  runCommand(['-b', cluster.bootstrap.join(), 'queue', ...line.split(' ')], {}, createClient);
const answer = async (line: string) => {
  const { code, out } = await moldau(`${line} -y -o json`);
  return { code, ...jsonOf(out) };
};
const items = async (line: string) => (await answer(line)).items;
const refused = (...codes: string[]) => ({ code: 1, errors: codes.map((code) => ({ code })) });

test('queue: jobs are listed in pages, cancelled and run, on a topic of another name', async () => {
  const topic = defineTopic('orders', { value, partitions: 1 });
  const queue = client.queue(defineQueue('mails', { topic, orderBy: 'key', rateLimit: { jobs: 5, per: '90s' } }));
  for (const id of ['a', 'b', 'c\u001b[2J']) await queue.send('x\n\u001b[2J', { id, delay: '1h' });
  expect((await moldau('list')).out).toMatch(/mails +orders +no +key +5\/90s +0 +0 +3 /);
  const first = await moldau('jobs mails -n 2');
  const rest = await moldau(`jobs mails ${/--after [\d:]+/.exec(first.err)?.[0]} --no-headers`);
  expect(rest.out).toMatch(/^c\\u001b\[2J +delayed .*\\u001b\[2J\n$/);
  expect((await moldau('cancel mails a')).code).toBe(2);
  for (const flag of [' --dry-run', ''])
    expect(await answer(`cancel mails a nobody${flag}`)).toMatchObject({
      ...refused('JOB_NOT_FOUND'),
      items: [{ id: 'a', mayHaveStarted: false }],
    });
  expect(await answer('run mails a')).toMatchObject(refused('JOB_FINISHED'));
  expect(await moldau('run mails b')).toMatchObject({
    code: 0,
    err: expect.stringContaining('until queue mails has a worker'),
  });
  expect(await items('jobs mails --state waiting --all')).toMatchObject([{ id: 'b' }]);
  for (const verb of ['pause', 'resume']) {
    await moldau(`${verb} mails`);
    expect(await items('describe mails')).toMatchObject([{ topic: 'orders', isPaused: verb === 'pause' }]);
  }
});

test('queue: describe shows the stored declaration', async () => {
  await client.ensureQueue(defineQueue('ruled', { value, retries: 0, timeout: '90s', maxFailed: 7 }));
  expect((await moldau('describe ruled')).out).toMatch(/RETRIES +TIMEOUT +ID-WINDOW\n.* 0 +90s +-\n/);
  expect(await items('describe ruled')).toMatchObject([{ declaration: { deliveries: 1, maxFailed: 7 } }]);
});

test('queue: a running job is not cancelled, and one that was tried may have started', async () => {
  const busy = defineQueue('busy', { value, orderBy: 'key' });
  const [started, end] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  for (const id of ['first', 'second']) await client.queue(busy).send('x', { id, key: 'k' });
  await using _ = client.worker(busy, {}, () => {
    started.resolve();
    return end.promise;
  });
  await started.promise;
  for (const flag of [' --dry-run', '']) {
    expect.soft(await answer(`cancel busy first${flag}`)).toMatchObject(refused('JOB_RUNNING'));
    expect.soft(await answer(`run busy second${flag}`)).toMatchObject(refused('JOB_HELD'));
    expect.soft(await answer(`delete busy${flag}`)).toMatchObject(refused('NON_EMPTY_GROUP'));
  }
  await moldau('pause busy');
  end.reject(new Error('down'));
  await expect.poll(() => items('jobs busy --state running'), PATIENT).toEqual([]);
  expect((await moldau('cancel busy first -y')).out).toMatch(/first +cancelled +yes/);
});

test('queue: schedules are run and removed, and go with their queue', async () => {
  const { schedules } = client.queue(defineQueue('reports', { value }));
  for (const name of ['a', 'b']) await schedules.set(name, { every: '1d', value: name });
  const first = await moldau('schedule run reports a');
  const id = /--id (\S+)/.exec(first.err)?.[1];
  expect(await items(`schedule run reports a --id ${id}`)).toEqual([{ name: 'a', jobId: id }]);
  expect((await answer('schedule remove reports a')).code).toBe(0);
  for (const verb of ['run', 'remove'])
    expect(await answer(`schedule ${verb} reports a`)).toMatchObject(refused('RESOURCE_NOT_FOUND'));
  expect(await items('schedules reports')).toMatchObject([{ name: 'b', value: 'b' }]);
  expect(await moldau('delete reports -y')).toMatchObject({
    code: 0,
    err: expect.stringContaining('1 unfinished job will not run'),
  });
  expect((await client.admin().listTopics()).filter((name) => name.startsWith('reports'))).toEqual(['reports']);
  expect(await answer('describe reports')).toMatchObject(refused('GROUP_ID_NOT_FOUND'));
});

test('queue: a purge cancels the jobs, but only when it is confirmed', async () => {
  const queue = client.queue(defineQueue('flooded', { value }));
  for (const delay of [0, 3_600_000]) await queue.send('x', { delay });
  expect((await moldau('purge flooded')).code).toBe(2);
  expect(await items('purge flooded --dry-run')).toMatchObject([{ jobs: 2, isPurged: false }]);
  expect(await items('purge flooded')).toMatchObject([{ jobs: 2, isPurged: true }]);
  expect(await items('jobs flooded')).toEqual([]);
});

test('queue: a deletion leaves a topic that only has the name of the schedules', async () => {
  await cluster.createTopic('trains.schedules');
  await client.ensureQueue(defineQueue('trains', { value }));
  expect(await answer('delete trains')).toMatchObject({ code: 0, items: [{ scheduleTopic: null }] });
  expect(await client.admin().listTopics()).toContain('trains.schedules');
});

test('queue: a deletion is refused while a consumer group has the same id', async () => {
  await client.ensureQueue(defineQueue('twin', { value }));
  await client.admin().alterGroupOffsets('twin', [{ topic: 'twin', partition: 0, offset: 0n }]);
  expect(await answer('delete twin')).toMatchObject(refused('INVALID_REQUEST'));
  await client.admin().deleteGroup('twin');
  expect(await items('delete twin')).toMatchObject([{ isDeleted: true }]);
});

test.each(['jobs typo', 'cancel typo a', 'run typo a', 'pause typo', 'resume typo', 'delete typo', 'schedules typo'])(
  'queue: %s fails',
  async (line) => {
    expect(await answer(line)).toMatchObject(refused('GROUP_ID_NOT_FOUND'));
  },
);
