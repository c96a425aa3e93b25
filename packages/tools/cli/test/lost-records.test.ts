import { createClient, string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { runCommand } from './run-command.ts';

const topics = ['orders', 'payments'];
const cluster = await startCluster({
  topics: topics.map((name) => ({ name, partitions: 1 })),
  settings: { 'series.step.ms': 1_000 },
});
afterAll(() => cluster.close());

const moldau = (line: string) => runCommand(['-b', cluster.bootstrap.join(), ...line.split(' ')], {}, createClient);

test('lost records: why ends with a single one, after events only on request, and its remedy moves only the lost position', async () => {
  const client = cluster.client();
  const [admin, producer] = [client.admin(), client.producer({ value: string() })];
  for (const topic of topics) for (const value of 'abc') await producer.send(topic, { value });
  await admin.deleteRecords([{ topic: 'orders', partition: 0, before: 2n }]);
  await admin.alterGroupOffsets(
    'billing',
    topics.map((topic) => ({ topic, partition: 0, offset: 1n })),
  );
  const why = async () => (await moldau('why group billing -o json')).out;
  await expect.poll(why, { timeout: 30_000 }).toContain('group billing has lost up to 1 record of orders');
  const answer = /Wrong now:\n {2}group-lost-records: [^\n]*\n( {4}[^\n]*\n)+$/;
  const text = async (flags: string) => (await moldau(`why${flags}`)).out;
  expect(await text('')).toMatch(new RegExp(`^(Not checked.*\\n)*${answer.source}`));
  for (const flags of [' --events', ' --since 2h', ' --kind broker-registered', ' --limit 1'])
    expect(await text(flags), flags).toMatch(
      new RegExp(`^(Events since|The latest)[^]*\\n\\n(Not checked.*\\n)*${answer.source}`),
    );
  expect(JSON.parse(await text(' -o json')).items[0].events).not.toEqual([]);
  const [, remedy] = /`moldau group seek GROUP ([^`]*)`/.exec(await why()) ?? [];
  expect(await moldau(`group seek billing ${remedy} --yes`)).toMatchObject({ code: 0 });
  const offsets = await admin.listGroupOffsets('billing');
  expect(offsets.map(({ topic, offset }) => `${topic} ${offset}`).sort()).toEqual(['orders 2', 'payments 1']);
});
