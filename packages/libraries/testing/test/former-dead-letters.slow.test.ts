import { createClient, defineQueue, string } from '@moldau/client';
import { expect, test } from 'vitest';
import { type Cluster, startCluster } from '../src/index.ts';

const WAIT = { timeout: 10_000, interval: 250 };
const queueOf = (name: string, deadLetterTopic: string) =>
  defineQueue(name, { value: string(), retries: 0, maxFailed: 2, deadLetterTopic });

async function fail(cluster: Cluster, declared: ReturnType<typeof queueOf>, id: string): Promise<void> {
  const client = cluster.client();
  await client.ensureQueue(declared);
  const end = async () =>
    (await client.admin().listOffsets([{ topic: declared.rules.deadLetterTopic, partition: 0, at: 'latest' }]))[0]
      ?.offset;
  const before = await end();
  await client.queue(declared).send('job', { id });
  await using _worker = client.worker(declared, {}, () => Promise.reject(new Error(`not ${id}`)));
  await expect.poll(end, WAIT).not.toBe(before);
}

function failedJobs(cluster: Cluster): () => Promise<string[]> {
  const admin = cluster.client().admin();
  return async () =>
    (await admin.describeProblems()).flatMap(({ kind, summary }) => (kind === 'jobs-failed' ? summary : [])).sort();
}

test('former dead-letter topic: while it is down it keeps its last count, and the present one is still counted', async () => {
  await using cluster = await startCluster({ brokers: 3 });
  for (const [name, broker] of Object.entries({ mails: 1, 'dlq.new': 1, 'dlq.old': 3 }))
    await cluster.createTopic(name, { assignments: [{ partition: 0, brokerIds: [broker] }] });
  await fail(cluster, queueOf('mails', 'dlq.old'), 'a');
  await expect.poll(failedJobs(cluster), WAIT).toEqual(['queue mails keeps 1 failed job']);
  await cluster.stop(3);
  const declared = queueOf('mails', 'dlq.new');
  await fail(cluster, declared, 'b');
  const queue = cluster.client().queue(declared);
  await expect(queue.job('b')).resolves.toMatchObject({ error: 'Error: not b' });
  await expect.poll(failedJobs(cluster), WAIT).toEqual(['queue mails keeps 2 failed jobs']);
  await expect(queue.send('third')).rejects.toMatchObject({ code: 'QUEUE_FULL' });
  await cluster.client().admin().deleteTopics(['dlq.old']);
  await expect.poll(failedJobs(cluster), WAIT).toEqual(['queue mails keeps 1 failed job']);
});

test('former dead-letter topic: the letters of its next queue count only there', async () => {
  await using cluster = await startCluster();
  await fail(cluster, queueOf('mails', 'dlq.old'), 'a');
  const moved = queueOf('mails', 'dlq.new');
  await cluster.client().ensureQueue(moved);
  await fail(cluster, queueOf('scans', 'dlq.old'), 'b');
  await expect
    .poll(failedJobs(cluster), WAIT)
    .toEqual(['queue mails keeps 1 failed job', 'queue scans keeps 1 failed job']);
  expect(await cluster.client().queue(moved).job('a')).toMatchObject({ error: 'Error: not a' });
});

test('former dead-letter topic: takes no retention, until it is created anew', async () => {
  await using cluster = await startCluster();
  const client = cluster.client();
  for (const topic of ['dlq.old', 'dlq.new']) await client.ensureQueue(queueOf('mails', topic));
  const shorten = () =>
    client.admin().alterConfigs([{ type: 'topic', name: 'dlq.old', setting: 'retention.ms', value: '60000' }]);
  await expect(shorten()).rejects.toMatchObject({ code: 'POLICY_VIOLATION' });
  await client.admin().deleteTopics(['dlq.old']);
  await cluster.createTopic('dlq.old');
  await shorten();
});

test('former dead-letter topics: at their limit, other rules can still change', async () => {
  await using cluster = await startCluster();
  const client = cluster.client();
  for (let number = 0; number <= 16; number++) await client.ensureQueue(queueOf('mails', `dlq.${number}`));
  await client.ensureQueue(defineQueue('mails', { value: string(), maxFailed: 5, deadLetterTopic: 'dlq.16' }));
  await expect(client.ensureQueue(queueOf('mails', 'dlq.17'))).rejects.toThrow('at most 16 former');
});

test('former dead-letter topic: a queue of 0.2 keeps the failed jobs from before its first declaration', async () => {
  await using cluster = await startCluster();
  const client = cluster.client();
  await cluster.createTopic('mails', { configs: { 'queue.groups': 'mails' } });
  await client.producer({ value: string() }).send('mails', { value: 'job' });
  {
    const options = { group: 'mails', from: 'earliest', retries: 0, deadLetterTopic: 'dlq.old' } as const;
    await using old = createClient({ bootstrap: cluster.kafka.map((address) => `kafka://${address}`) });
    await using _worker = old.worker('mails', options, () => Promise.reject(new Error('no')));
    const ends = () => client.admin().listOffsets([{ topic: 'dlq.old', partition: 0, at: 'latest' }]);
    await expect.poll(ends, WAIT).toMatchObject([{ offset: 1n }]);
  }
  await client.ensureQueue(queueOf('mails', 'dlq.new'));
  await expect.poll(failedJobs(cluster), WAIT).toEqual(['queue mails keeps 1 failed job']);
});
