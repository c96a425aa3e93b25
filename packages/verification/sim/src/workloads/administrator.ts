import { type LeaderEpoch, type Ports, topicPartitionKey } from '@moldau/base';
import { type Admin, type Client, type ClientErrorCode, MoldauError } from '@moldau/client';
import type { SimRandom } from '@moldau/sim-host';
import { newestImage, partitionsOf } from '../checkers/partition-state.ts';
import { pick } from '../pick.ts';
import { tierConfigs } from '../tiering.ts';
import type { Machine } from '../world/machine.ts';
import { AGED_TOPIC, COMPACTED_TOPIC, FLUSHED_TOPIC, REPLICATED_TOPIC, RISKED_TOPIC } from '../world/topics.ts';
import { ageTopic, hasAgedTopic } from './aged-topic.ts';
import { clientMachine, expectMoldauError, sleep } from './client-machine.ts';
import type { WorkloadContext } from './context.ts';

const REPLICATION_FACTOR = 3;
/** Maximum number of temporary topics at a time. */
const TEMPORARY_TOPICS_MAX = 2;
const PARTITIONS_MAX = 4;
/** Share of temporary topics with retention, and of runs that start with such a topic. */
const RETENTION_SHARE = 0.5;
/**
 * Retention configs with the smallest segments. The first exceeds its size limit with every closed segment, the second
 * exceeds its age limit after seconds, and the third deletes nothing during a run, whatever the clocks show.
 */
const RETENTIONS: readonly Readonly<Record<string, string>>[] = [
  { 'segment.bytes': '4096', 'retention.bytes': '1' },
  { 'segment.bytes': '4096', 'retention.ms': '3000' },
  { 'segment.bytes': '4096', 'retention.ms': '3600000' },
];
/** A retention that no record reaches during a run. Every wrong clock is off by at least as much. */
const UNTOUCHED: Readonly<Record<string, string>> = { 'retention.ms': '3600000' };
/** Settings of the topic `risked`. One replica is enough there, so few replicas remain eligible as leaders. */
const RISKED: Readonly<Record<string, string>> = { ...UNTOUCHED, 'min.insync.replicas': '1' };
const AGED: Readonly<Record<string, string>> = { ...UNTOUCHED, 'mirror.state': 'mirroring' };
/** The smallest segments, so that the cleaner has work within a run. */
const COMPACTED: Readonly<Record<string, string>> = {
  ...UNTOUCHED,
  'cleanup.policy': 'compact',
  'segment.bytes': '4096',
  'min.cleanable.dirty.ratio': '0.01',
};
const TIMEOUT_MS = 5_000;
const RETRY_MS = 200;
/** Longest pause between two requests that change nothing. */
const ASK_MS_MAX = 500;
/** The response to an earlier attempt was lost, or too few brokers are available for the replicas. */
const CREATE_CODES: readonly ClientErrorCode[] = ['TOPIC_ALREADY_EXISTS', 'INVALID_REPLICATION_FACTOR'];
/**
 * Expected rejections of other operations: the client repeated a deletion whose response was lost; too few brokers are
 * available; the partition has no leader, or not the announced one, for longer than the client waits; or a topic with
 * weaker guarantees has lost the records that were to be deleted.
 */
export const ACT_CODES: readonly ClientErrorCode[] = [
  'UNKNOWN_TOPIC_OR_PARTITION',
  'INVALID_REPLICATION_FACTOR',
  'LEADER_NOT_AVAILABLE',
  'NOT_LEADER_OR_FOLLOWER',
  'OFFSET_NOT_AVAILABLE',
  'OFFSET_OUT_OF_RANGE',
];

/** A tiered topic stays unless its last records reach the bucket, and a storage coordinator answers. */
export const TIERED_DELETION_CODES: readonly ClientErrorCode[] = ['KAFKA_STORAGE_ERROR', 'NOT_CONTROLLER'];

/** Share of `min.insync.replicas` changes that wait until some broker's metadata lags, and the longest such wait. */
const LATE_SHARE = 0.5;
const LATE_MS_MAX = 3_000;
/** Config changes of a topic under load. Changing back to `flushed` is rejected. */
const TOPIC_CHANGES = [
  { setting: 'retention.bytes', value: '1' },
  { setting: 'retention.bytes', value: '-1' },
  { setting: 'retention.ms', value: '3000' },
  { setting: 'retention.ms', value: '3600000' },
  { setting: 'durability', value: 'replicated' },
  { setting: 'durability', value: 'flushed' },
] as const;
/** From one replica to all. With all, one stopped broker stops the topic. */
const MIN_ISRS = ['1', '2', '3'];

/** A crash makes a replica of a `replicated` topic ineligible, so such a topic is without a leader more often. */
function riskedDurability(uncleanEveryMs: number): 'flushed' | 'replicated' {
  return uncleanEveryMs % 3 === 0 ? 'flushed' : 'replicated';
}

/** Creates the lasting topics, then runs one administrative operation after another. */
export class AdministratorWorkload {
  readonly machine: Machine<Client>;
  readonly #context: WorkloadContext;
  readonly #random: SimRandom;
  #topicCount = 0;
  ready = false;

  constructor(context: WorkloadContext) {
    this.#context = context;
    this.#random = context.world.random.fork('workload admin');
    this.machine = clientMachine(context.world, 'admin', (client, ports) => {
      const admin = client.admin();
      const runs = [
        this.#run(client, admin, ports),
        this.#changeMinIsr(admin, ports),
        this.#changeTopics(admin, ports),
        this.#ask(admin, ports),
      ];
      for (const run of runs) run.catch((error: unknown) => context.world.fail(error));
    });
  }

  async #run(client: Client, admin: Admin, ports: Ports): Promise<void> {
    const { world, topics } = this.#context;
    const { uncleanEveryMs, tombstoneMs } = world.options;
    if (hasAgedTopic(world.options)) {
      while (!(await this.#create(admin, AGED_TOPIC, 'flushed', AGED))) await sleep(ports, RETRY_MS);
      topics.agedProducers = await ageTopic(world, client, ports);
    }
    const compacted = {
      ...COMPACTED,
      'delete.retention.ms': String(tombstoneMs),
      // In half of the seeds with short-lived tombstones, the cleaner also closes and compacts last segments.
      ...(tombstoneMs % 2 === 1 && { 'max.compaction.lag.ms': String(tombstoneMs) }),
    };
    while (!this.ready) {
      this.ready =
        (await this.#create(admin, FLUSHED_TOPIC, 'flushed', UNTOUCHED)) &&
        (await this.#create(admin, REPLICATED_TOPIC, 'replicated', UNTOUCHED)) &&
        (tombstoneMs === 0 || (await this.#create(admin, COMPACTED_TOPIC, 'flushed', compacted))) &&
        (uncleanEveryMs === 0 || (await this.#create(admin, RISKED_TOPIC, riskedDurability(uncleanEveryMs), RISKED)));
      await sleep(ports, RETRY_MS);
    }
    // Created at the start, because a segment takes time to fill.
    if (this.#random.chance(RETENTION_SHARE)) await this.#try(() => this.#createTemporary(admin, this.#retention()));
    else if (world.options.backups !== undefined) await this.#try(() => this.#createTemporary(admin, {}));
    for (;;) {
      await sleep(ports, this.#random.between(0, 2 * this.#context.world.options.adminEveryMs));
      if (this.#context.loading) await this.#try(() => this.#act(admin));
    }
  }

  /** Runs beside the other operations, and more often: its effect depends on what happens right after each change. */
  async #changeMinIsr(admin: Admin, ports: Ports): Promise<void> {
    const { world, topics } = this.#context;
    const random = world.random.fork('workload min.insync.replicas');
    while (world.options.minIsrEveryMs > 0) {
      await sleep(ports, random.between(0, 2 * world.options.minIsrEveryMs));
      if (random.chance(LATE_SHARE))
        await new Promise<void>((resolve) => world.atMoment(() => world.feeds.isAnyLate, LATE_MS_MAX, resolve));
      const name = pick(random, topics.names());
      const value = pick(random, MIN_ISRS);
      if (!this.#context.loading || !this.ready || name === undefined) continue;
      const change = { type: 'topic', name, setting: 'min.insync.replicas', value } as const;
      await this.#try(async () => {
        await admin.alterConfigs([change], { timeoutMs: TIMEOUT_MS });
        world.coverage.minIsrChanges++;
      });
    }
  }

  /** Changes temporary topics only, because the lasting ones are read from their start throughout the run. */
  async #changeTopics(admin: Admin, ports: Ports): Promise<void> {
    const { world } = this.#context;
    const random = world.random.fork('workload topic changes');
    while (world.options.topicChangeEveryMs > 0) {
      await sleep(ports, random.between(0, 2 * world.options.topicChangeEveryMs));
      if (!this.#context.loading || !this.ready) continue;
      const name = pick(random, this.#temporaryTopics());
      const change = pick(random, TOPIC_CHANGES);
      if (name === undefined) await this.#try(() => this.#createTemporary(admin, { 'segment.bytes': '4096' }));
      else if (change !== undefined) await this.#changeTopic(admin, name, change);
    }
  }

  async #changeTopic(admin: Admin, name: string, change: (typeof TOPIC_CHANGES)[number]): Promise<void> {
    const { world } = this.#context;
    try {
      await admin.alterConfigs([{ type: 'topic', name, ...change }], { timeoutMs: TIMEOUT_MS });
      world.coverage.topicChanges++;
    } catch (error) {
      expectMoldauError(world, error, change.value === 'flushed' ? [...ACT_CODES, 'INVALID_CONFIG'] : ACT_CODES);
    }
  }

  /** Sends requests that change nothing, often. A deposed controller that does not know it yet must not answer them. */
  async #ask(admin: Admin, ports: Ports): Promise<void> {
    const random = this.#context.world.random.fork('workload questions');
    const topic = { name: 'only-asked-for', partitions: 1, replicationFactor: REPLICATION_FACTOR };
    for (;;) {
      await sleep(ports, random.between(0, ASK_MS_MAX * this.#context.world.options.pace));
      if (!this.#context.loading || !this.ready) continue;
      await this.#try(
        async () => void (await admin.createTopics([topic], { timeoutMs: TIMEOUT_MS, validateOnly: true })),
      );
    }
  }

  async #try(act: () => Promise<void>): Promise<void> {
    try {
      await act();
    } catch (error) {
      expectMoldauError(this.#context.world, error, ACT_CODES);
    }
  }

  async #create(
    admin: Admin,
    name: string,
    durability: 'flushed' | 'replicated',
    others: Readonly<Record<string, string>> = {},
  ): Promise<boolean> {
    const { options } = this.#context.world;
    const { partitionsPerTopic, segmentBytes } = options;
    const partitions = name === AGED_TOPIC ? 1 : partitionsPerTopic;
    const configs = { durability, 'segment.bytes': String(segmentBytes), ...tierConfigs(options, name), ...others };
    try {
      await admin.createTopics([{ name, partitions, replicationFactor: REPLICATION_FACTOR, configs }], {
        timeoutMs: TIMEOUT_MS,
      });
    } catch (error) {
      // If the topic exists, the response to an earlier attempt was lost.
      if (expectMoldauError(this.#context.world, error, CREATE_CODES).code !== 'TOPIC_ALREADY_EXISTS') return false;
    }
    this.#context.topics.set(name, partitions);
    return true;
  }

  async #act(admin: Admin): Promise<void> {
    const acts = [
      () => this.#createTemporary(admin, this.#random.chance(RETENTION_SHARE) ? this.#retention() : {}),
      () => this.#deleteTemporary(admin),
      () => this.#deleteRecords(admin),
      () => this.#grow(admin),
      () => this.#configure(admin),
      () => admin.electLeaders('all', { timeoutMs: TIMEOUT_MS }),
    ];
    await acts[Math.floor(this.#random.between(0, acts.length))]?.();
  }

  #retention(): Readonly<Record<string, string>> {
    return pick(this.#random, RETENTIONS) ?? {};
  }

  async #createTemporary(admin: Admin, configs: Readonly<Record<string, string>>): Promise<void> {
    if (this.#temporaryTopics().length >= TEMPORARY_TOPICS_MAX) return;
    const durability = this.#random.chance(0.5) ? 'flushed' : 'replicated';
    await this.#create(admin, `passing-${++this.#topicCount}`, durability, configs);
  }

  async #deleteTemporary(admin: Admin): Promise<void> {
    const [name] = this.#temporaryTopics();
    if (name === undefined) return;
    this.#context.topics.remove(name);
    this.#context.world.ghost.markDeletionRequested(name);
    const { world } = this.#context;
    try {
      await admin.deleteTopics([name], { timeoutMs: TIMEOUT_MS });
    } catch (error) {
      // A broker with old metadata refuses with NOT_CONTROLLER. If time is up then, the client reports that refusal.
      expectMoldauError(world, error, [...ACT_CODES, 'NOT_CONTROLLER', ...(world.bucket ? TIERED_DELETION_CODES : [])]);
    }
  }

  /** Deletes the oldest records of one partition. */
  async #deleteRecords(admin: Admin): Promise<void> {
    const [name] = this.#temporaryTopics();
    if (name === undefined) return;
    const { world, topics } = this.#context;
    const partition = Math.floor(this.#random.between(0, topics.get(name)));
    const place = { topic: name, partition };
    const ends = [
      { ...place, at: 'earliest' },
      { ...place, at: 'latest' },
    ] as const;
    const [first, last] = await admin.listOffsets(ends, { timeoutMs: TIMEOUT_MS });
    if (first === undefined || last === undefined) return;
    const before = Math.floor(this.#random.between(Number(first.offset), Number(last.offset) + 1));
    const key = topicPartitionKey(world.ghost.topicIds.get(name) ?? '', partition);
    world.ghost.everKnown.get(key)?.deletionAsked(before, world.nowMs);
    const leaderEpoch = this.#leaderEpoch(key);
    const [start] = await admin.deleteRecords([{ ...place, before: BigInt(before) }], { timeoutMs: TIMEOUT_MS });
    if (start === undefined || start < BigInt(before))
      throw new Error(`${name}/${partition} starts at ${start} after records below ${before} were deleted`);
    // After a change of leader the check does not apply: the new leader may have been fenced when the old one confirmed
    // the deletion.
    if (leaderEpoch === this.#leaderEpoch(key)) world.ghost.deletionAnswered(key, before);
  }

  #leaderEpoch(key: string): LeaderEpoch | undefined {
    const image = newestImage(this.#context.world.watch.observation);
    return image && partitionsOf(image).find((each) => each.key === key)?.state.leaderEpoch;
  }

  async #grow(admin: Admin): Promise<void> {
    const { topics } = this.#context;
    const names = topics.names();
    const name = names[Math.floor(this.#random.between(0, names.length))];
    // A compacted topic refuses more partitions.
    if (name === undefined || name === COMPACTED_TOPIC) return;
    const partitions = topics.get(name) + 1;
    if (partitions > PARTITIONS_MAX) return;
    try {
      await admin.createPartitions([{ name, partitions }], { timeoutMs: TIMEOUT_MS });
    } catch (error) {
      if (!(error instanceof MoldauError) || error.code !== 'INVALID_PARTITIONS') throw error;
    }
    if (topics.get(name) > 0) topics.set(name, partitions);
  }

  async #configure(admin: Admin): Promise<void> {
    const changes = [
      { type: 'topic', name: FLUSHED_TOPIC, setting: 'max.message.bytes', value: '500000' },
      { type: 'topic', name: REPLICATED_TOPIC, setting: 'segment.ms', value: '60000' },
      { type: 'cluster', name: '', setting: 'replica.lag.time.max.ms', value: '3000' },
      { type: 'cluster', name: '', setting: 'replica.lag.time.max.ms', value: undefined },
    ] as const;
    const change = changes[Math.floor(this.#random.between(0, changes.length))];
    if (change === undefined || (change.type === 'cluster' && this.#context.world.options.lasting?.hasDefaultTimes))
      return;
    await admin.alterConfigs([change], { timeoutMs: TIMEOUT_MS });
  }

  #temporaryTopics(): string[] {
    return this.#context.topics.names().filter((name) => name.startsWith('passing-'));
  }
}
