import { present } from '@moldau/base';
import type { Client } from '@moldau/client';
import { type KeyWrite, keyInPartition, OPERATION_HEADER, type Race, type RacedKey, Racer } from '@moldau/history';
import { versionText } from '@moldau/records';
import { pick } from '../../pick.ts';
import { clientMachine, expectMoldauError, sleep } from '../../workloads/client-machine.ts';
import type { Machine } from '../../world/machine.ts';
import { partitionsOfTopic } from '../../world/topic-partitions.ts';
import type { Stage } from '../stage.ts';
import { holdLeases, KEY_READ_CODES, LEASE_TOPIC } from './leases.ts';

/** The topics of the race, by their `key.index`. */
const TOPICS = { last: 'balances', history: 'accounts' };
const PARTITION_COUNT = 2;
/** Most calls race for the first key of a partition. The others rest for long enough to leave the index's memory. */
const KEY_PREFIXES = ['a', 'a', 'a', 'a', 'b', 'c'];
const HOSTS = ['k1', 'k2', 'k3'];
/** Calls that a client has in flight. It goes on reading while its writes wait for a deposed leader. */
const PENDING_MAX = 12;
/** All clients call at the same ticks, so that their calls overlap. */
const TICK_MS = 40;
const CALLS_PER_TICK = [0, 1, 1, 2];
/** A client gives up within a fault, or outlasts it. */
const TIMEOUTS_MS = [600, 1_500, 6_000];

/** Clients that race for a few keys of two topics with `key.index`, and for a lease. */
export class KeyRace {
  readonly machines: readonly Machine<Client>[];
  readonly topics: readonly string[] = Object.values(TOPICS);
  readonly #stage: Stage;
  readonly #race: Race;
  readonly #keys: readonly RacedKey[] = this.topics.flatMap((topic) =>
    Array.from({ length: PARTITION_COUNT }, (_, partition) => this.keysOf(topic, partition)).flat(),
  );
  /** The only keys that the clients use for now. */
  focus: readonly RacedKey[] | undefined;
  /** The hosts that only read for now. */
  readers: ReadonlySet<string> = new Set();

  constructor(stage: Stage) {
    const { world } = stage;
    let time = 0;
    this.#stage = stage;
    this.#race = {
      operations: stage.keyOperations,
      // Many events share a virtual time.
      now: () => ++time,
      onError: (error) => void expectMoldauError(world, error, ['OUTCOME_UNKNOWN', ...KEY_READ_CODES]),
    };
    this.machines = HOSTS.map((host, index) =>
      clientMachine(world, host, (client, ports, life) => {
        const name = `${host}-${life}`;
        const random = world.random.fork(`workload ${name}`);
        const racer = new Racer(client, this.#race, {
          name,
          random,
          timeoutMs: present(TIMEOUTS_MS[index], 'a limit'),
        });
        const race = async (): Promise<void> => {
          let pendingCount = 0;
          const call = async (): Promise<void> => {
            pendingCount++;
            await racer.call(this.focus ?? this.#keys, this.readers.has(host) ? ['get', 'history'] : undefined);
            pendingCount--;
          };
          for (; stage.loading || pendingCount > 0; await sleep(ports, TICK_MS + 1 - ((world.nowMs + 1) % TICK_MS)))
            for (
              let left = pick(random, CALLS_PER_TICK) ?? 0;
              left > 0 && stage.loading && pendingCount < PENDING_MAX;
              left--
            )
              call().catch((error: unknown) => world.fail(error));
        };
        stage.busy.add(host);
        Promise.all([race(), index > 0 && holdLeases(stage, { client, ports, random })])
          // Delivers the appends that it has given up.
          .then(() => client.close())
          .then(() => stage.busy.delete(host))
          .catch((error: unknown) => world.fail(error));
      }),
    );
  }

  keysOf(topic: string, partition: number): RacedKey[] {
    return KEY_PREFIXES.map((prefix) => ({
      topic,
      key: keyInPartition(prefix, { partition, partitionCount: PARTITION_COUNT }),
      hasHistory: topic === TOPICS.history,
    }));
  }

  async prepare(): Promise<void> {
    const stage = this.#stage;
    const configs = {
      durability: 'flushed',
      'segment.bytes': '4096',
      'min.cleanable.dirty.ratio': '0.01',
      'max.compaction.lag.ms': '1000',
      'delete.retention.ms': '500',
      ...(stage.world.bucket && { 'remote.storage.enable': 'true' }),
    };
    const topic = (name: string, keyIndex: string, partitions: number) => {
      return { name, partitions, replicationFactor: 3, configs: { ...configs, 'key.index': keyIndex } };
    };
    const raced = Object.entries(TOPICS).map(([keyIndex, name]) => topic(name, keyIndex, PARTITION_COUNT));
    await stage.errand('creator', ({ client }) =>
      client.admin().createTopics([...raced, topic(LEASE_TOPIC, 'last', 1)]),
    );
  }

  /** Reads each key once more, and shows all calls to the checkers, beside all that was replicated. */
  async audit(): Promise<void> {
    const stage = this.#stage;
    const { world, keyOperations: operations } = stage;
    await stage.errand('last-racer', async ({ client, insist }) => {
      const racer = new Racer(client, this.#race, { name: 'last', random: stage.random, timeoutMs: 5_000 });
      for (const key of new Map(this.#keys.map((each) => [each.topic + each.key, each])).values())
        await insist(() =>
          racer.call([key], ['history']).then(() => operations.at(-1)?.outcome !== 'failed' || undefined),
        );
    });
    world.ghost.audited({ kind: 'keys', operations, log: this.topics.flatMap((topic) => this.#writesOf(topic)) });
    world.check();
    if (stage.deposedCount > 0 && operations.some(({ outcome }) => outcome === 'conflict')) stage.effects.add('keys');
  }

  #writesOf(topic: string): KeyWrite[] {
    const { world } = this.#stage;
    return partitionsOfTopic(world, topic)
      .flatMap(({ key }) => world.ghost.partition(key)?.pastWithin({ start: 0 }) ?? [])
      .map(({ key, value, offset, epoch, headers }) => ({
        key: `${topic}/${key}`,
        operationId: headers?.[OPERATION_HEADER] ?? '',
        value: value === '' ? null : value,
        version: versionText({ offset, leaderEpoch: epoch }),
      }));
  }
}
