/**
 * A broker's part in making a restore point. `PointStep` describes the steps, and docs/design/backup.md gives their
 * reasons.
 */
import { getOrCreate, RequestError, sleep, type Timer, unreachable } from '@moldau/base';
import { DecidedCommits, type Holder, type TransactionCoordinator } from '@moldau/coordinators';
import { backupPass, type ClusterImage } from '@moldau/metadata';
import { PointPartition, type PointStep, type PointStepRequest, type PointStepResponse } from '@moldau/proto';
import type { ControllerAccess } from '../../broker-view.ts';
import { emptyAt, NEW_MANIFEST } from '../../formats/partition-manifest.ts';
import type { LedManifest } from '../../uploads/led-manifest.ts';
import type { TieringContext } from '../../uploads/tiering-context.ts';
import { withTruncation } from '../../uploads/tree/truncation.ts';
import { OpenProducers } from './open-producers.ts';
import { PointUploads } from './point-uploads.ts';

/** The longest time for which DeleteRecords waits for the uploads of a restore point. */
const FREEZE_MS_MAX = 10_000;
/** How long a restore point waits for the first upload of a topic's log, before it leaves the topic out. */
const FIRST_COPY_WAIT_MS_MAX = 10_000;
/** How long a lenient attempt at a restore point waits for an upload, before it leaves the topic out. */
const UPLOAD_WAIT_MS_MAX = 60_000;
/**
 * How long a broker waits for the markers of committed transactions, before a restore point pauses new commits. It
 * applies only to a lenient attempt, which may leave out unhealthy topics.
 */
const MARKER_WAIT_MS_MAX = 2000;
/**
 * While a restore point pauses transaction commits, a broker waits this fraction of `holdMs` for the markers of earlier
 * commits. It applies only to a lenient attempt, which may leave out unhealthy topics. It is less than the time for
 * which the storage coordinator waits for the broker's answer, which is almost half of `holdMs`.
 */
const MARKER_WAIT_SHARE = 0.25;
/** A broker gives up a restore point when the storage coordinator has been silent for this long. */
const COORDINATOR_SILENCE_MS_MAX = 10_000;
/** The most partition manifests of a restore point in one response. They take up to 1 MiB. */
const POINT_PAGE_MANIFESTS_MAX = 1000;
/**
 * After this time a broker answers a request for a step of a restore point, even if the step is not finished. The
 * response then says what the step is waiting for.
 */
const ANSWER_MS = 1000;
const UPLOAD_POLL_MS = 20;
const MARKER_POLL_MS = 1;

const EMPTY_MANIFEST = withTruncation(emptyAt(NEW_MANIFEST, 0), { end: 0 });
const ORDER: readonly PointStep[] = ['unspecified', 'prepare', 'hold', 'mark', 'release', 'collect'];

interface PointParts {
  readonly transactions: Pick<TransactionCoordinator, 'hold' | 'shards'>;
  readonly controllers: ControllerAccess;
  readonly image: () => ClusterImage;
  readonly all: () => readonly LedManifest[];
  /** Starts a round of uploads for the partitions that the restore point is waiting for. */
  readonly wake: () => void;
}

type Answer = Partial<PointStepResponse>;

/**
 * A broker's state during one attempt at a restore point. The storage coordinator may repeat a step, but must not skip
 * one or go back. A lenient attempt leaves out the topics for which a strict attempt would fail or wait.
 */
export class PointSteps {
  readonly attempt: string;
  /**
   * The uploads that this attempt waits for. At first these are the uploads of the step `prepare`. Once transaction
   * commits are paused, they are the uploads of the records that the restore point includes.
   */
  uploads: PointUploads = new PointUploads();
  readonly #context: TieringContext;
  readonly #parts: PointParts;
  readonly #isLenient: boolean;
  readonly #beganMs: number;
  readonly #passes = new Map<string, number>();
  #step: PointStep = 'unspecified';
  #stepBeganMs = 0;
  #commitHold: Holder | undefined;
  #freeze: Holder | undefined;
  #commits = new DecidedCommits([]);
  /** The topics whose transaction markers did not arrive during the preparation. */
  #unmarked: ReadonlySet<string> = new Set();
  #open: OpenProducers | undefined;
  #collected: readonly PointPartition[] | undefined;
  #silence: Timer | undefined;

  constructor(context: TieringContext, parts: PointParts, { attempt, isLenient }: PointStepRequest) {
    this.#context = context;
    this.#parts = parts;
    this.attempt = attempt;
    this.#isLenient = isLenient;
    this.#beganMs = context.ports.clock.nowMs();
  }

  /** @throws RequestError */
  async step(request: PointStepRequest): Promise<Answer> {
    const { step } = request;
    if (step === 'end' || step === 'unspecified') {
      this.end();
      return {};
    }
    const isNew = this.#enter(step);
    switch (step) {
      case 'prepare': {
        if (isNew) await this.#prepare(request);
        const missing = (): string => this.#missingUpload() || this.#missingMarker(MARKER_WAIT_MS_MAX);
        return { waitsFor: await this.#poll(UPLOAD_POLL_MS, missing) };
      }
      case 'hold': {
        if (isNew) this.#hold(request);
        const waitsFor = await this.#poll(MARKER_POLL_MS, () =>
          this.#missingMarker(request.holdMs * MARKER_WAIT_SHARE),
        );
        const { coordinators, unmarkedTopics } = this.#checkedCommits();
        return { waitsFor, partitions: coordinators.map((each) => PointPartition.create(each)), unmarkedTopics };
      }
      case 'mark':
        this.#mark(request.index);
        return {};
      case 'release':
        this.#commitHold?.end();
        this.#parts.wake();
        return { heldProducerIds: this.#isLenient ? this.#commits.activeProducers(this.#elapsedMs + ANSWER_MS) : [] };
      case 'collect':
        return await this.#collect(request);
      default:
        return unreachable(step);
    }
  }

  end(): void {
    this.#step = 'end';
    this.#silence?.cancel();
    this.uploads.close();
    this.#collected = undefined;
    this.#commitHold?.end();
    this.#freeze?.end();
  }

  #enter(step: PointStep): boolean {
    const { clock, timers } = this.#context.ports;
    this.#check();
    const isNew = step !== this.#step;
    if (isNew && step !== ORDER[ORDER.indexOf(this.#step) + 1])
      throw pointFailure('it has received a step of the attempt out of order');
    if (isNew) [this.#step, this.#stepBeganMs] = [step, clock.nowMs()];
    this.#silence?.cancel();
    this.#silence = timers.after(COORDINATOR_SILENCE_MS_MAX, () => this.end());
    return isNew;
  }

  #check(): void {
    const step = this.#step;
    if (step === 'end') throw pointFailure('it has given up the attempt');
    if ((step === 'hold' || step === 'mark') && !this.#commitHold?.isOn)
      throw pointFailure("it had to release a transaction's commit that had waited too long for the other brokers");
    const needsFreeze =
      step === 'hold' || step === 'mark' || (!this.#isLenient && (step === 'release' || step === 'collect'));
    if (needsFreeze && this.#collected === undefined && !this.#freeze?.isOn)
      throw pointFailure('a deletion of records has waited too long for the uploads');
  }

  async #prepare(request: PointStepRequest): Promise<void> {
    await this.#awaitMetadata(request);
    // Ask the storage coordinator for its state, so that outdated partition manifests are opened again. A running
    // garbage collection could delete the objects of a manifest that is older than the state from which it started.
    await this.#context.commits.refresh();
    this.#check();
    for (const led of this.#parts.all()) {
      this.#passOf(led);
      this.uploads.mark(led);
    }
    this.#watchCommits();
    this.#parts.wake();
  }

  #hold({ holdMs }: PointStepRequest): void {
    const freeze = this.#context.freeze.begin(FREEZE_MS_MAX);
    this.#freeze = freeze;
    this.#unmarked = new Set(this.#commits.unmarkedTopics);
    this.uploads = this.uploads.again(() => freeze.isOn);
    if (this.#isLenient) this.#open = new OpenProducers(this.#parts.all());
    this.#commitHold = this.#parts.transactions.hold.begin(holdMs);
    this.#watchCommits();
  }

  #mark(pass: number): void {
    for (const led of this.#parts.all()) {
      if (this.#passOf(led) !== pass || this.uploads.has(led)) continue;
      this.#open?.mark(led);
      const doubt = doubtAboutEnd(led);
      if (doubt === undefined) this.uploads.mark(led);
      else if (this.#isLenient) this.uploads.leaveOut(led, doubt);
      else throw pointFailure(`it does not know the high watermark of ${nameOf(led)} yet`);
    }
  }

  async #collect(request: PointStepRequest): Promise<Answer> {
    const { heldProducers } = request;
    if (this.#collected === undefined) {
      await this.#awaitMetadata(request);
      const waitsFor = await this.#poll(UPLOAD_POLL_MS, () => this.#missingUpload());
      if (waitsFor !== '') return { waitsFor };
      this.#check();
      for (const led of (heldProducers && this.#open?.withOthersThan(heldProducers.ids)) ?? [])
        this.uploads.leaveOut(led, 'it has a transaction whose coordinator is not available');
      // Report a partition as empty if it was created after the step that recorded the high watermarks.
      const young = this.#parts.all().filter((led) => led.beganEmpty && !this.uploads.has(led));
      const empty = young.map((led) => [led, { ...EMPTY_MANIFEST, leaderEpoch: led.leaderEpoch }] as const);
      this.#collected = [...empty, ...this.uploads.results].map(([{ key, leaderEpoch }, result]) =>
        PointPartition.create({
          ...key,
          leaderEpoch,
          ...(typeof result === 'string' ? { omission: result } : { manifest: result }),
        }),
      );
      this.#freeze?.end();
    }
    const end = request.index + POINT_PAGE_MANIFESTS_MAX;
    const partitions = this.#collected.slice(request.index, end);
    // A storage coordinator of 0.3.0 abandons the point without `hasCheckedProducers`.
    return { partitions, hasMore: end < this.#collected.length, hasCheckedProducers: heldProducers !== undefined };
  }

  #passOf({ partition: { topic } }: LedManifest): number {
    return getOrCreate(this.#passes, topic, () => backupPass(this.#parts.image(), topic));
  }

  get #elapsedMs(): number {
    return this.#context.ports.clock.nowMs() - this.#beganMs;
  }

  get #waitedMs(): number {
    return this.#context.ports.clock.nowMs() - this.#stepBeganMs;
  }

  #watchCommits(): void {
    this.#commits = new DecidedCommits(this.#parts.transactions.shards);
    this.#checkedCommits();
  }

  #checkedCommits(): DecidedCommits {
    const { unready } = this.#commits;
    if (unready === undefined || this.#isLenient) return this.#commits;
    throw pointFailure(`its coordinator of ${unready} is not ready`);
  }

  #missingMarker(lenientMs: number): string {
    const topic = this.#checkedCommits().unmarkedTopics.find((each) => !this.#isLenient || !this.#unmarked.has(each));
    if (topic === undefined || (this.#isLenient && this.#waitedMs >= lenientMs)) return '';
    return `the marker of a committed transaction in ${topic}`;
  }

  #missingUpload(): string {
    const outage = this.#context.failures.current.get('uploads');
    if (this.#waitedMs >= FIRST_COPY_WAIT_MS_MAX) this.uploads.leaveOutSlow();
    if (this.#isLenient) this.#leaveOutLate();
    const [led] = this.uploads.pending;
    if (led === undefined) return '';
    if (outage !== undefined && !this.#isLenient) throw pointFailure(`its uploads fail (${outage.error.message})`);
    return `the upload of ${nameOf(led)}`;
  }

  #leaveOutLate(): void {
    const outage = this.#context.failures.current.get('uploads');
    // Ignore a failure from before this attempt, since that outage may be over.
    const ofBroker = outage !== undefined && outage.lastMs >= this.#beganMs ? outage.error : undefined;
    for (const led of this.uploads.pending) {
      const failure = ofBroker ?? (this.#waitedMs >= FIRST_COPY_WAIT_MS_MAX ? led.failure : undefined);
      if (failure !== undefined) this.uploads.leaveOut(led, `its uploads fail (${failure.message})`);
      else if (this.#waitedMs >= UPLOAD_WAIT_MS_MAX) this.uploads.leaveOut(led, 'its upload takes too long');
      else this.uploads.changed(led);
    }
  }

  /** Polls until nothing is missing or the deadline passes. Returns what is still missing, or an empty string. */
  async #poll(everyMs: number, missing: () => string): Promise<string> {
    const { clock, timers } = this.#context.ports;
    for (const endMs = clock.nowMs() + ANSWER_MS; ; await sleep(timers, everyMs)) {
      this.#check();
      const found = missing();
      if (found === '' || clock.nowMs() >= endMs) return found;
    }
  }

  async #awaitMetadata({ metadataOffset }: PointStepRequest): Promise<void> {
    if (!(await this.#parts.controllers.awaitOffset(metadataOffset, ANSWER_MS)))
      throw pointFailure('its metadata is behind');
  }
}

/**
 * Returns the error with which this broker fails an attempt at a restore point.
 *
 * @param reason a clause about this broker
 */
export function pointFailure(reason: string): RequestError {
  return new RequestError('COORDINATOR_NOT_AVAILABLE', reason);
}

/**
 * Returns why the partition's high watermark cannot be used for a restore point, as a clause for users; undefined if it
 * can. Consumers may have read beyond the high watermark of a new leader.
 */
function doubtAboutEnd({ partition: { leader, partition } }: LedManifest): string | undefined {
  if (leader?.reachedEpochStart !== false) return undefined;
  return leader.hasMinIsr
    ? `the new leader of partition ${partition} does not know its high watermark yet`
    : `partition ${partition} has too few in-sync replicas`;
}

function nameOf({ partition: { topic, partition } }: LedManifest): string {
  return `${topic}-${partition}`;
}
