import { string } from '@moldau/client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { TestCluster } from '../support/test-cluster.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ brokers: 2, controllers: 1 });
  const assignments = [{ partition: 0, brokerIds: [2, 1] }];
  await cluster.client.admin().createTopics([{ name: 'orders', assignments, configs: { 'min.insync.replicas': '1' } }]);
  await cluster.send('orders', ['one']);
}, START_TIMEOUT_MS);

afterAll(() => cluster.close());

async function untilSaid(argv: readonly string[], pattern: RegExp): Promise<string> {
  let out = '';
  await until(`moldau ${argv.join(' ')} prints ${pattern}`, async () => {
    ({ out } = await cluster.run(argv));
    return pattern.test(out);
  });
  return out;
}

test('quota: is set, listed and removed', async () => {
  const entity = ['--user', 'ann', '--default-client-id'];
  expect((await cluster.run(['quota', 'set', ...entity, 'producer_byte_rate=1KiB'])).code).toBe(0);
  await untilSaid(['quota', 'list'], /^ann +<default> +- +producer_byte_rate +1024$/m);
  expect((await cluster.run(['quota', 'unset', ...entity, 'producer_byte_rate'])).code).toBe(0);
  await untilSaid(['quota', 'list'], /^USER.*VALUE\n$/);
});

test.each([
  [['quota', 'set', 'producer_byte_rate=1'], 'add --user'],
  [['quota', 'set', '--user', 'ann', 'producer_byte_rate=fast'], 'such as 10MiB'],
  [['quota', 'unset', '--user', 'ann', '__proto__'], 'use producer_byte_rate'],
  [['why', 'orders'], 'write topic NAME'],
  [['why', 'topic', 'order'], 'does not exist'],
  [['why', 'topic', 'orders:7'], 'has partitions 0 to 0'],
  [['why', 'broker', '9'], 'no broker or controller 9'],
  [['why', 'connector', 'x'], 'know no connector'],
  [['why', 'queue', 'x'], 'know no queue'],
  [['why', '--since', 'noon'], 'is not a time'],
  [['why', '--kind', 'all'], 'use leader-elected'],
])('%j is rejected with advice', async (argv, advice) => {
  // If the controller answers late, that is a problem to show, and the subject is not checked.
  await expect
    .poll(() => cluster.run(argv), { timeout: 60_000 })
    .toMatchObject({ code: expect.toSatisfy((code) => code !== 0), err: expect.stringContaining(advice) });
});

test('why: finds a group that is behind over the Kafka protocol too, and the cluster stays healthy', async () => {
  const admin = cluster.client.admin();
  await using producer = cluster.client.producer({ value: string() });
  await producer.send('orders', { value: 'old', timestamp: Date.now() - 470_000 });
  await admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 1n }]);
  const kafka = `kafka://${(await admin.describeCluster()).brokers[0]?.kafkaAddress}`;
  await expect
    .poll(async () => (await moldau(['-b', kafka, 'why', 'group', 'billing'])).out, { timeout: 60_000 })
    .toMatch(/Not checked: queues.*group-behind: orders\/0: group billing has 1 record waiting.*next step: start /s);
  await until('the cluster is healthy', async () => (await cluster.run(['cluster', 'health'])).code === 0);
});

test('why: names the killed broker, also after the controller that knew the cause was killed', async () => {
  await cluster.untilInSync('orders', [1, 2]);
  await until('broker 2 leads', async () => (await cluster.partition('orders'))?.leaderId === 2);
  await cluster.local.kill('broker-2');
  // A busy machine may let the session expire before the probes are refused.
  const cause = 'cause: broker 2 was fenced: (its address refuses connections|no heartbeat for)';
  const election = new RegExp(`orders/0( __\\S+)?: broker 1 became the leader in place of broker 2\n +${cause}`);
  await untilSaid(['why', 'topic', 'orders:0', '--events'], election);
  // The event can reach broker 1 before the metadata does.
  await cluster.untilInSync('orders', [1]);
  await cluster.local.kill('controller-11');
  const out = await untilSaid(['why', '--events'], /no-active-controller/);
  expect(out).toMatch(election);
  expect(out).toMatch(
    /under-replicated: orders\/0: the replicas on broker 2 are not up to date\n +since at least 2\d{3}-/,
  );
  expect(out).toContain('The latest events of broker 2 may be missing: it is fenced.');
  const { kind, items } = await cluster.ask(['why', 'broker', '2', '--kind', 'broker-fenced']);
  expect(kind).toBe('Explanation');
  expect(items).toMatchObject([
    { events: expect.arrayContaining([expect.objectContaining({ kind: 'broker-fenced', nodeIds: [2] })]) },
  ]);
});
