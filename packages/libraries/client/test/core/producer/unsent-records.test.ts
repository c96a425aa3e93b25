import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { string } from '../../../src/index.ts';
import { partsOf } from '../../../src/parts.ts';
import { describeBothWays, FakeCluster } from '../../support/fake-cluster.ts';
import { describeOnCluster } from '../../support/test-cluster.ts';

/** Returns the address of a listener that never gets as far as a handshake. */
async function listen(kind: 'is silent' | 'hangs up'): Promise<string> {
  const sockets: Socket[] = [];
  const server = createServer((socket) => (kind === 'is silent' ? sockets.push(socket) : socket.destroy()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

describeOnCluster('unsent records', (cluster) => {
  test.each(['is silent', 'hangs up'] as const)(
    'they fail for certain if the address of the leader %s',
    async (kind) => {
      await cluster.addTopic('t', 1);
      const client = cluster.client();
      await client.producer({ value: string() }).send('t', { value: 'first' });
      const address = await listen(kind);
      vi.spyOn(partsOf(client).metadata, 'leader').mockReturnValue({ leaderId: 1, leaderEpoch: 0, address });
      const named = expect.stringContaining(address);
      const check = async (acks: 0 | 1): Promise<void> => {
        const producer = client.producer({ value: string(), acks, deliveryTimeoutMs: 300 });
        expect(producer.health().state).toBe('running');
        await expect(producer.send('t', { value: 'a' })).rejects.toMatchObject({ code: 'TIMED_OUT', message: named });
        expect(producer.health()).toMatchObject({ state: 'disconnected', reason: named });
      };
      await Promise.all([check(0), check(1)]);
    },
  );
});

describeBothWays('unsent records', () => {
  test('attempts without a connection do not count as sent, and the health recovers with the broker', async () => {
    const cluster = new FakeCluster(1);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer({ value: string(), deliveryTimeoutMs: 5_000 });
    cluster.fate = () => {
      cluster.kill(1);
      return { kind: 'mute' };
    };
    await expect(cluster.settle(producer.send('t', { value: 'a' }))).rejects.toThrow(/^sent 1 times .*broker-1:1/);
    expect(producer.health().reason).toContain('broker-1:1');
    cluster.down.clear();
    cluster.fate = () => ({ kind: 'keep' });
    await cluster.settle(producer.send('t', { value: 'b' }));
    expect(producer.health().state).toBe('running');
  });
});
