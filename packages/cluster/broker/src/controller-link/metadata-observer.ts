import {
  Backoff,
  type Clock,
  type ClusterId,
  type Logger,
  type MetadataOffset,
  type NodeId,
  type Ports,
  type RpcCloseReason,
  type RpcStream,
  type Timer,
  type Timers,
} from '@moldau/base';
import {
  advanceImage,
  applyBatch,
  briefHistoryOf,
  type ClusterDelta,
  type ClusterImage,
  decodeBatch,
  diffImages,
  type MetadataStore,
  recoveryIdOf,
  SnapshotLoader,
} from '@moldau/metadata';
import {
  type CommittedBatch,
  ControllerService,
  FollowMetadataRequest,
  type FollowMetadataResponse,
  type SnapshotChunk,
} from '@moldau/proto';
import type { ControllerLink } from './controller-link.ts';

/**
 * Number of bytes that a quorum node may send before the broker grants more. They may all be applied in one turn, which
 * delays heartbeats: this much creates 5,000 partitions.
 */
const WINDOW_BYTES = 1024 * 1024;
/** Added to the size of each entry, so that empty entries use up the window too. */
const ENTRY_BYTES = 64;
/**
 * A quorum node with contact to its leader sends a message every half second. After a longer silence it counts as cut
 * off.
 */
const SILENCE_MS_MAX = 3000;
const SILENCE_CHECK_MS = 1000;
/** Time behind the active controller after which the stream moves to it. A longer wait would count against this broker. */
const BEHIND_MS_MAX = 400;
/** A stream that is behind moves at once if it has missed two of its messages. */
const BEHIND_SILENCE_MS_MAX = 1000;
const RETRY_MS_MIN = 20;
const RETRY_MS_MAX = 500;
/** Maximum number of deltas that wait for the next write of the store. Beyond it, the whole image is written. */
const UNSAVED_MAX = 256;
/** A change of more partitions than this is saved after a delay: the broker needs its processor to act on it first. */
const SAVED_AT_ONCE_MAX = 1000;
const SAVE_DELAY_MS = 5000;

interface OffsetWait {
  readonly offset: MetadataOffset;
  readonly timer: Timer;
  readonly done: (reached: boolean) => void;
}

/** Applies the committed metadata of the quorum in order and reports the changes. */
export class MetadataObserver {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #logger: Logger;
  readonly #link: ControllerLink;
  readonly #store: MetadataStore;
  readonly #nodeId: NodeId;
  readonly #clusterId: ClusterId;
  readonly #applied: (image: ClusterImage, delta: ClusterDelta) => void;
  readonly #beforeRecovered: (image: ClusterImage) => Promise<void>;
  readonly #stopProcess: (reason: unknown) => void;
  readonly #patienceMs: () => number;
  readonly #backoff: Backoff;
  readonly #waits = new Set<OffsetWait>();
  #image: ClusterImage;
  #stream: RpcStream<FollowMetadataRequest> | undefined;
  /** Address of the node that sends the metadata, or did so last. */
  #feedAddress = '';
  #source = 0;
  /** The node whose stream has last fallen silent. It may still answer heartbeats, if only large packets are lost. */
  #silentAddress: string | undefined;
  #snapshot: SnapshotLoader | undefined;
  #usedBytes = 0;
  #heardMs = 0;
  /** Set while the active controller is ahead: the time since when, and the offset that it had committed then. */
  #behind: { readonly sinceMs: number; readonly offset: MetadataOffset } | undefined;
  #committedOffset: MetadataOffset = 0;
  /**
   * The newest batch of the stream: its offset, the controller's wall clock when it was written, and this broker's
   * monotonic clock when it arrived.
   */
  #written: { readonly offset: MetadataOffset; readonly unixMs: number; readonly heardMs: number } | undefined;
  #rejection: string | undefined;
  #unsaved: ClusterDelta[] = [];
  #unsavedReplaces = false;
  #saving: Promise<void> | undefined;
  #adopting: Promise<void> | undefined;
  #saveTimer: Timer | undefined;
  #closed = false;

  constructor(
    ports: Pick<Ports, 'clock' | 'timers' | 'random' | 'stopProcess'>,
    logger: Logger,
    link: ControllerLink,
    store: MetadataStore,
    of: {
      readonly nodeId: NodeId;
      readonly clusterId: ClusterId;
      /** The image in the store. */
      readonly image: ClusterImage;
      readonly patienceMs: () => number;
      readonly applied: (image: ClusterImage, delta: ClusterDelta) => void;
      /** Called before the first metadata of a recovered quorum is applied. */
      readonly beforeRecovered: (image: ClusterImage) => Promise<void>;
    },
  ) {
    this.#clock = ports.clock;
    this.#timers = ports.timers;
    this.#stopProcess = ports.stopProcess;
    this.#backoff = new Backoff(ports.random, { msMin: RETRY_MS_MIN, msMax: RETRY_MS_MAX });
    this.#logger = logger;
    this.#link = link;
    this.#store = store;
    this.#nodeId = of.nodeId;
    this.#clusterId = of.clusterId;
    this.#image = of.image;
    this.#applied = of.applied;
    this.#beforeRecovered = of.beforeRecovered;
    this.#patienceMs = of.patienceMs;
  }

  get image(): ClusterImage {
    return this.#image;
  }

  /** When the controller wrote the batch that was just applied, in Unix ms; undefined after a snapshot. */
  get writtenMs(): number | undefined {
    return this.#written?.offset === this.#image.offset ? this.#written.unixMs : undefined;
  }

  /** Number of committed entries that are not applied yet, as far as this broker knows. */
  get lag(): number {
    return Math.max(0, this.#committedOffset - this.#image.offset);
  }

  /** Why the last node refused to send metadata: it belongs to another cluster or has another history. */
  get rejection(): string | undefined {
    return this.#rejection;
  }

  start(): void {
    this.#open();
    this.#watch();
  }

  /** Resolves with true when the offset is applied, or with false after the timeout. */
  awaitOffset(offset: MetadataOffset, timeoutMs: number): Promise<boolean> {
    if (this.#image.offset >= offset) return Promise.resolve(true);
    return new Promise((resolve) => {
      const wait: OffsetWait = {
        offset,
        timer: this.#timers.after(timeoutMs, () => this.#settle(wait, false)),
        done: resolve,
      };
      this.#waits.add(wait);
    });
  }

  /**
   * Compares the applied offset with the committed offset of the active controller. If the stream stays behind, it is
   * replaced by one from the active controller. Otherwise this broker would keep its lease through heartbeats but act
   * on outdated metadata, because the node that sends the metadata is cut off from the quorum, or has a slow disk.
   */
  compare(offset: MetadataOffset): void {
    this.#committedOffset = Math.max(this.#committedOffset, offset);
    const nowMs = this.#clock.nowMs();
    const applied = this.#image.offset;
    // The active controller itself sends as fast as it can: one large batch may take long on a slow link.
    const isBest = this.#feedAddress === this.#link.active?.address;
    if (applied >= offset || this.#snapshot !== undefined || isBest) this.#behind = undefined;
    else if (applied >= (this.#behind?.offset ?? 0)) this.#behind = { sinceMs: nowMs, offset };
    if (this.#behind === undefined) return;
    // A stream that was silent already, as that of a lost controller, gets no more time.
    const isSilent = this.#stream !== undefined && nowMs - this.#heardMs >= BEHIND_SILENCE_MS_MAX + this.#patienceMs();
    if (!isSilent && nowMs - this.#behind.sinceMs < BEHIND_MS_MAX + this.#patienceMs()) return;
    this.#behind = undefined;
    this.#silentAddress = undefined;
    this.#logger.warn('metadata stream is behind the active controller', { appliedOffset: applied, offset });
    this.#reopen();
  }

  /** Moves the stream to the active controller, if it comes from another node. */
  followActive(): void {
    const { active } = this.#link;
    if (active === undefined || active.address === this.#feedAddress || active.address === this.#silentAddress) return;
    // Without a stream, the next one is about to be opened.
    if (this.#stream !== undefined && this.#snapshot === undefined) this.#reopen();
  }

  /**
   * Returns the current time of the active controller's clock in Unix milliseconds, or slightly less. Undefined until a
   * batch at or after `offset` has arrived: older batches may have been written at any time.
   */
  unixMsSince(offset: MetadataOffset): number | undefined {
    if (this.#written === undefined || this.#written.offset < offset) return undefined;
    return this.#written.unixMs + this.#clock.nowMs() - this.#written.heardMs;
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#saveTimer?.cancel();
    this.#stream?.close();
    for (const wait of this.#waits) this.#settle(wait, false);
    if (this.#adopting !== undefined) await this.#adopting;
    while (this.#saving !== undefined) await this.#saving;
  }

  /**
   * Opens a stream to the active controller if it is known, since it has the newest metadata; otherwise, or if
   * its last stream fell silent, to the next node.
   */
  #open(): void {
    if (this.#closed || this.#adopting !== undefined) return;
    const { active, addresses } = this.#link;
    const others = addresses.length > 1 ? addresses.filter((each) => each !== this.#silentAddress) : addresses;
    const address = others.find((each) => each === active?.address) ?? others[this.#source++ % others.length];
    if (address === undefined) return;
    this.#heardMs = this.#clock.nowMs();
    this.#usedBytes = 0;
    this.#snapshot = undefined;
    this.#feedAddress = address;
    const stream = this.#link.channel(address, 'metadata').open(ControllerService.followMetadata, {
      onMessage: (message) => {
        if (this.#stream === stream) this.#onMessage(message);
      },
      onReady: () => undefined,
      onClose: (reason) => {
        if (this.#stream !== stream) return;
        this.#stream = undefined;
        if (this.#closed) return;
        this.#silentAddress = undefined;
        this.#ended(address, reason);
        this.#timers.after(this.#backoff.next(), () => this.#open());
      },
    });
    this.#stream = stream;
    stream.send(this.#request(WINDOW_BYTES));
  }

  /** Logs a rejection only once, since it lasts until an operator acts on its message. */
  #ended(address: string, { code, message }: RpcCloseReason): void {
    if (code !== 'failed') this.#logger.debug('metadata stream ended', { address, reason: message });
    else if (message !== this.#rejection) {
      this.#rejection = message;
      this.#logger.warn('controller refuses to send metadata', { address, reason: message });
    }
  }

  /** Opens a new stream at once, without waiting for the end of the old one: its node may never answer. */
  #reopen(): void {
    const old = this.#stream;
    this.#stream = undefined;
    old?.close();
    this.#open();
  }

  #watch(): void {
    this.#timers.after(SILENCE_CHECK_MS, () => {
      this.#timers.afterPoll(() => {
        if (this.#closed) return;
        if (this.#stream !== undefined && this.#clock.nowMs() - this.#heardMs >= SILENCE_MS_MAX + this.#patienceMs()) {
          this.#silentAddress = this.#feedAddress;
          this.#reopen();
        }
        this.#watch();
      });
    });
  }

  #request(creditBytes: number): FollowMetadataRequest {
    return FollowMetadataRequest.create({
      clusterId: this.#clusterId,
      nodeId: this.#nodeId,
      appliedOffset: this.#image.offset,
      appliedEpoch: this.#image.epoch,
      creditBytes,
      history: briefHistoryOf(this.#image),
    });
  }

  #onMessage({ part }: FollowMetadataResponse): void {
    this.#rejection = undefined;
    this.#backoff.reset();
    try {
      if (part?.kind === 'snapshot') this.#snapshotChunk(part.value);
      else if (part?.kind === 'batches') {
        for (const batch of part.value.batches) this.#batch(batch);
        this.#committedOffset = Math.max(this.#committedOffset, part.value.committedOffset);
      }
    } catch (error) {
      // Metadata that cannot be decoded or applied is fatal: the broker would otherwise miss facts.
      this.#stopProcess(error);
      return;
    }
    // The time that a large batch took to apply is no silence of the sender.
    this.#heardMs = this.#clock.nowMs();
    if (this.#usedBytes < WINDOW_BYTES / 2) return;
    this.#stream?.send(this.#request(this.#usedBytes));
    this.#usedBytes = 0;
  }

  #snapshotChunk(chunk: SnapshotChunk): void {
    this.#usedBytes += chunk.batch.length + ENTRY_BYTES;
    this.#snapshot ??= new SnapshotLoader({ offset: chunk.offset, epoch: chunk.epoch });
    this.#snapshot.add(decodeBatch(chunk.batch));
    if (!chunk.last) return;
    const image = this.#snapshot.finish();
    this.#snapshot = undefined;
    if (image.offset <= this.#image.offset) return;
    if (recoveryIdOf(image) === recoveryIdOf(this.#image)) this.#replace(image);
    else this.#adopting = this.#adoptRecovered(image).catch(this.#stopProcess);
  }

  /** No stream is open meanwhile. */
  async #adoptRecovered(image: ClusterImage): Promise<void> {
    const old = this.#stream;
    this.#stream = undefined;
    old?.close();
    await this.#beforeRecovered(image);
    this.#adopting = undefined;
    if (this.#closed) return;
    this.#replace(image);
    this.#open();
  }

  #replace(image: ClusterImage): void {
    const delta = diffImages(this.#image, image);
    this.#logger.info('metadata continues from a snapshot', { offset: image.offset, before: this.#image.offset });
    this.#unsavedReplaces = true;
    this.#apply(image, delta);
  }

  #batch({ offset, epoch, batch }: CommittedBatch): void {
    this.#usedBytes += batch.length + ENTRY_BYTES;
    if (offset <= this.#image.offset) return;
    if (batch.length === 0) {
      this.#image = advanceImage(this.#image, { offset, epoch });
      this.#settleWaits();
      return;
    }
    const decoded = decodeBatch(batch);
    const { image, delta } = applyBatch(this.#image, decoded, { offset, epoch });
    this.#written = { offset, unixMs: decoded.timestampMs, heardMs: this.#clock.nowMs() };
    this.#apply(image, delta);
  }

  #apply(image: ClusterImage, delta: ClusterDelta): void {
    this.#image = image;
    this.#applied(image, delta);
    this.#settleWaits();
    if (this.#unsaved.length < UNSAVED_MAX) this.#unsaved.push(delta);
    else this.#unsavedReplaces = true;
    if (this.#saveTimer !== undefined) return;
    if (delta.partitions.length <= SAVED_AT_ONCE_MAX) this.#saving ??= this.#save();
    else {
      this.#saveTimer = this.#timers.after(SAVE_DELAY_MS, () => {
        this.#saveTimer = undefined;
        this.#saving ??= this.#save();
      });
    }
  }

  /** Writes one after the other. Each write includes everything applied since the last one. */
  async #save(): Promise<void> {
    try {
      while (this.#unsaved.length > 0 && this.#saveTimer === undefined && !this.#closed) {
        const deltas = this.#unsaved;
        const replaces = this.#unsavedReplaces;
        this.#unsaved = [];
        this.#unsavedReplaces = false;
        if (replaces) await this.#store.replace(this.#image);
        else await this.#store.save(deltas, this.#image);
      }
    } catch (error) {
      this.#stopProcess(error);
    } finally {
      this.#saving = undefined;
    }
  }

  #settleWaits(): void {
    for (const wait of this.#waits) if (wait.offset <= this.#image.offset) this.#settle(wait, true);
  }

  #settle(wait: OffsetWait, reached: boolean): void {
    wait.timer.cancel();
    this.#waits.delete(wait);
    wait.done(reached);
  }
}
