import { type KeyValueChange, type KeyValueStore, type NodeId, type Ports, utf8Decode, utf8Encode } from '@moldau/base';
import { type ReplicaName, replicaDirectoryName } from '@moldau/log';
import type { ClusterDelta, PartitionState } from '@moldau/metadata';
import { incarnationNumber } from '../incarnation-number.ts';

/**     ~released/<topic id>-<partition>-<incarnation>   the wall time in ms, in decimal */
const KEYS = { from: '~released/', to: '~released0' };
/** Time for which a proof outlasts its log. A crash before the removal of its files would leave them without one. */
const KEPT_MS = 600_000;
/** More than the replicas of a broker. Proofs pile up only while a data directory is offline; the oldest then go. */
const PROOFS_MAX = 500_000;

type LedgerPorts = Pick<Ports, 'clock' | 'stopProcess'>;

/**
 * The proofs that replicas of this broker are no longer needed. That the metadata lacks a replica is no proof, since it
 * may have gone back. The broker must have seen the change that deleted the topic or moved the replica away.
 *
 * Proofs lie in the store of the metadata, and are written before it. So a crash that loses one also loses the change,
 * which the broker then sees again.
 */
export class ReleaseLedger {
  readonly #ports: LedgerPorts;
  readonly #store: KeyValueStore;
  readonly #nodeId: NodeId;
  readonly #proofs = new Map<string, { readonly wallMs: number; readonly nowMs: number }>();
  #writing: Promise<void> = Promise.resolve();

  private constructor(ports: LedgerPorts, store: KeyValueStore, nodeId: NodeId) {
    this.#ports = ports;
    this.#store = store;
    this.#nodeId = nodeId;
  }

  static async open(ports: LedgerPorts, store: KeyValueStore, nodeId: NodeId): Promise<ReleaseLedger> {
    const ledger = new ReleaseLedger(ports, store, nodeId);
    for await (const [key, value] of store.entries(KEYS))
      ledger.#proofs.set(key, { wallMs: Number(utf8Decode(value)), nowMs: ports.clock.nowMs() });
    return ledger;
  }

  /** Resolves when all writes so far have ended. */
  get written(): Promise<void> {
    return this.#writing;
  }

  /** Returns the wall time at which the replica was released; undefined without a proof. */
  releasedMs(replica: ReplicaName): number | undefined {
    return this.#proofs.get(keyOf(replica))?.wallMs;
  }

  /**
   * Must see each change of the metadata, also while the broker catches up.
   *
   * @param writtenMs the time of the change, if known. A proof that a crash has lost thus comes back with its old time,
   * and still covers the folder that was set aside because of it.
   */
  applied({ partitions, topicsDeleted, mayBeRewound }: ClusterDelta, writtenMs: number = Infinity): void {
    const deleted = topicsDeleted.flatMap((topic) => topic.partitions.map((before) => ({ before, after: undefined })));
    const changes: KeyValueChange[] = [];
    for (const { before, after } of [...deleted, ...partitions]) {
      if (before?.replicas === after?.replicas) continue;
      const [old, now] = [this.#ownKey(before), this.#ownKey(after)];
      if (now !== undefined && this.#proofs.delete(now)) changes.push({ key: now, value: undefined });
      if (old === undefined || old === now || mayBeRewound) continue;
      const wallMs = Math.floor(Math.min(writtenMs, this.#proofs.get(old)?.wallMs ?? this.#ports.clock.wallMs()));
      this.#proofs.set(old, { wallMs, nowMs: this.#ports.clock.nowMs() });
      changes.push({ key: old, value: utf8Encode(String(wallMs)) });
    }
    this.#write(changes);
    if (this.#proofs.size > PROOFS_MAX) this.#forget([...this.#proofs.keys()].slice(0, -PROOFS_MAX));
  }

  /** Forgets old proofs. Call it only when all data directories have acted on them. */
  prune(): void {
    const beforeMs = this.#ports.clock.nowMs() - KEPT_MS;
    this.#forget([...this.#proofs].flatMap(([key, { nowMs }]) => (nowMs < beforeMs ? key : [])));
  }

  #ownKey(state: PartitionState | undefined): string | undefined {
    const own = state?.replicas.find(({ brokerId }) => brokerId === this.#nodeId);
    if (state === undefined || own === undefined) return undefined;
    const { topicId, partition } = state;
    return keyOf({ topicId, partition, incarnation: incarnationNumber(own.incarnationId) });
  }

  #forget(keys: readonly string[]): void {
    for (const key of keys) this.#proofs.delete(key);
    this.#write(keys.map((key) => ({ key, value: undefined })));
  }

  #write(changes: readonly KeyValueChange[]): void {
    if (changes.length === 0) return;
    const written = this.#store.write(changes, { sync: false }).catch(this.#ports.stopProcess);
    this.#writing = this.#writing.then(() => written);
  }
}

function keyOf(replica: ReplicaName): string {
  return KEYS.from + replicaDirectoryName(replica);
}
