import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { parseAddress, present } from '@moldau/base';
import { pinoLogger } from '@moldau/host';
import { type Cluster, startCluster } from '@moldau/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createClient } from '../../../src/index.ts';

const logger = pinoLogger({ level: 'silent' });

/** Returns the address of a port whose connections go on to the current target. */
async function forward(target: () => string): Promise<string> {
  const sockets: Socket[] = [];
  const server = createServer((near) => {
    const far = connect(parseAddress(target()));
    sockets.push(near, far);
    near.on('error', () => far.destroy()).pipe(far);
    far.on('error', () => near.destroy()).pipe(near);
  }).listen(0, '127.0.0.1');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  await once(server, 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test.each(['', 'kafka://'])(
  'identity: a client of %sHOST deletes nothing in a cluster that has got its address',
  async (scheme) => {
    await using ours = await startCluster();
    await using theirs = await startCluster();
    await theirs.createTopic('t');
    let target: Cluster = ours;
    const address = await forward(() => present((scheme === '' ? target.bootstrap : target.kafka)[0], 'an address'));
    await using client = createClient({ bootstrap: scheme + address, logger });
    const { clusterId } = await client.admin().describeCluster();
    target = theirs;
    await ours.close();
    await expect(client.admin().deleteTopics(['t'])).rejects.toMatchObject({
      code: 'INCONSISTENT_CLUSTER_ID',
      message: expect.stringContaining(`${address}: it leads to another cluster than ${clusterId}`),
    });
    expect(await theirs.client().admin().listTopics()).toContain('t');
  },
);

test('bootstrap: the default is the variable of the command line, unless an option is unknown', async () => {
  await using cluster = await startCluster();
  await cluster.createTopic('t');
  vi.stubEnv('MOLDAU_BOOTSTRAP_SERVER', `${cluster.bootstrap[0]}, ${cluster.bootstrap[0]},`);
  await using client = createClient();
  expect(await client.admin().listTopics()).toContain('t');
  const foreign = { brokers: cluster.kafka, logger };
  expect(() => createClient(foreign)).toThrow('the bootstrap list is empty');
});
