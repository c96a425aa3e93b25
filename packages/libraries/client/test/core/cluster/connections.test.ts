import { ApiService } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { addressOf, FakeCluster } from '../../support/fake-cluster.ts';
import { codeOf } from '../../support/outcomes.ts';

const CONTROLLER = 'controller-11:1';

function logged(cluster: FakeCluster, level: 'debug' | 'info'): string[] {
  const events = cluster.log.events().filter((each) => each.level === level);
  return events.map(({ event, fields: { address, clusterId = '' } }) => `${event} ${String(address ?? clusterId)}`);
}

describe('controller in the bootstrap list', () => {
  function newCluster(): FakeCluster {
    const cluster = new FakeCluster(1);
    cluster.addTopic('t', 1);
    cluster.controllers.add(CONTROLLER);
    return cluster;
  }

  test('as the only address: every call fails at once and names it', async () => {
    const cluster = newCluster();
    const { client } = cluster.client({ bootstrap: [CONTROLLER] });
    const asked: readonly Promise<unknown>[] = [
      client.admin().listTopics(),
      client.admin().describeQuorum(),
      client.producer().send('t', { value: null }),
    ];
    for (const each of asked) {
      await expect(cluster.settle(each)).rejects.toMatchObject({
        code: 'INVALID_ARGUMENT',
        retriable: false,
        message: expect.stringMatching(/^controller-11:1 is not a broker/),
      });
    }
    expect(cluster.scheduler.nowMs).toBeLessThan(100);
  });

  test('among other addresses: it is skipped', async () => {
    const cluster = newCluster();
    for (let n = 0; n < 10; n++) {
      const { client } = cluster.client({ bootstrap: [CONTROLLER, addressOf(1)] });
      expect(await cluster.settle(client.admin().listTopics())).toEqual(['t']);
    }
  });

  test('a broker that does not support a call is not taken for a controller', async () => {
    const cluster = newCluster();
    const code = codeOf(cluster.client().client.admin().describeQuorum());
    expect(await cluster.settle(code)).toBe('UNSUPPORTED_VERSION');
    expect(cluster.calls).toEqual([ApiService.describeQuorum.path, ApiService.metadata.path]);
  });
});

test('metadata: a broker that is cut off and returns old leaders is replaced by another', async () => {
  for (const cutOff of [1, 2, 3]) {
    const cluster = new FakeCluster(cutOff);
    cluster.addTopic('t', 3);
    const producer = cluster.client().client.producer();
    const send = (): Promise<unknown> =>
      Promise.all([0, 1, 2].map((partition) => producer.send('t', { partition, value: null })));
    await cluster.settle(send());
    cluster.cutOff(cutOff);
    cluster.metadataOffset++;
    cluster.move(cluster.partition('t', cutOff - 1), (cutOff % 3) + 1);
    const startedMs = cluster.scheduler.nowMs;
    await cluster.settle(send());
    expect(cluster.scheduler.nowMs - startedMs).toBeLessThan(2_000);
  }
});

test('metadata: a new leader is found soon although a broker is frozen', async () => {
  for (const frozen of [1, 2, 3]) {
    const cluster = new FakeCluster(frozen);
    cluster.addTopic('t', 3);
    const producer = cluster.client().client.producer();
    const send = (): Promise<unknown> =>
      Promise.all([0, 1, 2].map((partition) => producer.send('t', { partition, value: null })));
    await cluster.settle(send());
    cluster.frozen.add(addressOf(frozen));
    cluster.metadataOffset++;
    cluster.move(cluster.partition('t', frozen - 1), (frozen % 3) + 1);
    const startedMs = cluster.scheduler.nowMs;
    await cluster.settle(send());
    expect(cluster.scheduler.nowMs - startedMs).toBeLessThan(4_000);
  }
});

test('metadata: the successor of a frozen leader is found soon after its election', async () => {
  for (let seed = 1; seed <= 12; seed++) {
    const cluster = new FakeCluster(seed);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer();
    await cluster.settle(producer.send('t', { value: null }));
    cluster.frozen.add(addressOf(1));
    const electedMs = cluster.scheduler.nowMs + 4_000 + seed * 40;
    cluster.scheduler.after(electedMs - cluster.scheduler.nowMs, () => {
      cluster.metadataOffset++;
      cluster.move(cluster.partition('t', 0), 2);
    });
    await cluster.settle(producer.send('t', { value: null }));
    expect(cluster.scheduler.nowMs - electedMs).toBeLessThan(1_200);
  }
});

describe('client log', () => {
  test('info: each change of a connection to a broker is logged once', async () => {
    const cluster = new FakeCluster(2, { brokers: 1 });
    cluster.addTopic('t', 1);
    const { client } = cluster.client({ bootstrap: [addressOf(1)] });
    const producer = client.producer();
    await cluster.settle(producer.send('t', { value: null }));
    await cluster.settle(producer.send('t', { value: null }));
    expect(logged(cluster, 'info')).toEqual([`client.broker_reached ${addressOf(1)}`, 'client.cluster_found cluster']);
    cluster.kill(1);
    const sent = producer.send('t', { value: null });
    cluster.scheduler.after(2_000, () => {
      cluster.down.clear();
    });
    await cluster.settle(sent);
    expect(logged(cluster, 'info').slice(2)).toEqual([
      `client.broker_lost ${addressOf(1)}`,
      `client.broker_reached ${addressOf(1)}`,
    ]);
    expect(logged(cluster, 'debug')).toContain(`client.broker_unreachable ${addressOf(1)}`);
  });

  test('debug: retries are logged with their reason', async () => {
    const cluster = new FakeCluster(3);
    cluster.addTopic('t', 1);
    const { client } = cluster.client();
    let rejections = 2;
    cluster.fate = () => (rejections-- > 0 ? { kind: 'refuse', code: 'NOT_ENOUGH_REPLICAS' } : { kind: 'keep' });
    await cluster.settle(client.producer().send('t', { value: null }));
    const consumer = client.consumer({ assignments: [{ topic: 't', from: 'earliest' }] });
    await cluster.settle(consumer[Symbol.asyncIterator]().next());
    cluster.breakStreams(1);
    await cluster.scheduler.run({ untilMs: cluster.scheduler.nowMs + 100 });
    const debug = cluster.log.events().filter(({ level }) => level === 'debug');
    expect(debug.filter(({ event }) => event === 'producer.attempt_failed').map(({ fields }) => fields)).toMatchObject([
      { topic: 't', partition: 0, code: 'NOT_ENOUGH_REPLICAS', attempts: 1, outcome: 'notAppended' },
      { topic: 't', partition: 0, code: 'NOT_ENOUGH_REPLICAS', attempts: 2, outcome: 'notAppended' },
    ]);
    expect(debug.filter(({ event }) => event === 'consumer.retries').map(({ fields }) => fields)).toMatchObject([
      { topic: 't', partition: 0, attempts: 1 },
    ]);
  });

  test('without faults only the reached brokers and the cluster are logged', async () => {
    const cluster = new FakeCluster(4);
    cluster.addTopic('t', 3);
    const { client } = cluster.client();
    const producer = client.producer();
    for (let n = 0; n < 50; n++) await cluster.settle(producer.send('t', { value: null }));
    await cluster.settle(client.close());
    expect(cluster.log.events().length).toBeLessThanOrEqual(4);
  });
});
