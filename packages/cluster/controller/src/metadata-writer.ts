/**
 * The only writer of the metadata, and the only reader of its log.
 *
 * Every node applies committed batches to `committed`. The active controller takes decisions on `projected`: the
 * committed image plus its own batches in flight. Requests therefore do not wait for one another, and each sees the
 * decisions before it. States: following -> leading (a new term) -> following. When leadership is lost, the projection
 * and all batches in flight are dropped. Batches that are committed after all return through the log. Waiting
 * requests fail with an unknown outcome.
 */
import {
  assert,
  type ClusterId,
  type ControllerEpoch,
  type MetadataOffset,
  NO_LEADER,
  type NodeId,
  type Ports,
  RequestError,
} from '@moldau/base';
import {
  advanceImage,
  applyBatch,
  type ClusterDelta,
  type ClusterImage,
  decodeBatch,
  decodeSnapshot,
  EMPTY_IMAGE,
  encodeBatch,
  encodeSnapshot,
  METADATA_BATCH_VERSION,
  markRecords,
} from '@moldau/metadata';
import type { MetadataRecord } from '@moldau/proto';
import type { Entry } from '@moldau/raft';
import type { Decision } from './managers/decision.ts';
import { pointRemovals } from './managers/mirror-points.ts';
import { countPartitions } from './managers/replication.ts';
import type { CommittedLog } from './metadata-feed/committed-log.ts';
import type { ElectionCause, LeadershipChange, QuorumListener, QuorumNode } from './quorum-node.ts';
import type { BatchCause } from './timeline/batch-events.ts';
import type { BatchOrigin } from './timeline/controller-timeline.ts';

/** Maximum number of requests in flight. Broker events are exempt: each broker has at most one of each kind. */
const IN_FLIGHT_MAX = 1_000;
/** A node needs up to 30 ms of processor time for a step over 1,000 partitions, and may share its core with others. */
const STALL_MS_PER_THOUSAND_PARTITIONS = 80;

/** A batch that is proposed, not committed, and applied to the projection. */
interface InFlight {
  readonly offset: MetadataOffset;
  readonly image: ClusterImage;
  readonly delta: ClusterDelta;
  readonly origin: BatchOrigin;
  readonly settle: { readonly done: () => void; readonly lost: (error: RequestError) => void };
  readonly settled: Promise<void>;
}

interface Leading {
  readonly term: ControllerEpoch;
  projected: ClusterImage;
  readonly inFlight: InFlight[];
}

/** Receiver of metadata changes. All calls are synchronous. */
export interface MetadataReactions extends Pick<QuorumListener, 'patienceMs'> {
  onApplied(image: ClusterImage, delta: ClusterDelta, origin: BatchOrigin): void;
  onSnapshot(image: ClusterImage): void;
  onLeading(term: ControllerEpoch, cause: ElectionCause): void;
  onFollowing(): void;
}

export class MetadataWriter implements QuorumListener {
  readonly #ports: Ports;
  readonly #log: CommittedLog;
  readonly #reactions: MetadataReactions;
  #quorum: QuorumNode | undefined;
  #committed: ClusterImage = EMPTY_IMAGE;
  #leading: Leading | undefined;
  /** Partitions in the committed image. */
  #partitionCount = 0;
  #batchesWritten = 0;
  #recordsWritten = 0;

  constructor(ports: Ports, log: CommittedLog, reactions: MetadataReactions) {
    this.#ports = ports;
    this.#log = log;
    this.#reactions = reactions;
  }

  /**
   * Connects the quorum. It loads its snapshot into this listener when it is opened, so it is attached after that and
   * before it starts.
   */
  attach(quorum: QuorumNode): void {
    this.#quorum = quorum;
  }

  get quorum(): QuorumNode {
    assert(this.#quorum !== undefined, 'the quorum is attached');
    return this.#quorum;
  }

  get committed(): ClusterImage {
    return this.#committed;
  }

  get projected(): ClusterImage {
    return this.#leading?.projected ?? this.#committed;
  }

  get clusterId(): ClusterId | undefined {
    return this.#quorum?.clusterId;
  }

  get leaderId(): NodeId {
    return this.#quorum?.state.leaderId ?? NO_LEADER;
  }

  get leading(): boolean {
    return this.#leading !== undefined;
  }

  /**
   * How long a node may be silent because of one step over all partitions. A timeout that ignored this would replace the
   * node, and that is another such step for all others.
   */
  get stallMsMax(): number {
    return Math.floor(this.#partitionCount / 1000) * STALL_MS_PER_THOUSAND_PARTITIONS;
  }

  get patienceMs(): number {
    return this.#reactions.patienceMs;
  }

  get isOverdue(): boolean {
    return this.#quorum?.machine?.isOverdue === true;
  }

  get inFlightCount(): number {
    return this.#leading?.inFlight.length ?? 0;
  }

  get written(): { readonly batches: number; readonly records: number } {
    return { batches: this.#batchesWritten, records: this.#recordsWritten };
  }

  /**
   * Takes a decision on the projection, and returns the response when it is committed.
   *
   * @throws RequestError from `decide`; NOT_CONTROLLER when this node does not lead and nothing was done;
   *   REQUEST_TIMED_OUT when it stopped leading meanwhile and the outcome is unknown
   */
  async submit<Response>(decide: (image: ClusterImage) => Decision<Response>, cause?: BatchCause): Promise<Response> {
    const leading = this.#requireLeading();
    if (leading.inFlight.length >= IN_FLIGHT_MAX) {
      throw new RequestError('REQUEST_TIMED_OUT', 'The controller is overloaded. Nothing was changed; try again.');
    }
    let decision: Decision<Response>;
    try {
      decision = decide(leading.projected);
    } catch (error) {
      // A rejection, too, depends on the state of this node.
      if (error instanceof RequestError) await this.#confirm(leading);
      throw error;
    }
    const { records, respond } = decision;
    const written = records.length > 0 ? this.write(records, cause) : undefined;
    const offset = leading.projected.offset;
    // A committed batch proves that this node led. A response without records needs a separate proof.
    await (written?.settled ?? this.#confirm(leading));
    return respond(offset);
  }

  /** Writes one batch that no request waits for. May only be called while leading. */
  write(decided: readonly MetadataRecord[], cause?: BatchCause): { readonly settled: Promise<void> } {
    const leading = this.#requireLeading();
    assert(this.#quorum !== undefined, 'a leader has a quorum');
    const timestampMs = this.#ports.clock.wallMs();
    const offset = this.#quorum.state.logEnd + 1;
    // A copy of this directory has the same id, but does not write in the same millisecond.
    const id = `${this.#quorum.directoryId}@${Math.floor(timestampMs)}`;
    const records = [...decided, ...markRecords(leading.projected, { epoch: leading.term, offset, id })];
    const batch = { version: METADATA_BATCH_VERSION, records, timestampMs };
    const apply = () => applyBatch(leading.projected, batch, { offset, epoch: leading.term });
    // Apply the batch before proposing it: a batch that cannot be applied here would stop every node that reads it from
    // the log.
    const applied = apply();
    // Many decisions can end a copy, and none may leave its mark behind.
    const removals = pointRemovals({ before: leading.projected, after: applied.image }, applied.delta);
    records.push(...removals);
    const { image, delta } = removals.length === 0 ? applied : apply();
    const { index, committed } = this.#quorum.propose(encodeBatch(records, timestampMs));
    assert(index === offset, 'a batch is proposed at the offset for which it was applied', { index, offset });
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    // A batch without a waiting request may be lost. A waiting request sees the rejection on the same promise.
    promise.catch(() => undefined);
    leading.projected = image;
    const settle = { done: resolve, lost: reject };
    leading.inFlight.push({ offset: index, image, delta, origin: { timestampMs, cause }, settled: promise, settle });
    this.#batchesWritten++;
    this.#recordsWritten += decided.length;
    // The log tells whether the batch was committed. This promise only tells when the outcome can no longer be known.
    committed.catch((error: unknown) => reject(error instanceof RequestError ? error : outcomeUnknown(error)));
    return { settled: promise };
  }

  /**
   * Resolves when this node is known to have led after this call, so that no other controller has changed the state
   * behind the response. Rejects with NOT_CONTROLLER.
   */
  confirmLeadership(): Promise<void> {
    assert(this.#quorum !== undefined, 'a leader has a quorum');
    return this.#quorum.confirmLeadership();
  }

  /**
   * Confirms a response without records. It depends on everything this node knows, including decisions that are not
   * committed yet.
   */
  async #confirm(leading: Leading): Promise<void> {
    await Promise.all([this.confirmLeadership(), leading.inFlight.at(-1)?.settled]);
  }

  onCommitted(entries: readonly Entry[]): void {
    for (const entry of entries) this.#apply(entry);
  }

  onSnapshot(bytes: Uint8Array): void {
    assert(this.#leading === undefined, 'a leader never loads a snapshot');
    const image = decodeSnapshot(bytes);
    assert(image.offset >= this.#committed.offset, 'a snapshot is not older than what is applied', {
      offset: image.offset,
    });
    this.#committed = image;
    this.#partitionCount = countPartitions(image).partitions;
    this.#log.reset(image);
    this.#reactions.onSnapshot(image);
  }

  takeSnapshot(): { readonly bytes: Uint8Array; readonly index: MetadataOffset } {
    return { bytes: encodeSnapshot(this.#committed), index: this.#committed.offset };
  }

  onLeadership(change: LeadershipChange): void {
    const before = this.#leading;
    this.#leading = undefined;
    if (before !== undefined) {
      for (const { offset, settle } of before.inFlight) {
        if (!change.leader && offset <= change.commitIndex) settle.done();
        else settle.lost(outcomeUnknown());
      }
      this.#reactions.onFollowing();
    }
    if (!change.leader) return;
    const { term, cause } = change;
    this.#leading = { term, projected: this.#committed, inFlight: [] };
    this.#reactions.onLeading(term, cause);
  }

  #apply({ index, term, kind, payload }: Entry): void {
    const at = { offset: index, epoch: term };
    const own = this.#leading?.inFlight[0];
    if (own?.offset === index && this.#leading?.term === term) {
      this.#leading.inFlight.shift();
      this.#append(at, payload, own.image);
      this.#applied(own.image, own.delta, own.origin);
      own.settle.done();
      return;
    }
    if (kind === 'data') {
      assert(this.#leading === undefined, 'only the leader writes in its term', { index, term });
      const batch = decodeBatch(payload);
      const { image, delta } = applyBatch(this.#committed, batch, at);
      this.#append(at, payload, image);
      this.#applied(image, delta, { timestampMs: batch.timestampMs, cause: undefined });
      return;
    }
    this.#append(at, new Uint8Array(), advanceImage(this.#committed, at));
    if (this.#leading?.inFlight.length === 0) this.#leading.projected = this.#committed;
  }

  #applied(image: ClusterImage, delta: ClusterDelta, origin: BatchOrigin): void {
    for (const { before } of delta.partitions) if (before === undefined) this.#partitionCount++;
    for (const { partitions } of delta.topicsDeleted) this.#partitionCount -= partitions.length;
    this.#reactions.onApplied(image, delta, origin);
  }

  #append(
    at: { readonly offset: MetadataOffset; readonly epoch: ControllerEpoch },
    bytes: Uint8Array,
    image: ClusterImage,
  ): void {
    assert(image.offset === at.offset, 'the image has the offset of its entry', { ...at, imageOffset: image.offset });
    this.#committed = image;
    this.#log.append({ ...at, bytes });
  }

  #requireLeading(): Leading {
    if (this.#leading === undefined) throw this.notController();
    return this.#leading;
  }

  /** Returns the rejection that names the active controller. */
  notController(): RequestError {
    const { leaderId, leaderAddress } = this.#quorum?.state ?? { leaderId: -1 };
    const where =
      leaderId < 0
        ? 'No controller is active now; try again in a moment.'
        : `Ask controller ${leaderId}${leaderAddress === undefined ? '' : ` at ${leaderAddress}`}.`;
    return new RequestError('NOT_CONTROLLER', `This node is not the active controller. ${where}`);
  }
}

/**
 * Never NOT_CONTROLLER: the client would repeat the request at the next controller, and learn for example that the
 * topic already exists.
 */
function outcomeUnknown(cause?: unknown): RequestError {
  const message =
    'This node stopped being the active controller before the change was committed; it may still be committed. Check whether it took effect before you try again.';
  return new RequestError('REQUEST_TIMED_OUT', message, { cause });
}
