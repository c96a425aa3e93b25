import { string } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { CommandProcess } from '../support/command.ts';
import { commandIn, folderOf, installOld, LEVEL_18_COMMIT } from '../support/old-version.ts';
import { TestCluster } from '../support/test-cluster.ts';
import { until } from '../support/until.ts';

const OLD = { file: commandIn(folderOf(LEVEL_18_COMMIT)) };
const OLD_NODES = { entryFile: `${folderOf(LEVEL_18_COMMIT)}/packages/cluster/server/src/main.ts` };
const FAILOVER = 'failover dr --yes --timeout 120s';

type Version = { readonly file?: string };

function start(cluster: TestCluster, words: string, version: Version = {}): CommandProcess {
  const command = new CommandProcess(['-b', cluster.local.bootstrap.join(), 'mirror', ...words.split(' ')], version);
  onTestFinished(() => command.kill());
  return command;
}

async function run(cluster: TestCluster, words: string, version?: Version): Promise<void> {
  const command = start(cluster, words, version);
  expect(await command.ended, command.err).toBe(0);
}

async function copy(cluster: TestCluster, version?: Version): Promise<CommandProcess> {
  const copier = start(cluster, 'run dr', version);
  await until('the copier reports', async () => (await cluster.run(['mirror', 'status', 'dr'])).code === 0);
  return copier;
}

async function clusters(ofEast: Parameters<typeof TestCluster.start>[0] = {}) {
  const east = await TestCluster.start(ofEast);
  onTestFinished(() => east.close());
  const west = await TestCluster.start();
  onTestFinished(() => west.close());
  await east.client.admin().createTopics([{ name: 'orders', partitions: 1 }]);
  await east.send('orders', ['a']);
  return { east, west };
}

const from = ({ local }: TestCluster): string => `--source ${local.kafkaBootstrap.join()}`;

async function accepts(cluster: TestCluster): Promise<boolean> {
  const { code, err } = await cluster.run(['produce', 'orders'], 'probe\n');
  if (code !== 0) expect(err).toContain('read-only');
  return code === 0;
}

test('failover state: the copier ends a failover whose command is killed, and only mirror open lifts the fence', async () => {
  const { east, west } = await clusters();
  await run(west, `create dr ${from(east)} --topics *`);
  await copy(west);
  await east.client.producer({ transactionalId: 'slow', value: string() }).transaction(async (transaction) => {
    await transaction.send('orders', { value: 'last' });
    const command = start(west, FAILOVER);
    await until('the source is closed', async () => !(await accepts(east)));
    await command.kill();
  });
  await until('the target is writable', () => accepts(west));
  expect(await west.read('orders')).toEqual([...(await east.read('orders')), 'probe']);
  expect(await east.run(['topic', 'config', 'unset', 'orders', 'mirror.state', 'mirror.link'])).toMatchObject({
    code: 1,
    err: expect.stringContaining('moldau mirror open dr'),
  });
  expect(await accepts(east)).toBe(false);
  await run(east, 'open dr --yes');
  expect(await accepts(east)).toBe(true);
});

test.for([
  { what: 'the consistent point', nodes: {}, says: 'transactions continue from the consistent point' },
  { what: 'what a source of 0.3.0 may have split', nodes: OLD_NODES, says: 'may be split: committed in orders/0' },
])(
  'failover state: the commands name $what, and a topic that cannot come back',
  { timeout: 600_000 },
  async ({ nodes, says }, context) => {
    const installed = await installOld(LEVEL_18_COMMIT);
    if (installed.missing !== undefined)
      return context.skip(`commit ${LEVEL_18_COMMIT} cannot be installed: ${installed.missing}`);
    const { east, west } = await clusters(nodes);
    await run(west, `create dr ${from(east)} --topics *`);
    const copier = await copy(west);
    await using producer = east.client.producer({ transactionalId: 'split', value: string() });
    await producer.transaction((each) => each.send('orders', { value: 'copied' }));
    await until('the commit is copied', async () => (await west.read('orders')).includes('copied'));
    await copier.kill();
    await east.client.admin().createTopics([{ name: 'late', partitions: 1 }]);
    await producer.transaction((each) => each.send('late', { value: 'left' }));
    const mirror = (cluster: TestCluster, words: string) => cluster.run(['mirror', ...words.split(' ')]);
    expect((await mirror(west, `${FAILOVER} --force`)).err).toContain(says);
    expect(await mirror(west, 'check dr')).toMatchObject({ code: 3, out: expect.stringContaining('records: late:') });
    await west.client.admin().createTopics([{ name: 'late', partitions: 1 }]);
    expect(await mirror(east, `failback dr --yes ${from(west)}`)).toMatchObject({
      code: 3,
      err: expect.stringContaining('topic late cannot be copied'),
    });
    expect(await east.read('late')).toEqual(['left']);
  },
);

test.for([
  { what: 'commands and copiers', nodes: {}, older: OLD },
  { what: 'nodes of one cluster', nodes: OLD_NODES, older: {} },
])('failover state: three failovers with $what of 0.3.0', { timeout: 600_000 }, async ({ nodes, older }, context) => {
  const installed = await installOld(LEVEL_18_COMMIT);
  if (installed.missing !== undefined)
    return context.skip(`commit ${LEVEL_18_COMMIT} cannot be installed: ${installed.missing}`);
  let { east: source, west: target } = await clusters(nodes);
  await run(target, `create dr ${from(source)} --topics *`, older);
  for (const version of [{}, older, {}]) {
    const copier = await copy(target, older);
    await run(target, FAILOVER, version);
    await copier.kill();
    expect([await accepts(source), await accepts(target)]).toEqual([false, true]);
    [source, target] = [target, source];
    await run(target, `failback dr --yes ${from(source)}`, older);
  }
  expect(await source.read('orders')).toEqual(['a', 'probe', 'probe', 'probe']);
});
