import { type NodeId, type RpcListener, unaryHandler } from '@moldau/base';
import { BrokerChannels, MarkerSender, type TransactionEnd } from '@moldau/coordinators';
import type { ClusterImage } from '@moldau/metadata';
import { CoordinationService, type WriteTransactionMarkersRequest } from '@moldau/proto';
import { expect, test } from 'vitest';
import { BrokerWorld } from '../../support/broker-world.ts';

const NOT_LEADER = 6;

/** Two leaders that answer as the test wants, and a sender. */
class Leaders {
  readonly world: BrokerWorld;
  readonly requests: [NodeId, WriteTransactionMarkersRequest][] = [];
  /** Returns the error code of a marker. */
  respond: (brokerId: NodeId, partition: number) => number = () => 0;
  readonly sender: MarkerSender;
  readonly #leaders = new Map<string, number[]>([['t', [1, 2, 1]]]);
  readonly #fenced = new Set<NodeId>();

  constructor(seed: string) {
    this.world = new BrokerWorld(seed);
    const { clock, timers, logger, stopProcess } = this.world.client;
    const channels = new BrokerChannels(
      this.world.client,
      { purpose: 'coordination', clientId: 'test' },
      (id) => `client:${id}`,
    );
    this.sender = new MarkerSender({ clock, timers, stopProcess, logger, image: () => this.#image(), channels });
  }

  async open(): Promise<void> {
    for (const brokerId of [1, 2]) await this.world.settle(this.#listen(brokerId));
  }

  setLeaders(topic: string, leaders: number[] | undefined): void {
    if (leaders === undefined) this.#leaders.delete(topic);
    else this.#leaders.set(topic, leaders);
  }

  /** Runs with the sweeps that the broker makes. */
  async run(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += 100) {
      await this.world.run(100);
      this.sender.sweep();
    }
  }

  #listen(brokerId: NodeId): Promise<RpcListener> {
    const handler = unaryHandler(CoordinationService.writeTransactionMarkers, (request) => {
      this.requests.push([brokerId, request]);
      const results = request.markers.map(({ partitions }) => {
        return { errorCodes: partitions.map(({ partition }) => this.respond(brokerId, partition)) };
      });
      return Promise.resolve({ results });
    });
    return this.world.client.rpc.listen({ address: `client:${brokerId}`, listener: 'grpc', handlers: [handler] });
  }

  #image(): ClusterImage {
    const topics = Array.from(this.#leaders, ([name, leaders]) => {
      return [
        `id-${name}`,
        { name, topicId: `id-${name}`, partitions: leaders.map((leader) => ({ leader })) },
      ] as const;
    });
    const brokers = [1, 2].map(
      (id) => [id, { brokerId: id, fenced: this.#fenced.has(id), shuttingDown: false }] as const,
    );
    const topicIds = new Map(topics.map(([topicId, { name }]) => [name, topicId]));
    return { topics: new Map(topics), topicIds, brokers: new Map(brokers) } as unknown as ClusterImage;
  }
}

function endOf(producerId: number, partitions: readonly number[], topic = 't'): TransactionEnd {
  const end = { producerId, producerEpoch: 1, coordinatorEpoch: 5, committed: true, keepsEpoch: false };
  return { ...end, partitions: new Map([[topic, new Set(partitions)]]) };
}

test('markers: one request per broker has the markers of all transactions that end at the same time', async () => {
  const leaders = new Leaders('together');
  await leaders.open();
  const written: number[] = [];
  leaders.sender.send(endOf(7, [0, 1, 2]), { hasEnded: false }, () => written.push(7));
  leaders.sender.send(endOf(8, [0]), { hasEnded: false }, () => written.push(8));
  expect(leaders.sender.waiting).toBe(4);
  await leaders.run(100);
  expect(written.sort()).toEqual([7, 8]);
  expect(leaders.sender.waiting).toBe(0);
  const sent = leaders.requests.map(([brokerId, { markers }]) => [
    brokerId,
    markers.map(({ producerId, partitions }) => [producerId, partitions.map(({ partition }) => partition)]),
  ]);
  expect(sent.sort()).toEqual([
    [
      1,
      [
        [7, [0, 2]],
        [8, [0]],
      ],
    ],
    [2, [[7, [1]]]],
  ]);
});

test('markers: a marker follows its partition to the next leader', async () => {
  const leaders = new Leaders('moves');
  await leaders.open();
  leaders.respond = (brokerId) => (brokerId === 1 ? NOT_LEADER : 0);
  let isWritten = false;
  leaders.sender.send(endOf(7, [0]), { hasEnded: false }, () => {
    isWritten = true;
  });
  await leaders.run(5000);
  expect(isWritten).toBe(false);
  const tries = leaders.requests.length;
  expect(tries).toBeGreaterThan(3);
  expect(tries).toBeLessThan(15);
  leaders.setLeaders('t', [-1]);
  await leaders.run(3000);
  expect(leaders.requests).toHaveLength(tries);
  leaders.setLeaders('t', [2]);
  await leaders.run(1500);
  expect(isWritten).toBe(true);
});

test('markers: a deleted topic needs none, and a replaced coordinator sends none', async () => {
  const leaders = new Leaders('gone');
  await leaders.open();
  const written: string[] = [];
  leaders.respond = () => NOT_LEADER;
  leaders.sender.send(endOf(7, [0], 'gone'), { hasEnded: false }, () => written.push('gone'));
  leaders.sender.send(endOf(8, [0]), { hasEnded: false }, () => written.push('deleted later'));
  const coordinator = { hasEnded: false };
  leaders.sender.send(endOf(9, [1]), coordinator, () => written.push('replaced'));
  await leaders.run(500);
  expect(written).toEqual(['gone']);
  coordinator.hasEnded = true;
  leaders.setLeaders('t', undefined);
  await leaders.run(2000);
  expect(written).toEqual(['gone', 'deleted later']);
  expect(leaders.sender.waiting).toBe(0);
});

test('markers: a partition that has a newer epoch of the producer counts as written', async () => {
  const leaders = new Leaders('lost');
  await leaders.open();
  const INVALID_PRODUCER_EPOCH = 47;
  leaders.respond = (_, partition) => (partition === 0 ? INVALID_PRODUCER_EPOCH : 0);
  let isWritten = false;
  leaders.sender.send(endOf(7, [0, 2]), { hasEnded: false }, () => {
    isWritten = true;
  });
  await leaders.run(200);
  expect(isWritten).toBe(true);
});
