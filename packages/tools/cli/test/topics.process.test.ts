import type { ConfigTarget } from '@moldau/client';
import { describe, expect, test } from 'vitest';
import { RealCluster } from './real-cluster.ts';
import { jsonOf } from './run-command.ts';

describe('topics', () => {
  test('describe: leaders, replicas and offsets of each partition', async () => {
    const cluster = await RealCluster.start();
    await cluster.run(['produce', 'orders', '-p', '1', '-q'], { stdin: 'a\nb\n' });
    expect((await cluster.run(['topic', 'describe', 'orders'])).out).toBe(
      'TOPIC   PARTITION  LEADER  EPOCH  REPLICAS  ISR  ELR  START  END\n' +
        'orders          0       1      0  1         1    -        0    0\n' +
        'orders          1       1      0  1         1    -        0    2\n',
    );
  });

  test('describe: an unknown topic is exit code 1, with the reason and what to try', async () => {
    const { code, out, err } = await (await RealCluster.start()).run(['topic', 'describe', 'ordres']);
    expect({ code, out }).toEqual({ code: 1, out: '' });
    expect(err).toMatch(
      /^error: .*ordres.* does not exist.*\n {2}why: UNKNOWN_TOPIC_OR_PARTITION\n {2}try: list the topics with npx moldau topic list\n$/,
    );
  });

  test('create: uses the options; one rejected topic of several is exit code 1 and an error in the JSON', async () => {
    const cluster = await RealCluster.start();
    const argv = ['topic', 'create', 'a', 'prices', '-p', '6', '-c', 'retention.ms=1000', '-o', 'json'];
    const { code, out, err } = await cluster.run([...argv, '--dry-run']);
    expect(code).toBe(1);
    expect(err).toContain('nothing was created: --dry-run');
    expect(jsonOf(out)).toMatchObject({
      items: [{ name: 'a' }],
      errors: [{ name: 'prices', code: 'TOPIC_ALREADY_EXISTS' }],
    });
    expect(await cluster.admin.listTopics()).toEqual(['orders', 'prices']);
    expect((await cluster.run(argv)).code).toBe(1);
    expect((await cluster.admin.describeTopics(['a']))[0]?.partitions).toHaveLength(6);
    expect(await configOf(cluster, { type: 'topic', name: 'a' }, 'retention.ms')).toBe('1000 from topic');
  });

  test('delete: asks, with no as the default; needs -y without a terminal', async () => {
    const cluster = await RealCluster.start();
    const unasked = await cluster.run(['topic', 'delete', 'orders']);
    expect(unasked.code).toBe(2);
    expect(unasked.err).toContain('add -y');
    const declined = await cluster.run(['topic', 'delete', 'orders'], { terminal: true, stdin: '\n' });
    expect(declined.code).toBe(2);
    expect(declined.err).toContain(
      'this deletes orders and all its records (2 partitions, 0 records). Continue? [y/N]',
    );
    expect((await cluster.run(['topic', 'delete', 'orders', '--dry-run'])).code).toBe(0);
    expect(await cluster.admin.listTopics()).toEqual(['orders', 'prices']);
    expect((await cluster.run(['topic', 'delete', 'orders'], { terminal: true, stdin: 'y\n' })).code).toBe(0);
    expect((await cluster.run(['topic', 'delete', 'prices', '-y'])).code).toBe(0);
    expect(await cluster.admin.listTopics()).toEqual([]);
  });

  test('delete: several topics must be confirmed with their number', async () => {
    const cluster = await RealCluster.start();
    await cluster.run(['produce', 'prices'], { stdin: 'a\nb\nc\n' });
    const argv = ['topic', 'delete', 'orders', 'prices'];
    const declined = await cluster.run(argv, { terminal: true, stdin: 'y\n' });
    expect(declined.code).toBe(2);
    expect(declined.err).toContain(
      'this deletes orders, prices and all their records (3 partitions, 3 records). Type the number of topics (2) to go on:',
    );
    expect(await cluster.admin.listTopics()).toEqual(['orders', 'prices']);
    expect((await cluster.run(argv, { terminal: true, stdin: '2\n' })).code).toBe(0);
    expect(await cluster.admin.listTopics()).toEqual([]);
  });

  test('describe and delete: an unknown topic is an error, and the others are handled', async () => {
    const cluster = await RealCluster.start();
    const errors = [{ name: 'nope', code: 'UNKNOWN_TOPIC_OR_PARTITION' }];
    const described = await cluster.run(['topic', 'describe', 'prices', 'nope', '-o', 'json']);
    expect(described.code).toBe(1);
    expect(jsonOf(described.out)).toMatchObject({ items: [{ topic: 'prices' }], errors });
    const deleted = await cluster.run(['topic', 'delete', 'nope', 'prices', '-y', '-o', 'json']);
    expect(deleted.code).toBe(1);
    expect(jsonOf(deleted.out)).toMatchObject({ items: [{ name: 'prices' }], errors });
    expect((await cluster.run(['topic', 'delete', 'nope', '-y'])).code).toBe(1);
    expect(await cluster.admin.listTopics()).toEqual(['orders']);
  });
});

describe('config', () => {
  test('of a topic: get, set and unset', async () => {
    const cluster = await RealCluster.start();
    expect((await cluster.run(['topic', 'config', 'set', 'orders', 'retention.ms=5'])).code).toBe(0);
    expect((await cluster.run(['topic', 'config', 'get', 'orders', 'retention.ms'])).out).toBe(
      'NAME          VALUE  SOURCE\nretention.ms  5      topic\n',
    );
    expect((await cluster.run(['topic', 'config', 'get', 'orders', 'nope'])).code).toBe(2);
    expect((await cluster.run(['topic', 'config', 'unset', 'orders', 'retention.ms'])).code).toBe(0);
    expect(await configOf(cluster, { type: 'topic', name: 'orders' }, 'retention.ms')).toMatch(/from default$/);
    expect((await cluster.run(['topic', 'config', 'set', 'orders', 'retention.ms'])).err).toContain('write NAME=VALUE');
  });

  test('of a topic: what a mirror notes is shown only by name', async () => {
    const cluster = await RealCluster.start();
    await cluster.admin.alterConfigs([{ type: 'topic', name: 'orders', setting: 'mirror.link', value: 'dr' }]);
    expect((await cluster.run(['topic', 'config', 'get', 'orders'])).out).not.toContain('mirror.');
    expect((await cluster.run(['topic', 'config', 'get', 'orders', 'mirror.link'])).out).toMatch(/mirror.link +dr/);
  });

  test('of a topic: a validation config without an effect gets a note', async () => {
    const cluster = await RealCluster.start();
    const notes = async (line: string) => (await cluster.run(['topic', ...line.split(' ')])).err;
    for (const line of ['create days -c schema.validation.formats.enable=true', 'config get days'])
      expect(await notes(line)).toContain('formats.enable has no effect');
    expect(await notes('config set days confluent.key.schema.validation=true')).toBe('');
    expect(await notes('config unset days confluent.key.schema.validation --dry-run')).toContain('has no effect');
  });

  test('of the cluster and a broker: get and set; unset for the cluster needs a confirmation', async () => {
    const cluster = await RealCluster.start();
    const partitions = () => configOf(cluster, { type: 'cluster', name: '' }, 'num.partitions');
    expect((await cluster.run(['cluster', 'config', 'set', 'num.partitions=6'])).code).toBe(0);
    expect((await cluster.run(['cluster', 'config', 'get'])).out).toMatch(/^num\.partitions +6 +cluster$/m);
    expect((await cluster.run(['cluster', 'config', 'get', 'nope'])).err).toContain(
      'try: npx moldau cluster config get',
    );
    expect((await cluster.run(['cluster', 'config', 'unset', 'num.partitions'])).code).toBe(2);
    expect(await partitions()).toBe('6 from cluster');
    expect((await cluster.run(['cluster', 'config', 'unset', 'num.partitions', '-y'])).code).toBe(0);
    expect(await partitions()).toMatch(/from (default|static)$/);
    expect((await cluster.run(['broker', 'config', 'set', '1', 'replica.lag.time.max.ms=5000'])).code).toBe(0);
    expect(await configOf(cluster, { type: 'broker', name: '1' }, 'replica.lag.time.max.ms')).toBe('5000 from broker');
  });
});

async function configOf({ admin }: RealCluster, target: ConfigTarget, setting: string): Promise<string> {
  const [resource] = await admin.describeConfigs([target]);
  const entry = resource?.entries.find(({ name }) => name === setting);
  return `${entry?.value} from ${entry?.source}`;
}
