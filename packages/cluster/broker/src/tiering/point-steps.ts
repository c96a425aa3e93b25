/** A broker's part in a restore point. `PointStep` describes the steps, and docs/design/backup.md their reasons. */
import { getOrCreate, RequestError, sleep, type Timer, unreachable } from '@moldau/base';
import type { TransactionCoordinator } from '@moldau/coordinators';
import { backupPass, type ClusterImage } from '@moldau/metadata';
import { PointPartition, type PointStep, type PointStepRequest, type PointStepResponse } from '@moldau/proto';
import { emptyAt, NEW_HEAD, withCut } from '@moldau/tier';
import type { ControllerAccess } from '../controller-link/controller-requests.ts';
import type { LedHead } from './led-head.ts';
import { PointUploads } from './point-uploads.ts';
import type { TieringContext } from './tiering-context.ts';

/** Time for which DeleteRecords waits for the uploads of a restore point. */
const FREEZE_MS_MAX = 10_000;
/** Time for which a restore point waits for a first copy, before it leaves the topic out. */
const FIRST_COPY_WAIT_MS_MAX = 10_000;
/** A broker gives up a restore point when the keeper has been silent for this long. */
const KEEPER_SILENCE_MS_MAX = 10_000;
/** Heads of a restore point in one response. They take up to 1 MiB. */
const POINT_PAGE_HEADS_MAX = 1000;
/** A request that has waited this long is answered with what it waits for. */
const ANSWER_MS = 1000;
const UPLOAD_POLL_MS = 20;
const MARKER_POLL_MS = 1;

const EMPTY_HEAD = withCut(emptyAt(NEW_HEAD, 0), { end: 0 });
const ORDER: readonly PointStep[] = ['unspecified', 'prepare', 'hold', 'mark', 'release', 'collect'];

interface PointParts {
  readonly transactions: Pick<TransactionCoordinator, 'hold' | 'shards'>;
  readonly observer: ControllerAccess['observer'];
  readonly image: () => ClusterImage;
  readonly all: () => readonly LedHead[];
  /** Starts a round for the pending uploads. */
  readonly wake: () => void;
}

type Answer = Partial<PointStepResponse>;

/** One attempt. The keeper may repeat a step, but neither skip one nor go back. */
export class PointSteps {
  readonly attempt: string;
  /** Those of the preparation, and from the hold on those of the point. */
  uploads: PointUploads = new PointUploads();
  readonly #context: TieringContext;
  readonly #parts: PointParts;
  readonly #passes = new Map<string, number>();
  #step: PointStep = 'unspecified';
  #stepBeganMs = 0;
  #shards: readonly (PointPartition & { readonly isDrained: () => boolean })[] = [];
  #collected: readonly PointPartition[] | undefined;
  #silence: Timer | undefined;

  constructor(context: TieringContext, parts: PointParts, attempt: string) {
    this.#context = context;
    this.#parts = parts;
    this.attempt = attempt;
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
      case 'prepare':
        if (isNew) await this.#prepare(request);
        return { waitsFor: await this.#poll(UPLOAD_POLL_MS, () => this.#missingUpload() || this.#missingMarker()) };
      case 'hold':
        if (isNew) this.#hold(request);
        return { waitsFor: await this.#poll(MARKER_POLL_MS, () => this.#missingMarker()), partitions: this.#shards };
      case 'mark':
        this.#mark(request.index);
        return {};
      case 'release':
        this.#parts.transactions.hold.end();
        this.#parts.wake();
        return {};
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
    this.#parts.transactions.hold.end();
    this.#context.freeze.end();
  }

  #enter(step: PointStep): boolean {
    const { clock, timers } = this.#context.ports;
    this.#check();
    const isNew = step !== this.#step;
    if (isNew && step !== ORDER[ORDER.indexOf(this.#step) + 1]) throw pointFailure('a request has come late');
    if (isNew) [this.#step, this.#stepBeganMs] = [step, clock.nowMs()];
    this.#silence?.cancel();
    this.#silence = timers.after(KEEPER_SILENCE_MS_MAX, () => this.end());
    return isNew;
  }

  #check(): void {
    const step = this.#step;
    if (step === 'end') throw pointFailure('it has given up the attempt');
    if ((step === 'hold' || step === 'mark') && !this.#parts.transactions.hold.isOn)
      throw pointFailure('a commit has waited too long for the other brokers');
    if (step !== 'unspecified' && step !== 'prepare' && this.#collected === undefined && !this.#context.freeze.isOn)
      throw pointFailure('a deletion of records has waited too long for the uploads');
  }

  async #prepare(request: PointStepRequest): Promise<void> {
    await this.#awaitMetadata(request);
    // From here on, an open head is not older than the catalog of a running sweep.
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
    this.uploads = this.uploads.again();
    this.#context.freeze.begin(FREEZE_MS_MAX);
    this.#parts.transactions.hold.begin(holdMs);
    this.#watchCommits();
  }

  #mark(pass: number): void {
    for (const led of this.#parts.all()) {
      if (this.#passOf(led) !== pass || this.uploads.has(led)) continue;
      checkEstablished(led);
      this.uploads.mark(led);
    }
  }

  async #collect(request: PointStepRequest): Promise<Answer> {
    if (this.#collected === undefined) {
      await this.#awaitMetadata(request);
      const waitsFor = await this.#poll(UPLOAD_POLL_MS, () => this.#missingUpload());
      if (waitsFor !== '') return { waitsFor };
      this.#check();
      // These were created after their pass.
      const young = this.#parts.all().filter((led) => led.beganEmpty && !this.uploads.has(led));
      const empty = young.map((led) => [led, { ...EMPTY_HEAD, leaderEpoch: led.leaderEpoch }] as const);
      this.#collected = [...empty, ...this.uploads.results].map(([{ key, leaderEpoch }, result]) =>
        PointPartition.create({
          ...key,
          leaderEpoch,
          ...(typeof result === 'string' ? { omission: result } : { head: result }),
        }),
      );
      this.#context.freeze.end();
    }
    const end = request.index + POINT_PAGE_HEADS_MAX;
    return { partitions: this.#collected.slice(request.index, end), hasMore: end < this.#collected.length };
  }

  #passOf({ partition: { topic } }: LedHead): number {
    return getOrCreate(this.#passes, topic, () => backupPass(this.#parts.image(), topic));
  }

  #watchCommits(): void {
    this.#shards = [...this.#parts.transactions.shards].map((shard) => {
      const { partition, leaderEpoch } = shard;
      const isFinished = shard.watchCommits();
      const isDrained = (): boolean => {
        if (shard.fault === undefined) return isFinished();
        throw pointFailure(`its coordinator of ${shard.replica.topic}-${partition} is not ready`);
      };
      // A shard that is still loading does not know its commits.
      isDrained();
      return { ...PointPartition.create({ partition, leaderEpoch }), isDrained };
    });
  }

  #missingMarker(): string {
    return this.#shards.every(({ isDrained }) => isDrained()) ? '' : 'the markers of a committed transaction';
  }

  #missingUpload(): string {
    const { ports, failures } = this.#context;
    if (ports.clock.nowMs() - this.#stepBeganMs >= FIRST_COPY_WAIT_MS_MAX) this.uploads.leaveOutSlow();
    const [led] = this.uploads.pending;
    if (led === undefined) return '';
    const outage = failures.current.get('uploads')?.error;
    if (outage !== undefined) throw pointFailure(`its uploads fail (${outage.message})`);
    return `the upload of ${nameOf(led)}`;
  }

  /** Returns what is still missing when it is time to answer; empty as soon as nothing is. */
  async #poll(everyMs: number, missing: () => string): Promise<string> {
    const { clock, timers } = this.#context.ports;
    for (const endMs = clock.nowMs() + ANSWER_MS; ; await sleep(timers, everyMs)) {
      this.#check();
      const found = missing();
      if (found === '' || clock.nowMs() >= endMs) return found;
    }
  }

  async #awaitMetadata({ metadataOffset }: PointStepRequest): Promise<void> {
    if (!(await this.#parts.observer.awaitOffset(metadataOffset, ANSWER_MS)))
      throw pointFailure('its metadata is behind');
  }
}

/** @param reason a clause about this broker */
export function pointFailure(reason: string): RequestError {
  return new RequestError('COORDINATOR_NOT_AVAILABLE', reason);
}

/** Consumers may have read beyond the high watermark of a new leader. */
function checkEstablished(led: LedHead): void {
  if (led.partition.leader?.reachedEpochStart === false)
    throw pointFailure(`it does not know the high watermark of ${nameOf(led)} yet`);
}

function nameOf({ partition: { topic, partition } }: LedHead): string {
  return `${topic}-${partition}`;
}
