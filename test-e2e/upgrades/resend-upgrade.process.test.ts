import process from 'node:process';
import { string } from '@moldau/client';
import { resentGroupOf } from '@moldau/gateway';
import { withDeadLetterFacts } from '@moldau/records';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { commandIn, installOld, LEVEL_18_COMMIT } from '../support/old-version.ts';
import { run } from '../support/user-program.ts';

/** The markers of a transaction are written after its commit has returned. */
const PATIENT = { timeout: 30_000 };

test('dead-letter: the previous release and this one send each letter back once, by the ranges of the other', async (context) => {
  const old = await installOld(LEVEL_18_COMMIT);
  if (old.missing !== undefined) return context.skip(`commit ${LEVEL_18_COMMIT} cannot be installed: ${old.missing}`);
  const cluster = await startCluster({ topics: ['jobs', 'letters'].map((name) => ({ name, partitions: 1 })) });
  onTestFinished(() => cluster.close());
  const client = cluster.client();
  const producer = client.producer({ value: string() });
  const fail = (value: string) =>
    producer.send('letters', { value, headers: withDeadLetterFacts([], { topic: 'jobs' }) });
  const jobs = async (): Promise<unknown[]> => {
    const assignments = [{ topic: 'jobs', from: 'earliest' as const }];
    await using consumer = client.consumer({ assignments, until: 'end', value: string() });
    const values: unknown[] = [];
    for await (const { value } of consumer) values.push(value);
    return values;
  };
  const resend = ['-b', cluster.bootstrap.join(), 'dead-letter', 'resend', 'letters', '--yes'];

  await fail('a');
  // The next letter gets another leader epoch.
  await cluster.stop(1);
  await cluster.start(1);
  await fail('b');
  expect(await moldau(resend)).toMatchObject({ code: 0 });
  const ranges = async () => (await client.admin().listGroupOffsets(resentGroupOf('letters')))[0]?.metadata ?? '';
  await expect.poll(ranges, PATIENT).toContain('"earlier":[{');

  await fail('c');
  await run(process.execPath, [commandIn(old.folder), ...resend]);
  await expect.poll(jobs, PATIENT).toEqual(['a', 'b', 'c']);
  await fail('d');
  expect(await moldau(resend)).toMatchObject({ code: 0 });
  await expect.poll(jobs, PATIENT).toEqual(['a', 'b', 'c', 'd']);
});
