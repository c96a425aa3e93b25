import { utf8Decode } from '@moldau/base';
import { type Client, createClient, json, string } from '@moldau/client';
import { JOB_ID, withDeadLetterFacts } from '@moldau/records';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { jsonOf, runCommand } from './run-command.ts';

let cluster: Cluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ topics: ['mails', 'elsewhere', { name: 'odd', partitions: 1 }] });
  client = cluster.client();
});
afterAll(() => cluster.close());

const moldau = (...argv: string[]) =>
  runCommand(['-b', cluster.bootstrap.join(), 'dead-letter', ...argv], {}, createClient);
const items = async (...argv: string[]) => jsonOf((await moldau(...argv, '-o', 'json')).out).items;

test('dead-letter: failed jobs are listed, previewed, and sent back once, by filter', async () => {
  const value = json<{ to: string }>();
  const done: string[] = [];
  let isDown = true;
  client.worker('mails', { group: 'mailers', retries: 0, deadLetterTopic: 'dlq.mails', value }, (job) => {
    const to = job.value?.to ?? '';
    if (isDown) throw new Error(to === 'nobody' ? 'smtp 550 \u001b[2J' : 'smtp 421 try later');
    done.push(
      [to, ...job.headers.map((header) => `${header.name}=${header.value && utf8Decode(header.value)}`)].join(' '),
    );
  });
  const producer = client.producer({ value });
  const send = (to: string) => producer.send('mails', { value: { to }, headers: { trace: to } }, { delay: 1 });
  await Promise.all(['ann', 'bob', 'nobody'].map(send));
  await expect.poll(() => items('list', 'dlq.mails'), { timeout: 10_000 }).toHaveLength(3);
  isDown = false;
  expect((await moldau('list', 'dlq.mails', '--search', 'SMTP 550')).out).toMatch(
    /mails\/\d@\d +mailers +1 +Error: smtp 550 \\u001b\[2J\n$/,
  );
  expect(await items('resend', 'dlq.mails', '--dry-run')).toMatchObject([
    { topic: 'mails', group: 'mailers', letters: 2, error: 'Error: smtp 421 try later' },
    { letters: 1 },
  ]);
  expect(await moldau('resend', 'dlq.mails')).toMatchObject({
    code: 2,
    err: expect.stringContaining('every group gets them'),
  });
  expect(await items('resend', 'dlq.mails', '-y', '-g', 'others')).toEqual([]);
  expect(await items('resend', 'dlq.mails', '-y', '--filter', 'value.to == "ann"')).toMatchObject([{ letters: 1 }]);
  expect(await items('resend', 'dlq.mails', '-y', '--search', '421')).toMatchObject([{ letters: 1 }]);
  await expect.poll(() => done).toEqual(['ann trace=ann', 'bob trace=bob']);
  const left = await moldau('list', 'dlq.mails', '--no-headers');
  expect([left.out.trim().split('\n').length, left.err]).toEqual([
    1,
    expect.stringContaining('2 records: sent back before'),
  ]);
  expect(await moldau('resend', 'dlq.mails', '-y', '--all', '--to', 'elsewhere')).toMatchObject({
    code: 0,
    err: 'sent 3 letters back\n',
  });
  const consumer = client.consumer({ assignments: [{ topic: 'elsewhere', from: 'earliest' }], until: 'end' });
  let count = 0;
  await consumer.run(() => count++);
  expect([count, done.length]).toEqual([3, 2]);
});

test('dead-letter: a job with an id is sent back within the window of ids', async () => {
  await cluster.createTopic('unique', { partitions: 1, configs: { 'queue.groups': 'unique' } });
  const ran: bigint[] = [];
  client.worker('unique', { group: 'unique', retries: 0, deadLetterTopic: 'dlq.unique' }, ({ offset }) => {
    if (ran.push(offset) === 1) throw new Error('down');
  });
  await client.producer({ value: string() }).send('unique', { value: 'job', headers: { [JOB_ID]: 'a' } });
  await expect.poll(() => items('list', 'dlq.unique'), { timeout: 10_000 }).toHaveLength(1);
  expect((await moldau('resend', 'dlq.unique', '-y')).code).toBe(0);
  await expect.poll(() => ran, { timeout: 10_000 }).toEqual([0n, 1n]);
});

test('dead-letter: what cannot be sent back or judged is reported', async () => {
  const producer = client.producer({ value: string() });
  await producer.send('odd', { value: 'no letter' });
  await producer.send('odd', { value: null, headers: withDeadLetterFacts([], { topic: 'mails' }) });
  await producer.send('odd', { value: 'job', headers: withDeadLetterFacts([], { topic: 'elsewhere' }) });
  const { code, err } = await moldau('resend', 'odd', '-y');
  expect(code).toBe(1);
  expect(err).toMatch(/1 record: no dead letter.*1 letter without the record.*sent 1 letter back/s);
  expect(await items('list', 'odd')).toMatchObject([{ offset: 1 }]);
  expect((await moldau('list', 'odd', '--filter', 'value.to == "a"')).err).toContain('the filter cannot judge');
  expect((await moldau('list', 'odd', '--filter', 'value.to ==')).code).toBe(2);
});
