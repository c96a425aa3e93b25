/**
 * Keeps faults within what the cluster promises to survive, so that every loss is a bug:
 *
 * - At most one broker's disk is destroyed or returns wrong data at a time. The next one is harmed only after it is
 *   repaired and every partition has all its replicas in sync again. A flipped bit may stay undetected, so after one no
 *   other broker's disk is harmed.
 * - At most one controller is without its disk or out of the quorum, until it is a voter again and has caught up. After
 *   a flipped bit, which a controller detects only when it starts, no other controller is harmed.
 * - A partition with durability `replicated` may stay without a leader if min.insync.replicas of its replicas crash
 *   before they are in sync again. It is then exempt until all its replicas are in sync, and the ghost records why. A
 *   directory that was offline reports its crash when it returns. The controllers do not know which replicas lie in it,
 *   so this counts as a crash of the broker at that time. So does a directory that returns as damaged, because it has
 *   failed while its broker ran.
 * - With min.insync.replicas=1, a partition may accept records on one replica alone. It is exempt too while that
 *   replica's disk is harmed.
 *
 * After an unclean election, the remaining records may lie on one replica, whatever min.insync.replicas says.
 *
 * The lowest min.insync.replicas since all replicas were last in sync counts: records written since then may lie on
 * that few replicas.
 */
import { NO_LEADER, type NodeId } from '@moldau/base';
import { type ClusterImage, effectiveMinIsr, type PartitionState, topicMinInsyncReplicas } from '@moldau/metadata';
import { partitionsOf } from '../checkers/partition-state.ts';
import type { World } from '../world/world.ts';

export class FaultBudget {
  readonly #world: World;
  /** The newest image of any controller. A controller that starts knows no committed entry until a leader names it. */
  #image: ClusterImage | undefined;
  /** The broker whose disk was harmed last, with its broker epoch at that time. */
  #harmedBroker: { readonly brokerId: NodeId; readonly brokerEpoch: number } | undefined;
  #rottenBroker: NodeId | undefined;
  #harmedController: NodeId | undefined;
  #rottenController: NodeId | undefined;
  /** Maps each broker that ever crashed to its broker epoch at its last crash. */
  readonly #crashes = new Map<NodeId, number>();
  /** Maps `topicId:partition` to the lowest min.insync.replicas since all replicas were in sync. */
  readonly #leastMinIsr = new Map<string, number>();
  /** Maps each crashed broker to the partitions in whose ISR it has been since, in a later epoch. */
  readonly #recovered = new Map<NodeId, Set<string>>();

  constructor(world: World) {
    this.#world = world;
    world.crashListeners.push((host) => this.#crashHappened(host));
    world.watch.imageListeners.push((image) => {
      this.#noteReturnedDirectories(this.#image, image);
      this.#image = image;
      this.#judge(image);
    });
  }

  /** Returns whether this broker's disk may be harmed now, and if so counts it as harmed. */
  takeBroker(brokerId: NodeId, isRot: boolean): boolean {
    if (this.#rottenBroker !== undefined && this.#rottenBroker !== brokerId) return false;
    if (this.#harmedBroker !== undefined && !this.#isWhole(this.#harmedBroker)) return false;
    // The image may show a full ISR before the leaders know it: acknowledgements that they wait for may still be in
    // flight.
    const image = this.#image;
    if (image === undefined || !this.#hasFullIsr()) return false;
    this.#harmedBroker = { brokerId, brokerEpoch: image.brokers.get(brokerId)?.brokerEpoch ?? -1 };
    if (isRot) {
      this.#rottenBroker = brokerId;
      // At its next start the broker may find that it can trust nothing in the directory, as after a crash.
      this.#crashed(brokerId);
    }
    return true;
  }

  /** Returns whether this controller may lose its disk or its vote now, and if so counts it as harmed. */
  takeController(nodeId: NodeId, isRot: boolean): boolean {
    if (this.#world.controllers.size === 1) return false;
    if (this.#rottenController !== undefined && this.#rottenController !== nodeId) return false;
    if (this.#world.nowMs < this.#world.votersSettledMs) return false;
    if (this.#harmedController !== undefined && !this.#isVoting(this.#harmedController)) return false;
    this.#harmedController = nodeId;
    if (isRot) this.#rottenController = nodeId;
    return true;
  }

  #crashHappened(host: string): void {
    const brokerId = [...this.#world.brokers].find(([, machine]) => machine.host === host)?.[0];
    if (brokerId !== undefined) this.#crashed(brokerId);
  }

  #crashed(brokerId: NodeId): void {
    const image = this.#image;
    if (image === undefined) return;
    this.#crashes.set(brokerId, image.brokers.get(brokerId)?.brokerEpoch ?? 0);
    this.#recovered.delete(brokerId);
    this.#judge(image);
  }

  #noteReturnedDirectories(before: ClusterImage | undefined, image: ClusterImage): void {
    for (const { brokerId, brokerEpoch, directories } of image.brokers.values()) {
      const previous = before?.brokers.get(brokerId);
      if (previous === undefined || previous.brokerEpoch === brokerEpoch) continue;
      const wasOffline = new Set(previous.offlineDirectories.map(({ directoryId }) => directoryId));
      const hasLost = ({ directoryId, verdict }: (typeof directories)[number]): boolean =>
        verdict === 'damaged' || (wasOffline.has(directoryId) && verdict !== 'clean');
      if (!directories.some(hasLost)) continue;
      this.#crashes.set(brokerId, previous.brokerEpoch);
      this.#recovered.delete(brokerId);
    }
  }

  /** Exempts partitions that may have lost records, and ends the exemption of partitions that are whole again. */
  #judge(image: ClusterImage): void {
    for (const { key, topicId, state } of partitionsOf(image)) {
      const ghost = this.#world.ghost.partition(key);
      const topic = image.topics.get(topicId);
      if (ghost === undefined || topic === undefined) continue;
      const isFull = state.isr.length === state.replicas.length;
      // What an unclean election has left lies on its leader alone, and on the replicas that have followed it since.
      const isAlone = ghost.outdated.size > 0 && state.isr.length === 1;
      const minIsr = isAlone ? 1 : effectiveMinIsr(topicMinInsyncReplicas(image, topic.name), state);
      const leastMinIsr = Math.min(minIsr, (isFull ? undefined : this.#leastMinIsr.get(key)) ?? minIsr);
      this.#leastMinIsr.set(key, leastMinIsr);
      const gone = ghost.flushed ? this.#harmedAlone(state, leastMinIsr) : this.#crashedReplicas(image, key, state);
      if (gone.length >= leastMinIsr)
        ghost.markExempt(
          `brokers ${gone} were harmed before they were in sync again, isr ${state.isr} elr ${state.elr}`,
        );
      else if (gone.length === 0 && state.leader !== NO_LEADER && isFull) ghost.promiseAgain();
    }
  }

  /** Returns the only eligible replica, if it may hold records alone and its disk cannot be trusted. */
  #harmedAlone({ isr, elr }: PartitionState, leastMinIsr: number): readonly NodeId[] {
    // The last member of an ISR moves to the ELR when it is fenced.
    const [only, ...others] = isr.length > 0 ? isr : elr;
    if (leastMinIsr > 1 || only === undefined || others.length > 0) return [];
    const isHarmed = this.#harmedBroker?.brokerId === only && !this.#isWhole(this.#harmedBroker);
    return isHarmed || this.#rottenBroker === only ? [only] : [];
  }

  /** Returns the replicas that have crashed and have not been in sync since. */
  #crashedReplicas(image: ClusterImage, key: string, state: PartitionState): readonly NodeId[] {
    const gone: NodeId[] = [];
    for (const [brokerId, epoch] of this.#crashes) {
      const recovered = this.#recovered.get(brokerId) ?? new Set<string>();
      this.#recovered.set(brokerId, recovered);
      const isBack = state.isr.includes(brokerId) && (image.brokers.get(brokerId)?.brokerEpoch ?? 0) > epoch;
      // A broker without a replica of this partition had nothing to lose.
      const isElsewhere = !state.replicas.some((replica) => replica.brokerId === brokerId);
      if (isBack || isElsewhere) recovered.add(key);
      if (!recovered.has(key)) gone.push(brokerId);
    }
    return gone;
  }

  #isWhole({ brokerId, brokerEpoch }: { readonly brokerId: NodeId; readonly brokerEpoch: number }): boolean {
    const image = this.#image;
    const broker = image?.brokers.get(brokerId);
    const disk = this.#world.brokers.get(brokerId)?.disk;
    // The broker is gone for good.
    if (disk === undefined) return this.#hasFullIsr();
    // An error that has not struck yet outlives a restart.
    if (disk.isFailing || disk.capacityBytes !== Infinity) return false;
    return broker !== undefined && broker.brokerEpoch > brokerEpoch && this.#hasFullIsr();
  }

  #hasFullIsr(): boolean {
    const image = this.#image;
    if (image === undefined) return false;
    for (const { key, state } of partitionsOf(image)) {
      if (this.#world.ghost.promised(key) === undefined && !this.#world.ghost.unsettled.has(key)) continue;
      if (state.isr.length < state.replicas.length) return false;
    }
    return true;
  }

  #isVoting(nodeId: NodeId): boolean {
    const { quorum } = this.#world.watch.observation;
    const own = quorum.find((view) => view.nodeId === nodeId);
    const leader = quorum.find((view) => view.role === 'leader');
    if (this.#world.dismissed.has(nodeId) || own === undefined || leader === undefined) return false;
    if (leader.votersIndex > leader.commitIndex) return false;
    const isVoter = leader.voters.some((voter) => voter.nodeId === nodeId && voter.directoryId === own.directoryId);
    return isVoter && own.persistedIndex >= leader.commitIndex;
  }
}
