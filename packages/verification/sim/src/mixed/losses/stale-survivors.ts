/**
 * Lets the metadata that survives a lost quorum fall behind, in one of two ways:
 *
 * - `late-feeds`: all brokers run, but get no metadata.
 * - `absent-brokers`: one broker is down while the others go on. At the loss they change places, so the recovery knows
 *   only that broker, and the others return with newer metadata and more records.
 *
 * Only the state of brokers and partitions and the producer ids are lost. The workloads need their topics and configs.
 */
import { type MetadataOffset, type NodeId, present } from '@moldau/base';
import type { RecoveryPlan } from '@moldau/controller';
import { type ClusterImage, diffImages, type PartitionState } from '@moldau/metadata';
import { pick } from '../../pick.ts';
import { clientMachine, expectMoldauError } from '../../workloads/client-machine.ts';
import { runUntilContent } from '../../world/guarantee.ts';
import type { Machine } from '../../world/machine.ts';
import { brokerAddress } from '../../world/names.ts';
import { partitionsOfTopic } from '../../world/topic-partitions.ts';
import { CALL } from '../operator-requests.ts';
import { SHARED_TOPIC, type Stage } from '../stage.ts';
import { PRODUCER, SEND_CODES } from '../writers.ts';

const WAYS = ['none', 'late-feeds', 'absent-brokers', 'absent-brokers'] as const;
const MOVE_SHARE = 0.4;
const RESTART_SHARE = 0.5;
const STEP_MS_MAX = 6_000;
const PAUSE_MS_MAX = 1_500;

export class StaleSurvivors {
  /** Whether the recovered metadata lacks a committed entry. */
  isBehind = false;
  readonly #stage: Stage;
  /** The committed metadata up to the loss. */
  #images: readonly ClusterImage[] = [];
  #sourceOffset: MetadataOffset = 0;
  #absent: readonly Machine<unknown>[] = [];
  #resumptions: (() => void)[] = [];

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  /** @param controller the one that will survive */
  async fallBehind(controller: Machine<unknown> | undefined): Promise<void> {
    const { world, random } = this.#stage;
    await this.#awaitDefinitions();
    const way = pick(random, WAYS);
    if (way === 'none') return;
    const { state, key } = present(pick(random, partitionsOfTopic(world, SHARED_TOPIC)), 'a partition');
    const brokerId =
      pick(
        random,
        [state.leader, ...state.isr].filter((id) => world.brokers.has(id)),
      ) ?? -1;
    const broker = world.brokers.get(brokerId);
    if (broker === undefined) return;
    world.ring.add('world', 'info', 'the survivors fall behind', { way, brokerId });
    const { offset } = this.#stage.image;
    if (controller !== undefined) world.takeAway(controller);
    if (way === 'late-feeds') this.#resumptions = [...world.brokers.keys()].map((id) => world.feeds.holdBack(id));
    this.#leave([broker], 'kill');
    const isOut = (): boolean =>
      partitionsOfTopic(world, SHARED_TOPIC).some((each) => each.key === key && !each.state.isr.includes(brokerId));
    await world.runUntil(isOut, STEP_MS_MAX);
    const clients = [...world.brokers.keys()].filter((id) => id !== brokerId).map((id) => this.#newProducer(id));
    // The repair moves replicas too, and two lost moves could leave no known replica with all records.
    if (random.chance(MOVE_SHARE) && !this.#stage.has('lose-broker')) clients.push(this.#mover(state));
    for (const client of clients) client.start();
    await world.runFor(random.between(0, PAUSE_MS_MAX));
    if (random.chance(RESTART_SHARE)) await this.#restartOne();
    for (const client of clients) client.kill();
    if (definedOffset(this.#stage.images) <= offset) return;
    this.end();
    await this.#awaitDefinitions();
  }

  /** Called at the loss of the quorum. */
  strike(): void {
    const { world, images } = this.#stage;
    this.#images = [...images];
    const stale = this.#absent;
    const changesPlaces = stale.length > 0 && this.#resumptions.length === 0;
    this.#leave(changesPlaces ? [...world.brokers.values()].filter((each) => !stale.includes(each)) : [], 'power');
    for (const machine of stale) world.bringBack(machine);
  }

  /** If a loss of power has cost the source a topic or a config, the operator first starts the other brokers. */
  accepts({ kind, source }: RecoveryPlan): boolean {
    if (kind === 'found' && source.history.recoveryId === '') this.#sourceOffset = source.history.offset;
    if (source.history.offset >= definedOffset(this.#images) || this.#absent.length === 0) return true;
    this.end();
    return false;
  }

  /** Counts what the source of the recovery lacks. */
  count(): void {
    const { losses } = this.#stage;
    const source = present(
      this.#images.findLast(({ offset }) => offset <= this.#sourceOffset),
      'the source',
    );
    const last = present(this.#images.at(-1), 'the lost metadata');
    const { partitions } = diffImages(source, last);
    const differs = (part: (state: PartitionState) => unknown): number =>
      Number(partitions.some(({ before, after }) => before && String(part(before)) !== String(part(after))));
    this.isBehind = source !== last;
    losses.lostIsrChanges += differs(({ isr }) => isr.toSorted());
    losses.lostElections += differs(({ leader }) => leader);
    losses.lostMoves += differs(({ replicas }) => replicas.map(({ brokerId }) => brokerId));
    losses.lostProducerIds += Number(source.nextProducerId !== last.nextProducerId);
  }

  /** All brokers run and get metadata again. */
  end(): void {
    for (const resume of this.#resumptions.splice(0)) resume();
    for (const machine of this.#absent) this.#stage.world.bringBack(machine);
    this.#absent = [];
  }

  #leave(brokers: readonly Machine<unknown>[], how: 'kill' | 'power'): void {
    this.#absent = brokers;
    for (const machine of brokers) this.#stage.world.takeAway(machine, how);
  }

  #awaitDefinitions(): Promise<void> {
    const { world, images } = this.#stage;
    return runUntilContent(world, world.options.healMsMax, function* () {
      const offset = definedOffset(images);
      if (world.watch.observation.brokers.filter(({ image }) => image.offset >= offset).length < world.brokers.size)
        yield `a broker lacks the metadata up to ${offset}`;
    });
  }

  /** A broker takes a block of ids for its first producer. */
  #newProducer(brokerId: NodeId): Machine<unknown> {
    const { world } = this.#stage;
    const host = `newcomer-${brokerId}`;
    return clientMachine(
      world,
      host,
      (client) => {
        client
          .producer(PRODUCER)
          .send(SHARED_TOPIC, { partition: 0, key: `0/${host}`, value: host })
          .catch((error: unknown) => expectMoldauError(world, error, SEND_CODES))
          .catch((error: unknown) => world.fail(error));
      },
      [brokerAddress(brokerId)],
    );
  }

  #mover({ partition, replicas: before }: PartitionState): Machine<unknown> {
    const { world, random } = this.#stage;
    const ids = before.map(({ brokerId }) => brokerId);
    const spare = [...world.brokers.keys()].find((id) => !ids.includes(id));
    const replaced = pick(random, ids);
    const replicas = ids.map((id) => (id === replaced ? (spare ?? id) : id));
    return clientMachine(world, 'late-mover', (client) => {
      client
        .admin()
        .alterPartitionReassignments([{ topic: SHARED_TOPIC, partition, replicas }], CALL)
        .catch((error: unknown) => expectMoldauError(world, error, ['INVALID_REPLICA_ASSIGNMENT']))
        .catch((error: unknown) => world.fail(error));
    });
  }

  /** Causes further elections, and a broker epoch that the survivors do not know. */
  async #restartOne(): Promise<void> {
    const { world, random } = this.#stage;
    const machine = present(
      pick(
        random,
        [...world.brokers.values()].filter(({ isAway }) => !isAway),
      ),
      'a broker',
    );
    world.takeAway(machine, 'kill');
    world.bringBack(machine);
    await world.runFor(random.between(0, PAUSE_MS_MAX));
  }
}

const defining = new WeakMap<ClusterImage, boolean>();

/** Returns the offset of the last change of topics, configs, ACLs or the cluster's folder in the bucket. */
function definedOffset(images: readonly ClusterImage[]): MetadataOffset {
  const last = images.findLast((image, index) => {
    const before = images[index - 1];
    const defines = defining.get(image) ?? (before === undefined || changesDefinitions(before, image));
    defining.set(image, defines);
    return defines;
  });
  return last?.offset ?? 0;
}

function changesDefinitions(before: ClusterImage, after: ClusterImage): boolean {
  const { partitions, topicsDeleted, configs, acls } = diffImages(before, after);
  return (
    before.storeId !== after.storeId ||
    topicsDeleted.length + acls.length > 0 ||
    configs.some(({ type }) => type !== 'founding') ||
    partitions.some((each) => each.before === undefined)
  );
}
