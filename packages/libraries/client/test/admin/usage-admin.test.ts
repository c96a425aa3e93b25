import { RpcError } from '@moldau/base';
import { NodeTimers, systemClock } from '@moldau/host';
import { expect, test } from 'vitest';
import { describeTraffic } from '../../src/admin/monitoring/usage-admin.ts';

type Arguments = Parameters<typeof describeTraffic>;

test('usage of brokers: one that has just restarted is in the result, and a dead one is asked only twice', async () => {
  const calls: string[] = [];
  const channel = (address: string) => ({
    call: () => {
      const isRefused = address === 'dead' || (address === 'restarted' && !calls.includes(address));
      calls.push(address);
      return isRefused
        ? Promise.reject(new RpcError({ code: 'refused', message: 'nobody listens there' }))
        : Promise.resolve({ topics: [] });
    },
  });
  const source = { connections: { channel }, ports: { timers: new NodeTimers(systemClock) } };
  const brokers = ['running', 'restarted', 'dead'].map((grpcAddress, brokerId) => ({ brokerId, grpcAddress }));
  const traffic = await describeTraffic(...([source, brokers, { timeoutMs: 3000 }] as unknown as Arguments));
  expect(traffic.brokers.map(({ brokerId }) => brokerId)).toEqual([0, 1]);
  expect(calls.toSorted()).toEqual(['dead', 'dead', 'restarted', 'restarted', 'running']);
});
