import { type Logger, type Ports, present } from '@moldau/base';
import { brokerHost, GroupWorld, sleep } from '@moldau/sim';
import { describe, expect, test } from 'vitest';
import { Client, string } from '../../../src/index.ts';
import { partsOf } from '../../../src/parts.ts';
import { restrictedStreams } from '../../support/restricted-streams.ts';

const value = string();
/** The brokers of the world of seed 1. */
const BROKER_IDS = [1, 2, 3, 4, 5];
const HOST = 'program';

describe.each([
  ['gRPC', '', 19100],
  ['Kafka', 'kafka://', 9092],
])('addresses over %s', (_, scheme, port) => {
  const addresses = BROKER_IDS.map((id) => `${brokerHost(id)}:${port}`);
  const addressOf = (index: number): string => present(addresses[index % addresses.length], 'an address');

  /** Runs a program whose only bootstrap address is a port that is forwarded to the first broker. */
  async function run(
    program: (of: { client: Client; cluster: GroupWorld; ports: Ports; warnings: string[] }) => Promise<void>,
  ): Promise<void> {
    const cluster = new GroupWorld(1);
    await cluster.open(3);
    // A worker over the Kafka protocol needs a topic without retention.
    await cluster.asAdmin((client) =>
      client.admin().alterConfigs([{ type: 'topic', name: 't', setting: 'retention.ms', value: '-1' }]),
    );
    cluster.world.network.misresolve(HOST, { address: 'forward:1', leadsTo: addressOf(0) });
    const warnings: string[] = [];
    const ignore = (): void => undefined;
    const warn: Logger['warn'] = (event, fields) => void warnings.push(`${event} ${JSON.stringify(fields)}`);
    const logger: Logger = { debug: ignore, info: ignore, warn, error: warn, child: () => logger };
    await cluster.asAdmin((__, ports) => {
      const client = new Client({ ...ports, logger }, { bootstrap: [`${scheme}forward:1`] });
      return program({ client, cluster, ports, warnings });
    }, HOST);
  }

  test('names that have led to other brokers are dialled again', () =>
    run(async ({ client, cluster, ports, warnings }) => {
      const corrections = addresses.map((address, index) =>
        cluster.world.network.misresolve(HOST, { address, leadsTo: addressOf(index + 1) }),
      );
      const producer = client.producer({ value, deliveryTimeoutMs: 10_000 });
      const sent = Promise.all([0, 1, 2].map((partition) => producer.send('t', { partition, value: 'a' })));
      const read = client
        .consumer({ group: 'g', topics: ['t'], autoOffsetReset: 'earliest', value })
        [Symbol.asyncIterator]()
        .next();
      await sleep(ports, 3_000);
      for (const correct of corrections) correct();
      expect((await sent).map(({ offset }) => offset)).toEqual([0n, 0n, 0n]);
      expect((await read).value).toMatchObject({ value: 'a' });
      expect(warnings).toContainEqual(
        expect.stringMatching(/^client.broker_unreachable .*b(\d):\d+: it leads to another node than broker \1/),
      );
    }));

  test('the error of a record says in a field that an advertised address is in doubt', () =>
    run(async ({ client, cluster }) => {
      for (const address of addresses) cluster.world.network.misresolve(HOST, { address });
      const sent = client.producer({ deliveryTimeoutMs: 5_000 }).send('t', { value: null });
      expect(await sent.catch((error: unknown) => error)).toMatchObject({ isAddressInDoubt: true });
    }));

  test('advertised names that are unknown here are in every error, in health, and in a warning', () =>
    run(async ({ client, cluster, ports, warnings }) => {
      for (const address of addresses) cluster.world.network.misresolve(HOST, { address });
      const cause = expect.stringMatching(/b\d:\d+.*its host name cannot be resolved/);
      const member = client.consumer({ group: 'g', topics: ['t'] });
      const reader = client.consumer({ assignments: [{ topic: 't', from: 0n }] });
      const runs = Promise.allSettled([member, reader].map((each) => each.run(() => undefined)));
      const worker = client.worker('t', { group: 'w', from: 'earliest' }, () => undefined);
      const sent = client.producer({ deliveryTimeoutMs: 5_000 }).send('t', { value: null });
      expect(await sent.catch((error: unknown) => error)).toMatchObject({
        code: expect.stringMatching(/UNREACHABLE|TIMED_OUT/),
        message: cause,
      });
      const listed = client.admin().listOffsets([{ topic: 't', partition: 0, at: 'latest' }], { timeoutMs: 3_000 });
      expect(await listed.catch((error: unknown) => error)).toMatchObject({ message: cause, isAddressInDoubt: true });
      await sleep(ports, 4_000);
      const unready = { isReady: false, reason: cause };
      expect([member, reader, worker].map((each) => each.health())).toMatchObject([unready, unready, unready]);
      expect(warnings.filter((each) => each.startsWith('client.broker_unreachable'))).toEqual(
        addresses.map(() => cause),
      );
      expect(warnings.join()).not.toContain('killed');
      await client.close({ drain: false });
      await runs;
    }));

  test('a consumer that starts before its cluster waits for it, and says so', () =>
    run(async ({ client, cluster, ports, warnings }) => {
      const { network } = cluster.world;
      network.misresolve(HOST, { address: 'forward:1', leadsTo: 'b1:1' });
      ports.timers.after(15_000, () => network.misresolve(HOST, { address: 'forward:1', leadsTo: addressOf(0) }));
      await client.consumer({ group: 'g', topics: ['t'] }).start();
      expect(warnings).toContainEqual(
        expect.stringMatching(/^client.broker_unreachable .*nothing listens on forward:1/),
      );
    }));

  test('a commit does not wait behind records that are stuck on their way', () =>
    run(async ({ client, cluster, ports }) => {
      const member = client.consumer({ group: 'g', topics: ['t'], autoOffsetReset: 'earliest' });
      await member.start();
      const producer = client.producer({ value });
      for (const id of BROKER_IDS) cluster.world.network.loseLargePackets(HOST, brokerHost(id), { oneWay: true });
      const sent = [0, 1, 2].map((partition) => producer.send('t', { partition, value: 'a'.repeat(20_000) }));
      await sleep(ports, 500);
      const startedMs = ports.clock.nowMs();
      await member.commit([{ topic: 't', partition: 0, offset: 0n }]);
      expect(ports.clock.nowMs() - startedMs).toBeLessThan(500);
      cluster.world.network.healAll();
      await Promise.all(sent);
    }));
});

test('addresses: a Kafka broker that cannot check who is expected is asked for its cluster before it gets records', async () => {
  const cluster = new GroupWorld(1);
  await cluster.open(1);
  await cluster.asAdmin(async (_, ports) => {
    let isForeign = false;
    const byteStreams = restrictedStreams(ports, {
      versions: { ApiVersions: 3, Metadata: 12, Produce: 9, InitProducerId: 4 },
      rewrite: (api, response) =>
        isForeign && api.name === 'Metadata' ? { ...(response as object), clusterId: 'other' } : response,
    });
    const client = new Client({ ...ports, byteStreams }, { bootstrap: 'kafka://b1:9092' });
    await partsOf(client).metadata.ask(['t']);
    isForeign = true;
    const producer = client.producer({ idempotent: false, deliveryTimeoutMs: 2_000 });
    const failure = await producer.send('t', { value: null }).catch((error: unknown) => error);
    expect(String(failure)).toContain('it leads to another cluster');
    isForeign = false;
    expect(await producer.send('t', { value: null })).toMatchObject({ offset: 0n });
  });
});
