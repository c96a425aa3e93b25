import { gauge, type MetricSample, RequestError, sleep } from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import {
  aboutBroker,
  type BackupConfig,
  backupConfig,
  encodeSnapshot,
  isInternalTopic,
  problemOf,
} from '@moldau/metadata';
import type { BackupPoint, ClusterProblem, PointEntry } from '@moldau/proto';
import { chosenSecretId, folderAccess } from '../../coordinator/coordinator-context.ts';
import { entryChange } from '../../coordinator/coordinator-records.ts';
import { tieredTopics } from '../../coordinator/coordinator-state.ts';
import type { ActiveCoordinator, CoordinatorTask } from '../../coordinator/coordinator-task.ts';
import { Duty } from '../../coordinator/duty.ts';
import { BlobWriter } from '../../formats/blob-writer.ts';
import { TIER_LIMITS_DEFAULT } from '../../formats/limits.ts';
import { POINT_ENTRIES } from '../../formats/manifest-entries.ts';
import type { Pointer } from '../../formats/object-key.ts';
import { pointsOf, writePoint } from '../../formats/point-objects.ts';
import type { Scrub } from '../../scrub/scrub.ts';
import { HOLD_MS_MAX, PointAttempts } from './point-attempts.ts';
import { abandoned, describePoint, isChosen, isSameContent, type PointContent } from './point-content.ts';
import { expiredPoints } from './point-retention.ts';

/** The most left-out topics that the entry of a restore point names. */
const NAMED_OMISSIONS_MAX = 10;
/** The pause between two restore points. It leaves time for retention, however long each point takes. */
const REST_MS = 500;
/** A restore point is overdue when the newest one is older than twice the configured interval plus this time. */
const GRACE_MS = 60_000;
const ID_BYTES = 6;
const REQUEST_POLL_MS = 50;

/** Makes restore points, and deletes the old ones. */
export class RestorePoints implements CoordinatorTask {
  readonly #coordinator: ActiveCoordinator;
  readonly #attempts: PointAttempts;
  readonly #scrub: Scrub;
  readonly #making: Duty;
  readonly #expiring: Duty;
  readonly #roundMs: number;
  /**
   * The value that is added to the monotonic clock to get the `sequence` of a new restore point. A `sequence` counts
   * the milliseconds for which storage coordinators have run.
   */
  #sequenceBase: number | undefined;
  /** The monotonic time since which this coordinator is expected to make restore points. */
  #expectedMs: number | undefined;
  #last: { readonly id: string; readonly content: PointContent; readonly secretId: number } | undefined;
  /** The restore point that is in `__tier_state`, but not in a saved cluster manifest yet. */
  #unsaved: PointEntry | undefined;
  /** The number of attempts that have begun. `backup create` waits for an attempt that starts after the call. */
  #begun = 0;
  #wanted = 0;
  #made: { readonly attempt: number; readonly point: PointEntry } | undefined;

  constructor(coordinator: ActiveCoordinator, channels: BrokerChannels, scrub: Scrub) {
    const { context } = coordinator;
    const { roundMs } = { ...TIER_LIMITS_DEFAULT, ...context.storage?.tuning };
    const retry = { msMin: REST_MS, msMax: Math.max(roundMs / 2, 2 * HOLD_MS_MAX) };
    this.#coordinator = coordinator;
    this.#attempts = new PointAttempts(coordinator, channels);
    this.#roundMs = roundMs;
    this.#scrub = scrub;
    this.#making = new Duty(context, 'restore point', retry);
    this.#expiring = new Duty(context, 'expiry of restore points', retry);
  }

  runDue(): void {
    const { context } = this.#coordinator;
    const { isEnabled, intervalMs } = this.#config;
    const newest = this.#points.at(-1);
    const { isRestoring, topics } = context.metadata.image();
    // A cluster without topics makes no first point. The cluster may be waiting for a restore, and must not offer an
    // empty point beside the real ones.
    const isExpected =
      isEnabled &&
      !isRestoring &&
      (newest !== undefined || [...topics.values()].some(({ name }) => !isInternalTopic(name)));
    this.#expectedMs = isExpected ? (this.#expectedMs ?? context.clock.nowMs()) : undefined;
    // While backups are on, old points are deleted only after a new one is made, so a long failure leaves them all.
    if (!isEnabled && newest !== undefined) this.#expiring.run(() => this.#expire(), this.#roundMs);
    // Use the absolute difference, so that a jump of the wall clock in either direction merely makes a restore point
    // early.
    const isDue = isExpected && Math.abs(context.clock.wallMs() - (newest?.timeMs ?? -Infinity)) >= intervalMs;
    if (isEnabled && (isDue || this.#unsaved !== undefined || this.#wanted > this.#begun))
      this.#making.run(() => this.#make(), REST_MS);
  }

  /**
   * Resolves with a saved restore point that has every record acknowledged before this call.
   *
   * @throws RequestError if an attempt fails
   */
  async create(): Promise<BackupPoint> {
    const [wanted, known] = [this.#begun + 1, this.#making.lastError];
    this.#wanted = wanted;
    while (this.#made === undefined || this.#made.attempt < wanted) {
      this.#coordinator.checkReady();
      if (!this.#config.isEnabled)
        throw new RequestError('INVALID_REQUEST', 'Backups are off. Set the cluster config backup.enable=true.');
      const error = this.#making.lastError;
      if (error !== undefined && error !== known) throw abandoned(`no restore point can be made now: ${error.message}`);
      await sleep(this.#coordinator.context.timers, REQUEST_POLL_MS);
    }
    return describePoint(this.#made.point);
  }

  problems(): ClusterProblem[] {
    if (this.#expectedMs === undefined) return [];
    const { clock, nodeId } = this.#coordinator.context;
    const { newest, ageMs } = this.#saved;
    const cause =
      this.#attempts.current?.obstacle ??
      this.#making.lastError?.message ??
      'the cluster manifest is not saved in the bucket';
    if (ageMs > 2 * this.#config.intervalMs + GRACE_MS && clock.nowMs() - this.#expectedMs > GRACE_MS) {
      const summary =
        newest === undefined ? 'the cluster has no restore point' : 'the cluster makes no new restore points';
      const nextStep = 'fix the cause; restore points are then made again automatically';
      return [
        problemOf('backup-behind', { summary, cause, nextStep, sinceMs: newest?.timeMs, ...aboutBroker(nodeId) }),
      ];
    }
    return (newest?.leftOut ?? [])
      .filter((each) => !isChosen(each))
      .map(({ topic, reason }) =>
        problemOf('backup-partial', {
          summary: `the newest restore point lacks topic ${topic}`,
          cause: reason,
          nextStep: `fix the cause, and the next restore point includes the topic again; see \`moldau topic describe ${topic}\` and \`moldau storage status ${topic}\`. If its first upload is still running, just wait`,
          subject: { kind: 'topic', name: topic },
          topics: [{ topic, partitions: [] }],
        }),
      );
  }

  *samples(): Iterable<MetricSample> {
    if (this.#expectedMs === undefined) return;
    const { newest, ageMs, count } = this.#saved;
    const prefix = 'moldau_broker_backup';
    yield gauge(
      `${prefix}_age_seconds`,
      'Age of the newest restore point, or time without any; on the storage coordinator',
      ageMs / 1000,
    );
    yield gauge(`${prefix}_points`, 'Restore points in the bucket', count);
    yield gauge(`${prefix}_left_out_topics`, 'Topics that the newest restore point lacks', newest?.leftOutCount ?? 0);
  }

  get #config(): BackupConfig {
    return backupConfig(this.#coordinator.context.metadata.image());
  }

  get #points(): PointEntry[] {
    return [...this.#coordinator.state.entriesOf(POINT_ENTRIES).values()].sort(
      (left, right) => left.sequence - right.sequence,
    );
  }

  /**
   * The newest saved restore point, its age, and the number of points. Only the points in the last saved cluster
   * manifest count. If this coordinator has not saved one yet, the points in `__tier_state` count instead.
   */
  get #saved(): { readonly newest: PointEntry | undefined; readonly ageMs: number; readonly count: number } {
    const { context, savedEntries } = this.#coordinator;
    const { clock } = context;
    const points = savedEntries === undefined ? this.#points : pointsOf(savedEntries);
    const newest = points.at(-1);
    const ageMs = newest === undefined ? clock.nowMs() - (this.#expectedMs ?? 0) : clock.wallMs() - newest.timeMs;
    return { newest, ageMs: Math.max(ageMs, 0), count: points.length };
  }

  /**
   * Returns the `sequence` that a restore point would get now, which counts the milliseconds for which storage
   * coordinators have run. While backups are off, no new point stores that count. The age clock then
   * tells how long earlier coordinators have run since the newest point.
   */
  #sequence(newest: PointEntry | undefined): number {
    const { clock } = this.#coordinator.context;
    const { sequence = 0, timeMs = 0 } = newest ?? {};
    this.#sequenceBase = Math.max(this.#sequenceBase ?? -Infinity, sequence + 1 - Math.floor(clock.nowMs()));
    const counted = this.#sequenceBase + Math.floor(clock.nowMs());
    return this.#config.isEnabled ? counted : Math.max(counted, sequence + this.#coordinator.ageMs - timeMs);
  }

  #expire(): Promise<void> {
    const points = this.#points;
    const expired = expiredPoints(points, this.#sequence(points.at(-1)), this.#config);
    return this.#coordinator.store(expired.map(({ id }) => entryChange(POINT_ENTRIES, id, undefined)));
  }

  async #make(): Promise<void> {
    const coordinator = this.#coordinator;
    // Check first that this coordinator can save a cluster manifest. If it cannot, a new restore point would pause
    // transaction commits in vain.
    if (coordinator.savedEntries === undefined) await coordinator.save();
    this.#unsaved ??= await coordinator.betweenGarbageCollections(() => this.#store());
    await coordinator.save();
    // Save a second cluster manifest. Other clusters trust a restore point only if all cluster manifests with the
    // highest sequence number list it. A failed earlier save, which lacks the point, may have the same number as the
    // first manifest.
    await this.#expire();
    await coordinator.save();
    const point = this.#unsaved;
    this.#unsaved = undefined;
    if (!coordinator.state.entriesOf(POINT_ENTRIES).has(point.id))
      throw abandoned(
        'the new restore point was deleted, or the storage coordinator has reloaded its state; try again',
      );
    this.#made = { attempt: this.#begun, point };
    coordinator.context.logger.info('a restore point is saved', {
      point: point.id,
      heldMs: this.#attempts.current?.heldMs,
    });
  }

  async #store(): Promise<PointEntry> {
    const isRequested = this.#wanted > this.#begun;
    this.#begun++;
    const coordinator = this.#coordinator;
    const { recoveryId } = coordinator.state.summary;
    const { timeMs, ...content } = await this.#attempts.run();
    const secretId = chosenSecretId(coordinator.context);
    const parts = await this.#write(content, secretId);
    const damaged = await this.#scrub.damageIn(content.image, content.manifests);
    if (coordinator.state.summary.recoveryId !== recoveryId)
      throw abandoned('the storage coordinator has reloaded its state from the bucket; try again');
    const id = Buffer.from(coordinator.context.random.bytes(ID_BYTES)).toString('hex');
    const point = {
      ...summaryOf(content),
      id,
      timeMs,
      parts,
      damaged,
      isRequested,
      sequence: this.#sequence(this.#points.at(-1)),
    };
    this.#last = { id, content, secretId };
    await coordinator.store([entryChange(POINT_ENTRIES, id, point)]);
    return point;
  }

  async #write(content: PointContent, secretId: number): Promise<readonly Pointer[]> {
    const { context, state } = this.#coordinator;
    this.#coordinator.checkReady();
    const last = this.#last;
    const isSame = last?.secretId === secretId && isSameContent(last.content, content);
    const same = isSame ? state.entriesOf(POINT_ENTRIES).get(last.id) : undefined;
    // Reuse the stored parts of the previous restore point if they are intact. No garbage collection can start while
    // this method runs, so the parts stay even if the previous point expires.
    if (same !== undefined && (await this.#scrub.areSound(same.parts))) return same.parts;
    const { bucket } = folderAccess(context, state.summary.folder);
    const out = new BlobWriter(context, bucket, { ...state.summary, secretId }, TIER_LIMITS_DEFAULT);
    return await writePoint(out, { ...content, metadata: encodeSnapshot(content.image) });
  }
}

function summaryOf({
  image,
  manifests,
  leftOut,
}: PointContent): Omit<PointEntry, 'id' | 'timeMs' | 'parts' | 'damaged' | 'sequence' | 'isRequested'> {
  const ofUsers = manifests.filter(({ tierId }) => !isInternalTopic(tieredTopics(image).get(tierId)?.name ?? ''));
  return {
    clusterId: image.clusterId,
    topicCount: new Set(ofUsers.map(({ tierId }) => tierId)).size,
    partitionCount: ofUsers.length,
    bytes: ofUsers.reduce((sum, { manifest }) => sum + (manifest?.bytes ?? 0), 0),
    leftOutCount: leftOut.length,
    leftOut: leftOut.slice(0, NAMED_OMISSIONS_MAX),
  };
}
