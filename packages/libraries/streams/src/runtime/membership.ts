import { present } from '@moldau/base';
import type { Consumer, HistoryCheck, PartitionName, ReceivedShare } from '@moldau/client';
import { assignGroup } from '../assignment/assign-group.ts';
import { decodeOrders, encodeUserData, type Orders, taskId } from '../assignment/user-data.ts';
import type { Subtopology } from '../topology/topology.ts';
import { TopologyError } from '../topology-error.ts';
import type { Context } from './context.ts';
import type { Role } from './local-task.ts';

/** Name of the assignor, by which tools recognize the group of an application. */
const ASSIGNOR_NAME = 'moldau-streams';
/** Members learn of a rebalance from their heartbeats, so these are frequent. */
const HEARTBEATS_PER_SESSION = 10;

/** The instance as a member of its group. It notes which tasks it should have, and the loop follows. */
export class Membership {
  readonly consumer: Consumer;
  orders: Orders = { standbys: [], warmUps: [], hosts: [] };
  /** Whether partitions were lost since the loop last discarded its work. */
  isLost = false;
  readonly #context: Context;
  readonly #onChange: () => void;
  readonly #subtopologies: ReadonlyMap<string, Subtopology>;
  #owned: readonly PartitionName[] = [];
  /** Partitions of the last assignment. They are owned when the consumer has their offsets. */
  #promised: readonly PartitionName[] = [];
  /** Includes a copy that becomes active, so that it stays open until its partitions are owned. */
  #standbys: ReadonlySet<string> = new Set();
  #isJoining = true;
  /** Set while the loop has not seen the last change. Resolves when it has followed. */
  #change: PromiseWithResolvers<void> | undefined;
  #isEnded = false;

  constructor(
    context: Context,
    hooks: {
      readonly caughtUp: () => readonly string[];
      readonly onChange: () => void;
      readonly history: (source: PartitionName) => HistoryCheck | undefined;
    },
  ) {
    const { settings, plan } = context;
    const { client, applicationId, sessionTimeoutMs, standbyCount } = settings;
    this.#context = context;
    this.#onChange = hooks.onChange;
    this.#subtopologies = new Map(
      plan.topology.subtopologies.flatMap((each) => each.sources.map((source) => [plan.names.of(source), each])),
    );
    this.consumer = client.consumer({
      group: applicationId,
      topics: [...this.#subtopologies.keys()],
      autoCommit: false,
      // Each task seeks to its start, and commits it.
      autoOffsetReset: 'none',
      onOffsetOutOfRange: settings.onOffsetOutOfRange,
      history: hooks.history,
      sessionTimeoutMs,
      heartbeatIntervalMs: Math.floor(sessionTimeoutMs / HEARTBEATS_PER_SESSION),
      assignors: [
        {
          name: ASSIGNOR_NAME,
          isCooperative: true,
          userData: () => this.#report(hooks.caughtUp()),
          assign: (members, counts) => assignGroup(members, counts, standbyCount),
          onAssignment: (share) => this.#assigned(share),
        },
      ],
      listener: {
        onAssigned: (partitions) => {
          this.consumer.pause(partitions);
          this.#own([...this.#owned, ...partitions]);
        },
        onRevoked: (partitions) => {
          this.#own(without(this.#owned, partitions));
          return this.#change?.promise;
        },
        onLost: () => {
          this.isLost = true;
          this.#promised = [];
          this.#own([]);
          return this.#change?.promise;
        },
      },
    });
  }

  get hasChanged(): boolean {
    return this.#change !== undefined;
  }

  get isRebalancing(): boolean {
    return this.#isJoining || this.hasChanged || this.#owned.length !== this.#promised.length;
  }

  /** Returns the name of the task that reads a partition. */
  taskOf({ topic, partition }: PartitionName): string {
    return taskId(this.#subtopologyOf(topic).name, partition);
  }

  /** Calls `apply` with the roles by task. Revoked partitions go to other members only after it has ended. */
  async follow(apply: (roles: ReadonlyMap<string, Role>) => Promise<void>): Promise<void> {
    const change = this.#change;
    this.#change = undefined;
    try {
      await apply(this.#roles());
    } finally {
      change?.resolve();
    }
  }

  /** Asks for the rebalance in which the warmed-up copies become active. */
  claimWarmUps(): void {
    this.orders = { ...this.orders, warmUps: [] };
    this.consumer.rejoin();
  }

  /** Leaves the group. The tasks must be closed. */
  async close(): Promise<void> {
    this.#isEnded = true;
    this.#change?.resolve();
    await this.consumer.close();
  }

  #roles(): ReadonlyMap<string, Role> {
    const roles = new Map<string, Role>();
    for (const subtopology of this.#context.plan.topology.subtopologies) {
      const { plan } = this.#context;
      const [store] = subtopology.stores;
      const count = store === undefined ? 0 : plan.topic(plan.names.changelog(store.name)).partitionCount;
      for (let partition = 0; partition < count; partition++) {
        const id = taskId(subtopology.name, partition);
        if (this.#standbys.has(id)) roles.set(id, { subtopology, partition, sources: [] });
      }
    }
    for (const source of this.#owned) {
      const id = this.taskOf(source);
      const sources = [...(roles.get(id)?.sources ?? []), source];
      roles.set(id, { subtopology: this.#subtopologyOf(source.topic), partition: source.partition, sources });
    }
    return roles;
  }

  #subtopologyOf(topic: string): Subtopology {
    return present(this.#subtopologies.get(topic), `the reader of ${topic}`);
  }

  #report(caughtUp: readonly string[]): Uint8Array {
    const { directory, plan, settings } = this.#context;
    this.#isJoining = true;
    const offsets = [...directory.checkpoints()]
      .map(([task, checkpoint]): [string, number] => [
        task,
        [...checkpoint.values()].reduce((sum, at) => sum + Number(at), 0),
      ])
      .filter(([, offset]) => offset > 0);
    const { revision, layout } = plan;
    return encodeUserData({
      instanceId: directory.instanceId,
      queryAddress: settings.queryAddress,
      revision,
      layout,
      caughtUp,
      offsets,
      canSort: true,
    });
  }

  #assigned({ userData, partitions, generation }: ReceivedShare): void {
    const { logger, counters, settings } = this.#context;
    const orders = decodeOrders(userData);
    const rejection =
      orders === undefined ? 'the leader of its group runs another version of @moldau/streams' : orders.refusal;
    if (orders === undefined || rejection !== undefined)
      throw new TopologyError(`this instance of ${settings.applicationId} cannot go on: ${rejection}`);
    if (orders.isOutdated) logger.warn('streams.topology_outdated', { generation });
    const active = [...new Set(partitions.map((each) => this.taskOf(each)))];
    logger.info('streams.assigned', { generation, active, standbys: orders.standbys, warmUps: orders.warmUps });
    counters.rebalances++;
    this.orders = orders;
    this.#standbys = new Set([...orders.standbys, ...active.filter((id) => this.#standbys.has(id))]);
    this.#promised = partitions;
    this.#isJoining = false;
    this.#own(this.#owned);
  }

  #own(partitions: readonly PartitionName[]): void {
    this.#owned = partitions;
    if (this.#isEnded) return;
    this.#change ??= Promise.withResolvers();
    this.#onChange();
  }
}

function without(partitions: readonly PartitionName[], others: readonly PartitionName[]): readonly PartitionName[] {
  return partitions.filter(
    ({ topic, partition }) => !others.some((each) => each.topic === topic && each.partition === partition),
  );
}
