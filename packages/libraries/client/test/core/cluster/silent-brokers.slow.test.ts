import { type Ports, present, type Rpc } from '@moldau/base';
import { findCoordinator, metadata, produce } from '@moldau/kafka-protocol';
import { ApiService, JoinGroupRequest } from '@moldau/proto';
import {
  BROKER_IDS,
  bootstrapBrokers,
  bootstrapKafka,
  brokerHost,
  CONTROLLER_IDS,
  clientMachine,
  controllerHost,
  GroupWorld,
  sleep,
} from '@moldau/sim';
import { sampled } from '@moldau/sim-host/test-tier';
import { describe, expect, test } from 'vitest';
import { Coordinator } from '../../../src/core/cluster/coordinator/coordinator.ts';
import { Client, string } from '../../../src/index.ts';
import { partsOf } from '../../../src/parts.ts';
import { restrictedStreams } from '../../support/restricted-streams.ts';

const value = string();
const FOLLOW_MS_MAX = 1_000;
const BOOTSTRAP = {
  gRPC: bootstrapBrokers(),
  Kafka: bootstrapKafka().map((address) => `kafka://${address}`),
};
type Protocol = keyof typeof BOOTSTRAP;

/** The host of all programs. Each has its own client, so that none learns from another. */
const HOST = 'programs';
const othersThan = (id: number): string[] => [
  ...BROKER_IDS.filter((each) => each !== id).map(brokerHost),
  ...CONTROLLER_IDS.map(controllerHost),
];

const FAULTS = {
  'has a hanging disk': ({ world }, id) => void world.brokers.get(id)?.disk.hang(),
  'is frozen': ({ world }, id) => world.brokers.get(id)?.process.pause(),
  'is cut off from all': ({ world }, id) => {
    for (const host of [...othersThan(id), HOST]) world.network.partition(brokerHost(id), host);
  },
  'reaches only its clients': ({ world }, id) => {
    for (const host of othersThan(id)) world.network.partition(brokerHost(id), host);
  },
  'reaches no other broker': ({ world }, id) => {
    for (const other of BROKER_IDS) if (other !== id) world.network.partition(brokerHost(id), brokerHost(other));
  },
  'loses the large packets that it sends': ({ world }, id) => {
    for (const host of [...othersThan(id), HOST])
      world.network.loseLargePackets(brokerHost(id), host, { oneWay: true });
  },
} satisfies Record<string, (world: GroupWorld, id: number) => void>;

function leaderAt({ world }: GroupWorld, witness: number): number | undefined {
  const { image } = present(world.brokers.get(witness)?.node, 'a running broker').inspect();
  return [...image.topics.values()].find(({ name }) => name === 't')?.partitions[0]?.leader;
}

/** Returns a name whose coordinator is this broker. */
async function coordinatedBy(client: Client, id: number, kind: 'group' | 'transaction'): Promise<string> {
  for (let number = 0; ; number++) {
    const name = `${kind}${number}`;
    const coordinator = new Coordinator(partsOf(client), kind === 'group' ? name : '', kind === 'group' ? '' : name);
    if ((await coordinator.brokerId({ timeoutMs: 30_000 })) === id) return name;
  }
}

/** A worker over the Kafka protocol needs a topic without retention. */
async function endRetention(client: Client): Promise<void> {
  await client.admin().alterConfigs([{ type: 'topic', name: 't', setting: 'retention.ms', value: '-1' }]);
}

/** Starts programs that depend on the leader of `t`. Returns the times at which each has finished a step. */
async function startPrograms(world: GroupWorld, protocol: Protocol, leader: number) {
  const [group, transactionalId] = await world.asAdmin(async (client) => {
    await client.admin().createTopics([{ name: 'transacted', partitions: 1, replicationFactor: 3 }]);
    await endRetention(client);
    return [await coordinatedBy(client, leader, 'group'), await coordinatedBy(client, leader, 'transaction')] as const;
  });
  const steps: Record<string, number[]> = {};
  const read: string[] = [];
  const programs: Record<string, (client: Client, ports: Ports, done: () => void) => Promise<unknown>> = {
    producer: async (client, ports, done) => {
      const producer = client.producer({ value });
      for (let number = 0; ; number++) {
        producer.send('t', { value: `${number}`.padEnd(2_000) }).then(done, (error) => world.world.fail(error));
        await sleep(ports, 100);
      }
    },
    consumer: async (client, _, done) => {
      for await (const record of client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], value })) {
        read.push(record.value?.trim() ?? '');
        done();
      }
    },
    worker: (client, _, done) => client.worker('t', { group: 'workers', from: 'earliest', value }, done).ready,
    commits: async (client, _, done) => {
      const consumer = client.consumer({ group, topics: ['t'], autoCommit: false });
      for await (const _record of consumer) await consumer.commit().then(done);
    },
    transactions: async (client, ports, done) => {
      const producer = client.producer({ transactionalId, value });
      for (;;) {
        await producer.transaction((transaction) => transaction.send('transacted', { value: 'x' })).then(done);
        await sleep(ports, 100);
      }
    },
    offsets: async (client, ports, done) => {
      for (;;) {
        await client
          .admin()
          .listOffsets([{ topic: 't', partition: 0, at: 'latest' }])
          .then(done);
        await sleep(ports, 100);
      }
    },
  };
  clientMachine(world.world, HOST, (_, ports) => {
    for (const [name, program] of Object.entries(programs)) {
      const times: number[] = [];
      steps[name] = times;
      const client = new Client(ports, { bootstrap: BOOTSTRAP[protocol] });
      program(client, ports, () => void times.push(world.world.nowMs)).catch((error) => world.world.fail(error));
    }
  }).start();
  await world.run(1);
  await world.until(() => Object.values(steps).every(({ length }) => length > 3), 'all programs to run');
  return { steps, read };
}

/** Returns a client that counts its requests for metadata and coordinators, and those with records. */
function countingClient(ports: Ports, protocol: Protocol) {
  const counts = { lookups: 0, produces: 0 };
  const connect: Rpc['connect'] = (address, options) => {
    const channel = ports.rpc.connect(address, options);
    return {
      address,
      close: () => channel.close(),
      call: (method, request, limits) => {
        if ([ApiService.metadata.path, ApiService.findCoordinator.path].includes(method.path)) counts.lookups++;
        return channel.call(method, request, limits);
      },
      open: (method, events) => {
        const stream = channel.open(method, events);
        const send = stream.send.bind(stream);
        stream.send = (message) => {
          if (method.path === ApiService.produce.path) counts.produces++;
          return send(message);
        };
        return stream;
      },
    };
  };
  const byteStreams = restrictedStreams(ports, {
    intercept: ({ api }) => {
      if (api === metadata || api === findCoordinator) counts.lookups++;
      if (api === produce) counts.produces++;
      return undefined;
    },
  });
  const client = new Client(
    { ...ports, rpc: { ...ports.rpc, connect }, byteStreams },
    { bootstrap: BOOTSTRAP[protocol] },
  );
  return { client, counts };
}

const BURST = 200;

/** Commits for many groups at once through one client, right after the fault. */
async function startBurst(world: GroupWorld, protocol: Protocol, fault: () => void) {
  const burst = { endMs: undefined as number | undefined, lookups: () => 0 };
  let hasBegun = false;
  clientMachine(world.world, HOST, (_, ports) => {
    const { client, counts } = countingClient(ports, protocol);
    const commit = (index: number) =>
      client.admin().alterGroupOffsets(`g${index}`, [{ topic: 't', partition: 0, offset: 0n }]);
    const run = async (): Promise<void> => {
      // Connects to each broker.
      for (let index = 0; index < 12; index++) {
        await commit(index);
        partsOf(client).calls.passOn();
      }
      fault();
      hasBegun = true;
      counts.lookups = 0;
      burst.lookups = () => counts.lookups;
      await Promise.all(Array.from({ length: BURST }, (_, index) => commit(index)));
      burst.endMs = world.world.nowMs;
    };
    run().catch((error) => world.world.fail(error));
  }).start();
  await world.until(() => hasBegun, 'the first commits');
  return burst;
}

describe.each(['gRPC', 'Kafka'] as const)('silent brokers over %s', (protocol) => {
  test.each(sampled(Object.entries(FAULTS), 2))(
    'all programs follow within a second if the leader %s',
    async (_name, fault) => {
      const world = new GroupWorld(54);
      await world.open(1);
      const leader = present(leaderAt(world, 1), 'the leader');
      const { steps, read } = await startPrograms(world, protocol, leader);

      fault(world, leader);
      const witness = (leader % 3) + 1;
      await world.until(() => leaderAt(world, witness) !== leader, 'a new leader');
      const movedMs = world.world.nowMs;
      const followMs = () =>
        Object.entries(steps).map(
          ([name, times]) => [name, (times.find((ms) => ms > movedMs) ?? Infinity) - movedMs] as const,
        );
      await world.until(() => followMs().every(([, ms]) => ms < Infinity), 'all programs to follow');
      expect(followMs().filter(([, ms]) => ms > FOLLOW_MS_MAX)).toEqual([]);

      const sentCount = present(steps['producer'], 'the producer').length;
      await world.until(() => read.length > sentCount, 'the records of the fault');
      expect(read).toEqual(read.map((_, index) => `${index}`));
    },
  );

  test('an idle consumer, an idle producer and one without acknowledgements leave a frozen leader', async () => {
    const world = new GroupWorld(54);
    await world.open(1);
    const leader = present(leaderAt(world, 1), 'the leader');
    const firstMs = new Map<string | null, number>();
    let phase: 'before' | 'moved' = 'before';
    clientMachine(world.world, HOST, (_, ports) => {
      const connect = () => new Client(ports, { bootstrap: BOOTSTRAP[protocol] });
      const idle = connect().producer({ value });
      const unconfirmed = connect().producer({ value, acks: 0, idempotent: false });
      const read = async (): Promise<void> => {
        for await (const record of connect().consumer({ assignments: [{ topic: 't', from: 'earliest' }], value }))
          if (!firstMs.has(record.value)) firstMs.set(record.value, world.world.nowMs);
      };
      const write = async (): Promise<void> => {
        for (const producer of [idle, unconfirmed]) await producer.send('t', { value: 'before' });
        while (phase !== 'moved') await sleep(ports, 10);
        const sent = idle.send('t', { value: 'idle' });
        while (!firstMs.has('acks 0'))
          await Promise.all([unconfirmed.send('t', { value: 'acks 0' }), sleep(ports, 50)]);
        await sent;
      };
      Promise.all([read(), write()]).catch((error) => world.world.fail(error));
    }).start();
    await world.run(3_000);
    FAULTS['is frozen'](world, leader);
    await world.until(() => leaderAt(world, (leader % 3) + 1) !== leader, 'a new leader');
    phase = 'moved';
    const movedMs = world.world.nowMs;
    await world.until(() => firstMs.size === 3, 'the records of both producers');
    expect(Math.max(...firstMs.values()) - movedMs).toBeLessThan(FOLLOW_MS_MAX);
  });

  test.each([12_000, 14_500])('a consumer that was idle for %i ms leaves a leader that is cut off', async (idleMs) => {
    const world = new GroupWorld(54);
    await world.open(1);
    const leader = present(leaderAt(world, 1), 'the leader');
    const witness = (leader % 3) + 1;
    let readMs = Infinity;
    clientMachine(world.world, HOST, (_, ports) => {
      new Client(ports, { bootstrap: BOOTSTRAP[protocol] })
        .consumer({ assignments: [{ topic: 't', from: 'earliest' }] })
        .run(() => {
          readMs = world.world.nowMs;
        })
        .catch((error) => world.world.fail(error));
    }).start();
    await world.run(idleMs);
    FAULTS['reaches only its clients'](world, leader);
    await world.until(() => leaderAt(world, witness) !== leader, 'a new leader');
    const movedMs = world.world.nowMs;
    const bootstrap = BOOTSTRAP[protocol].slice(witness - 1, witness);
    await world.asAdmin((_, ports) => new Client(ports, { bootstrap }).producer({ value }).send('t', { value: 'x' }));
    await world.until(() => readMs < Infinity, 'the record');
    expect(readMs - movedMs).toBeLessThan(FOLLOW_MS_MAX);
  });

  test('consumers and a worker start although a refresh fails', async () => {
    const world = new GroupWorld(54);
    await world.open(1);
    await world.asAdmin(endRetention);
    const served = new Set<string>();
    clientMachine(world.world, HOST, (_, ports) => {
      const client = new Client(ports, { bootstrap: BOOTSTRAP[protocol] });
      const run = async (): Promise<void> => {
        await client.producer({ value }).send('t', { value: 'x' });
        for (const id of BROKER_IDS) world.world.network.partition(HOST, brokerHost(id));
        await Promise.all([
          client
            .consumer({ group: 'g', topics: ['t'], autoOffsetReset: 'earliest' })
            .run(() => void served.add('member')),
          client.worker('t', { group: 'workers', from: 'earliest' }, () => void served.add('worker')).ready,
          client.consumer({ assignments: [{ topic: 't', from: 'earliest' }] }).run(() => void served.add('assigned')),
          sleep(ports, 6_000).then(() => world.world.network.healAll()),
        ]);
      };
      run().catch((error) => world.world.fail(error));
    }).start();
    await world.until(() => served.size === 3, 'all programs');
    expect(served).toEqual(new Set(['member', 'assigned', 'worker']));
  });

  test('a join that waits for its group is not repeated because one broker names a former coordinator', async () => {
    // The seed decides how often a look meets the stale broker. Others need from 4 to 13 lookups.
    const world = new GroupWorld(55);
    await world.open(1);
    const stale = present(leaderAt(world, 1), 'the leader');
    const group = await world.asAdmin((client) => coordinatedBy(client, stale, 'group'));
    FAULTS['reaches only its clients'](world, stale);
    await world.until(() => leaderAt(world, (stale % 3) + 1) !== stale, 'a new leader');
    await world.run(1_000);
    const { joins, lookups } = await world.asAdmin(async (_, ports) => {
      const { client, counts } = countingClient(ports, protocol);
      let coordinator = new Coordinator(partsOf(client), group);
      while ((await coordinator.brokerId({ timeoutMs: 5_000 })) === stale) {
        partsOf(client).calls.passOn();
        coordinator = new Coordinator(partsOf(client), group);
      }
      const request = JoinGroupRequest.create({
        groupId: group,
        instanceId: 'static',
        sessionTimeoutMs: 10_000,
        rebalanceTimeoutMs: 10_000,
        protocolType: 'test',
        protocols: [{ name: 'test', metadata: new Uint8Array() }],
      });
      counts.lookups = 0;
      await coordinator.askUntil(ApiService.joinGroup, request, ({ errorCode }) => errorCode, { timeoutMs: 10_000 });
      return { joins: coordinator.unansweredCalls + 1, lookups: counts.lookups };
    });
    expect(joins).toBe(1);
    // The first generation waits 3 s. Each look of that time asks one broker, or two if the first disagrees.
    expect(lookups).toBeGreaterThan(4);
    expect(lookups).toBeLessThanOrEqual(10);
  });

  test('a new client does not wait for a silent broker of its bootstrap list', async () => {
    const world = new GroupWorld(54);
    await world.open(1);
    const silent = (present(leaderAt(world, 1), 'the leader') % 3) + 1;
    const group = await world.asAdmin((client) => coordinatedBy(client, (silent % 3) + 1, 'group'));
    world.world.network.partition(brokerHost(silent), HOST);
    const times: number[] = [];
    clientMachine(world.world, HOST, (_, ports) => {
      const startMs = ports.clock.nowMs();
      // Each client begins at a random broker.
      for (let count = 0; count < 6; count++) {
        const connect = () => new Client(ports, { bootstrap: BOOTSTRAP[protocol] });
        const coordinator = new Coordinator(partsOf(connect()), group);
        Promise.all([
          connect().producer({ value }).send('t', { value: 'x' }),
          coordinator.brokerId({ timeoutMs: 30_000 }),
        ]).then(
          () => times.push(ports.clock.nowMs() - startMs),
          (error) => world.world.fail(error),
        );
      }
    }).start();
    await world.until(() => times.length === 6, 'all clients');
    expect(Math.max(...times)).toBeLessThan(FOLLOW_MS_MAX);
  });

  test('a refresh asks the brokers that keep the client waiting, if the only other one is down', async () => {
    const world = new GroupWorld(54);
    await world.open(1);
    const tookMs = await world.asAdmin(async (_, ports) => {
      const { metadata: cached } = partsOf(new Client(ports, { bootstrap: BOOTSTRAP[protocol] }));
      await cached.refresh();
      world.world.brokers.get(3)?.kill();
      const startMs = ports.clock.nowMs();
      await cached.refresh([BOOTSTRAP[protocol].slice(0, 2).map((address) => address.replace('kafka://', ''))]);
      return ports.clock.nowMs() - startMs;
    });
    expect(tookMs).toBeLessThan(FOLLOW_MS_MAX);
  });

  test('a burst of calls that all brokers answer late is not multiplied', async () => {
    const world = new GroupWorld(54);
    await world.open(1);
    const burst = await startBurst(world, protocol, () => {
      for (const id of BROKER_IDS)
        world.world.network.setQuality(HOST, brokerHost(id), { startMs: 1_000, endMs: 1_001 });
    });
    await world.until(() => burst.endMs !== undefined, 'all commits');
    // Each call needs one.
    expect(burst.lookups()).toBeGreaterThanOrEqual(BURST);
    expect(burst.lookups()).toBeLessThan(1.5 * BURST);
  });

  test('a burst of calls leaves a coordinator whose disk hangs', async () => {
    const world = new GroupWorld(54);
    await world.open(1);
    const leader = present(leaderAt(world, 1), 'the leader');
    const burst = await startBurst(world, protocol, () => FAULTS['has a hanging disk'](world, leader));
    await world.until(() => leaderAt(world, (leader % 3) + 1) !== leader, 'a new leader');
    const movedMs = world.world.nowMs;
    await world.until(() => burst.endMs !== undefined, 'all commits');
    expect(burst.endMs).toBeGreaterThan(movedMs);
    expect(burst.endMs).toBeLessThan(movedMs + 2 * FOLLOW_MS_MAX);
  });

  test.each([1, 300])('a healthy cluster at a distance of %i ms gets few lookups, and each record once', async (ms) => {
    const world = new GroupWorld(54);
    await world.open(3);
    for (const id of BROKER_IDS) world.world.network.setQuality(HOST, brokerHost(id), { startMs: ms, endMs: ms + 1 });
    const counted: ReturnType<typeof countingClient>[] = [];
    let sentCount = 0;
    clientMachine(world.world, HOST, (_, ports) => {
      const [writer, reader] = [countingClient(ports, protocol), countingClient(ports, protocol)];
      counted.push(writer, reader);
      const write = async (): Promise<void> => {
        await writer.client.admin().createTopics([{ name: 'idle', partitions: 6, replicationFactor: 3 }]);
        reader.client
          .consumer({ assignments: [{ topic: 'idle', from: 'latest' }] })
          .run(() => undefined)
          .catch((error) => world.world.fail(error));
        const producer = writer.client.producer({ value });
        for (;;) {
          sentCount++;
          await producer.send('t', { value: 'x', partition: 0 });
          await sleep(ports, 200);
        }
      };
      write().catch((error) => world.world.fail(error));
    }).start();
    await world.run(20_000);
    for (const { counts } of counted) counts.lookups = 0;
    await world.run(10_000);
    const [writer, reader] = counted.map(({ counts }) => counts);
    expect(sentCount).toBeGreaterThan(10);
    expect(writer).toEqual({ lookups: 0, produces: sentCount });
    // Looks at 750 ms, and over gRPC whole refreshes at 5 s.
    expect(reader?.lookups).toBeLessThanOrEqual(18);
  });
});
