import { nightlyUnless } from '@moldau/sim-host/test-tier';
import { describe, expect, test } from 'vitest';
import { brokerHost } from '../../src/world/names.ts';
import { type Protocol, TOPIC, ZoneWorld } from './zone-world.ts';

const RACK_AWARE = { 'replica.selector.class': 'org.apache.kafka.common.replica.RackAwareReplicaSelector' };
const BYTES_OUT = 'kafka_server_brokertopicmetrics_bytesout_total';
const [LEADER, FOLLOWER] = [1, 2];

/** A partition that is led and written in zone a, and a consumer in zone b. */
async function reading(protocol: Protocol, defaults: Readonly<Record<string, string>>) {
  const zones = new ZoneWorld(6);
  await zones.open(defaults, { assignments: [{ partition: 0, brokerIds: [LEADER, FOLLOWER, 3] }] });
  zones.produce('a', 500);
  const consumer = zones.consume('b', { assignments: [{ topic: TOPIC, from: 'earliest' }], rack: 'b' }, protocol);
  /** Waits for some more records, and returns the brokers that have sent any meanwhile. */
  const sources = async (): Promise<number[]> => {
    const sent = (): number[] => [1, 2, 3].map((id) => zones.metric(id, BYTES_OUT));
    const [before, count] = [sent(), consumer.values.length];
    await zones.until(() => consumer.values.length >= count + 2, 'more records');
    return sent().flatMap((bytes, index) => (bytes > (before[index] ?? 0) ? [index + 1] : []));
  };
  const readsFrom = (brokerId: number): Promise<void> => {
    const [before, count] = [zones.metric(brokerId, BYTES_OUT), consumer.values.length];
    const hasSent = (): boolean => consumer.values.length > count && zones.metric(brokerId, BYTES_OUT) > before;
    return zones.until(hasSent, `records from broker ${brokerId}`);
  };
  const readsAllOnce = async (): Promise<void> => {
    await zones.stopProducing();
    await zones.until(() => consumer.values.length >= zones.acknowledged.length, 'all records');
    expect(consumer.values).toEqual(zones.acknowledged.map(({ value }) => value));
  };
  return { zones, consumer, sources, readsFrom, readsAllOnce };
}

describe.each(['grpc', 'kafka'] as const)('reads from the own zone, %s', (protocol) => {
  test('the leader serves a consumer with a rack unless the cluster is rack-aware; a change applies at once', async () => {
    const { zones, sources, readsFrom, readsAllOnce } = await reading(protocol, {});
    expect(await sources()).toEqual([LEADER]);
    const changes = Object.entries(RACK_AWARE).map(([setting, value]) => ({ setting, value }));
    await zones.asAdmin('a', (admin) =>
      admin.alterConfigs(changes.map((each) => ({ type: 'cluster', name: '', ...each }))),
    );
    await readsFrom(FOLLOWER);
    expect(await sources()).toEqual([FOLLOWER]);
    await readsAllOnce();

    // An idle partition is no reason to leave the follower.
    const byLeader = zones.metric(LEADER, 'kafka_server_brokertopicmetrics_totalfetchrequests_total');
    await zones.world.runFor(7_000);
    expect(byLeader).toBeGreaterThan(0);
    expect(zones.metric(LEADER, 'kafka_server_brokertopicmetrics_totalfetchrequests_total')).toBe(byLeader);
  });

  test(
    'a follower that the consumer cannot reach is left for the leader, and is tried again later',
    nightlyUnless(protocol === 'grpc'),
    async () => {
      const { zones, consumer, sources, readsFrom, readsAllOnce } = await reading(protocol, RACK_AWARE);
      const { world } = zones;
      expect(await sources()).toEqual([FOLLOWER]);
      world.network.partition(consumer.host, brokerHost(FOLLOWER));
      const cutMs = world.nowMs;
      await readsFrom(LEADER);
      expect(world.nowMs - cutMs).toBeLessThan(3_500);
      world.network.healAll();
      await world.runFor(1_000);
      expect(await sources()).toEqual([LEADER]);
      await readsFrom(FOLLOWER);
      await readsAllOnce();
    },
  );

  test.each([
    ['is frozen', (zones: ZoneWorld) => zones.world.brokers.get(FOLLOWER)?.process.pause()],
    ['has a hanging disk', (zones: ZoneWorld) => void zones.world.brokers.get(FOLLOWER)?.disk.hang()],
  ])('a follower that %s is left within a second of its removal from the ISR', async (_, fault) => {
    const { zones, sources, readsFrom, readsAllOnce } = await reading(protocol, RACK_AWARE);
    expect(await sources()).toEqual([FOLLOWER]);
    fault(zones);
    const topics = () => [...(zones.world.brokers.get(LEADER)?.node?.inspect().image.topics.values() ?? [])];
    const isr = () => topics().find(({ name }) => name === TOPIC)?.partitions[0]?.isr;
    await zones.until(() => isr()?.includes(FOLLOWER) === false, 'the removal');
    const removedMs = zones.world.nowMs;
    await readsFrom(LEADER);
    expect(zones.world.nowMs - removedMs).toBeLessThan(1_000);
    await readsAllOnce();
  });

  test.each([
    ['is killed', (zones: ZoneWorld) => zones.world.brokers.get(FOLLOWER)?.kill()],
    ['leaves the ISR', (zones: ZoneWorld) => zones.world.network.partition(brokerHost(LEADER), brokerHost(FOLLOWER))],
  ])('a follower that %s is left for the leader', async (_, fault) => {
    const { zones, sources, readsFrom, readsAllOnce } = await reading(protocol, RACK_AWARE);
    expect(await sources()).toEqual([FOLLOWER]);
    fault(zones);
    const faultMs = zones.world.nowMs;
    await readsFrom(LEADER);
    expect(zones.world.nowMs - faultMs).toBeLessThan(4_500);
    await readsAllOnce();
  });
});
