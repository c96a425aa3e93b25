// What the helper decides before it writes. The tests with PostgreSQL are in test-e2e/connectors.
import { pinoLogger } from '@moldau/host';
import { startCluster } from '@moldau/testing';
import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { createClient, defineQueue, defineTopic } from '../../../src/index.ts';
import { describeOnCluster } from '../../support/test-cluster.ts';

const notes = defineTopic('notes', { value: z.string().min(1) });
const recorder = () => vi.fn((_strings: TemplateStringsArray, ..._values: unknown[]) => Promise.resolve());

describeOnCluster('outbox', (cluster) => {
  test('an event that could not be published is refused before any SQL runs', async () => {
    const [client, sql] = [cluster.client(), recorder()];
    const outbox = client.outbox();
    await expect(outbox.send(sql, notes, { value: 'a' })).rejects.toThrow('topic notes does not exist');
    await client.ensureTopic({ ...notes, partitions: 1, configs: { 'max.message.bytes': '2000' } });
    await expect(outbox.send(sql, notes, { value: 'a'.repeat(2000) })).rejects.toThrow('max.message.bytes is 2000');
    await expect(outbox.send(sql, notes, { value: '' })).rejects.toMatchObject({ code: 'BAD_RECORD' });
    await expect(outbox.send(sql, notes, { value: 'a', partition: 1 })).rejects.toThrow('partitions 0 to 0');
    await expect(outbox.send(sql, notes, { value: 'a', headers: { '__job.id': '1' } })).rejects.toThrow('sendJob');
    await expect(outbox.send(vi.fn<() => never>(), notes, { value: 'a' })).rejects.toThrow('runs the SQL');
    const profiles = defineTopic('profiles', { value: z.string() });
    await client.ensureTopic({ ...profiles, configs: { 'cleanup.policy': 'compact' } });
    await expect(outbox.send(sql, profiles, { value: 'a' })).rejects.toThrow('each event needs a key');
    const accounts = defineTopic('accounts', { value: z.string(), keyIndex: 'history' });
    await client.ensureTopic(accounts);
    await expect(outbox.send(sql, accounts, { value: 'a' })).rejects.toThrow('each event needs a key');
    await expect(outbox.send(sql, accounts, { key: 'k', value: 'a', partition: 0 })).rejects.toThrow('has key.index');
    expect(sql).not.toHaveBeenCalled();
    expect(() => client.outbox({ table: 'a; DROP TABLE b' })).toThrow('SCHEMA.TABLE');
  });
});

test('outbox: while the cluster is away it takes events and jobs that fit their declarations', async () => {
  const cluster = await startCluster();
  await using client = createClient({ bootstrap: cluster.bootstrap, logger: pinoLogger({ level: 'silent' }) });
  await cluster.close();
  const [outbox, event, job] = [client.outbox(), recorder(), recorder()];
  await Promise.all([
    outbox.send(event, notes, { value: 'a' }),
    outbox.sendJob(job, defineQueue('mails', { value: z.string() }), 'a', { id: '1' }),
  ]);
  expect([event, job].map(({ mock }) => mock.lastCall?.slice(1, 3))).toEqual([
    ['notes', null],
    ['mails', '0'],
  ]);
  await expect(outbox.send(event, notes, { value: 'a'.repeat(2 ** 20) })).rejects.toThrow('too large');
});

test('outbox: without a cluster, a declared size limit with a unit applies', async () => {
  await using client = createClient({ bootstrap: ['127.0.0.1:1'], logger: pinoLogger({ level: 'silent' }) });
  const small = defineTopic('small', { value: z.string(), configs: { 'max.message.bytes': '2kB' } });
  await expect(client.outbox().send(recorder(), small, { value: 'a'.repeat(2000) })).rejects.toThrow('is 2000');
});

test('outbox: a job is placed by the order that another version has declared', async () => {
  const definition = { value: z.string(), partitions: 4 };
  await using cluster = await startCluster({ queues: [defineQueue('ordered', { ...definition, orderBy: 'key' })] });
  const [outbox, sql] = [cluster.client().outbox(), recorder()];
  await outbox.sendJob(sql, defineQueue('ordered', definition), 'a', { id: '1', key: 'k' });
  // Without a partition, the connector places the job by its key.
  expect(sql.mock.lastCall?.slice(1, 3)).toEqual(['ordered', null]);
});
