/**
 * The metadata stream to one follower: a broker or another observer. States: waiting for the first request -> snapshot
 * (when the log no longer has the follower's position) -> following -> closed. It sends only committed and applied
 * batches, in order, within the follower's credit and the transport's buffer.
 *
 * A snapshot needs no copy: it is the immutable image of its moment.
 */
import type { ClusterId, MetadataOffset, NodeId, RpcStream, RpcStreamEvents } from '@moldau/base';
import {
  type ClusterImage,
  compareHistories,
  encodeBatch,
  historyOf,
  historyRefusal,
  imageToBatches,
  RECOVERY_ADVICE,
  recoveryIdOf,
  recoveryOffsetOf,
} from '@moldau/metadata';
import type { CommittedBatch, FollowMetadataRequest, FollowMetadataResponse, MetadataBatch } from '@moldau/proto';
import type { CommittedLog } from './committed-log.ts';

/** Maximum bytes of the batches in one message. A single larger batch is sent alone. */
const MESSAGE_BYTES_MAX = 256 * 1024;
/**
 * Credit that an entry costs besides its bytes, so that empty entries use credit too. Part of the contract
 * (controller.proto).
 */
const ENTRY_BYTES = 64;

/** State that a feed reads. */
export interface FeedSource {
  readonly image: ClusterImage;
  readonly log: CommittedLog;
  readonly clusterId: ClusterId;
  /** Whether this node knows a leader. A node that is cut off must not look like an idle one. */
  readonly inContact: boolean;
}

export class MetadataFeed implements RpcStreamEvents<FollowMetadataRequest> {
  readonly #source: FeedSource;
  readonly #stream: RpcStream<FollowMetadataResponse>;
  readonly #onEnd: (feed: MetadataFeed) => void;
  #followerId: NodeId = -1;
  /** The follower has every entry below this offset; undefined before its first request. */
  #nextOffset: MetadataOffset | undefined;
  /** Position claimed by the follower. It cannot be checked until this node reaches it. */
  #claimed: Pick<FollowMetadataRequest, 'appliedOffset' | 'appliedEpoch' | 'history'> | undefined;
  #snapshot:
    | { readonly image: ClusterImage; readonly batches: Iterator<MetadataBatch>; next: MetadataBatch | undefined }
    | undefined;
  #creditBytes = 0;
  #closed = false;

  constructor(source: FeedSource, stream: RpcStream<FollowMetadataResponse>, onEnd: (feed: MetadataFeed) => void) {
    this.#source = source;
    this.#stream = stream;
    this.#onEnd = onEnd;
  }

  get followerId(): NodeId {
    return this.#followerId;
  }

  onMessage(request: FollowMetadataRequest): void {
    if (this.#closed) return;
    this.#creditBytes += request.creditBytes;
    if (this.#nextOffset === undefined && this.#claimed === undefined) this.#begin(request);
    else this.pump(false);
  }

  onReady(): void {
    this.pump(false);
  }

  onClose(): void {
    this.#closed = true;
    this.#onEnd(this);
  }

  /**
   * Sends what the credit and the transport allow. With `idle`, it also sends the committed offset when there is
   * nothing else to send. A node that is cut off from the quorum does not know that offset, and its silence makes the
   * follower switch to another node.
   */
  pump(idle: boolean): void {
    if (this.#closed || !this.#placed()) return;
    while (this.#creditBytes > 0 && this.#stream.ready()) {
      if (this.#snapshot !== undefined) this.#sendSnapshotChunk();
      else if (!this.#sendBatches()) break;
    }
    if (
      idle &&
      this.#source.inContact &&
      this.#snapshot === undefined &&
      this.#stream.ready() &&
      this.#nextOffset === this.#source.log.endOffset
    ) {
      this.#stream.send(this.#batches([]));
    }
  }

  #begin(request: FollowMetadataRequest): void {
    this.#followerId = request.nodeId;
    const { clusterId } = this.#source;
    if (request.clusterId !== '' && clusterId !== '' && request.clusterId !== clusterId) {
      this.#reject(
        `Node ${request.nodeId} belongs to cluster ${request.clusterId}; these controllers serve ${clusterId}. Point it at its own controllers; ${RECOVERY_ADVICE}.`,
      );
      return;
    }
    if (
      request.history === undefined &&
      request.appliedOffset < recoveryOffsetOf(recoveryIdOf(this.#source.image)) &&
      request.appliedOffset > 0
    ) {
      // It would delete the replicas of topics that the recovered metadata lacks.
      this.#reject(
        `The quorum was recovered, and the version of node ${request.nodeId} cannot follow that. Upgrade it.`,
      );
      return;
    }
    this.#claimed = request;
    this.pump(true);
  }

  /** Finds the follower's position in the log as soon as this node can check it. */
  #placed(): boolean {
    if (this.#claimed === undefined) return this.#nextOffset !== undefined;
    const { appliedOffset: offset, appliedEpoch: epoch, history } = this.#claimed;
    const { log, image } = this.#source;
    const own = historyOf(image);
    if (history !== undefined && compareHistories(own, history) === 'differs') {
      this.#reject(historyRefusal({ quorum: own, broker: history }));
      return false;
    }
    // The follower has followed a node that is ahead of this one.
    if (offset >= log.endOffset) return false;
    const known = log.epochAt(offset);
    if (known !== undefined && known !== epoch) {
      this.#reject(
        `Node ${this.#followerId} has applied metadata offset ${offset} of epoch ${epoch}, which was committed here in epoch ${known}: its metadata comes from another history. Check that these are its controllers; ${RECOVERY_ADVICE}.`,
      );
      return false;
    }
    this.#claimed = undefined;
    this.#nextOffset = offset + 1;
    if (known === undefined) this.#pin(image);
    return true;
  }

  #pin(image: ClusterImage): void {
    const batches = imageToBatches(image);
    const first = batches.next();
    this.#snapshot = { image, batches, next: first.done === true ? undefined : first.value };
  }

  #sendSnapshotChunk(): void {
    const snapshot = this.#snapshot;
    if (snapshot?.next === undefined) return;
    const { offset, epoch } = snapshot.image;
    const bytes = encodeBatch(snapshot.next.records, 0);
    const following = snapshot.batches.next();
    const last = following.done === true;
    snapshot.next = last ? undefined : following.value;
    this.#creditBytes -= bytes.length + ENTRY_BYTES;
    this.#stream.send({ part: { kind: 'snapshot', value: { offset, epoch, batch: bytes, last } } });
    if (!last) return;
    this.#snapshot = undefined;
    this.#nextOffset = offset + 1;
  }

  /** Returns false when there is nothing to send. */
  #sendBatches(): boolean {
    const { log, image } = this.#source;
    let offset = this.#nextOffset ?? log.endOffset;
    // The entries were trimmed, or replaced by a snapshot of the quorum, while this follower was slow.
    if (log.epochAt(offset - 1) === undefined) {
      this.#pin(image);
      return true;
    }
    const batches: CommittedBatch[] = [];
    let bytes = 0;
    while (offset < log.endOffset) {
      const entry = log.at(offset);
      if (batches.length > 0 && bytes + entry.bytes.length > MESSAGE_BYTES_MAX) break;
      batches.push({ offset: entry.offset, epoch: entry.epoch, batch: entry.bytes });
      bytes += entry.bytes.length + ENTRY_BYTES;
      offset++;
    }
    if (batches.length === 0) return false;
    this.#nextOffset = offset;
    this.#creditBytes -= bytes;
    this.#stream.send(this.#batches(batches));
    return true;
  }

  #batches(batches: readonly CommittedBatch[]): FollowMetadataResponse {
    return { part: { kind: 'batches', value: { batches, committedOffset: this.#source.log.endOffset - 1 } } };
  }

  #reject(message: string): void {
    this.#closed = true;
    this.#stream.close({ code: 'failed', message });
  }
}
