/**
 * Fills an empty cluster from a restore point. The restore begins with one metadata change, which records the id of the
 * restore's entry in the cluster manifest. A failure before that change leaves the cluster as it was. After it, each
 * storage coordinator does whatever is still missing.
 */
import { counted, present, RequestError, Semaphore, splitBySize } from '@moldau/base';
import {
  aboutBroker,
  type ClusterImage,
  inSyncMinimum,
  meetsMinimum,
  oldLevelOf,
  problemOf,
  topicByName,
  topicSizeProblem,
} from '@moldau/metadata';
import {
  type ClusterProblem,
  ControllerService,
  MetadataRecord,
  type PointEntry,
  QueueRecord,
  type RestoreBackupRequest,
  type RestoreEntry,
  type RestoreProgress,
  type RestoreResponse,
} from '@moldau/proto';
import { entryChange } from '../../coordinator/coordinator-records.ts';
import { tieredTopics } from '../../coordinator/coordinator-state.ts';
import type { ActiveCoordinator, CoordinatorTask } from '../../coordinator/coordinator-task.ts';
import { Duty } from '../../coordinator/duty.ts';
import { RESTORE_ENTRIES } from '../../formats/manifest-entries.ts';
import { findPoint, holdPoint, type OpenPoint, openPoint } from '../points/point-access.ts';
import { describePoint } from '../points/point-content.ts';
import { askAsCoordinator, Proposals } from '../proposals.ts';
import { TopicMaker } from '../topic-maker.ts';
import { namesText, planRestore, type RestorePlan } from './restore-plan.ts';

/** The most bytes of metadata in one step of a restore. A larger topic gets a step of its own. */
const STEP_BYTES_MAX = 1024 * 1024;
const PARTITION_BYTES = 256;
const WATCH_MS = 1000;
/**
 * If no further restored partition has begun to accept records for this long, the status of the restore tells the
 * operator to run `moldau why`. The storage coordinator cannot name the cause itself, because only a partition's leader
 * knows why its recovery from the bucket fails.
 */
const SLOW_MS = 30_000;

/** The start of the warning about lost records. Stored entries are recognized by this text, so it must not change. */
const LOSS_WARNING = 'Objects were damaged, so these records are lost';

type StoredRestore = RestoreEntry & { readonly point: PointEntry };

export class Restore implements CoordinatorTask {
  readonly #coordinator: ActiveCoordinator;
  readonly #hasAuthorizer: boolean;
  readonly #proposals: Proposals<RestoreEntry>;
  readonly #maker: TopicMaker;
  readonly #duty: Duty;
  /** Runs requests for a restore one at a time, so that a retry waits for the first attempt. */
  readonly #requests = new Semaphore(1);
  #step = 'reading the point';
  #recovering = { count: 0, sinceMs: 0 };

  constructor(coordinator: ActiveCoordinator, hasAuthorizer: boolean) {
    this.#coordinator = coordinator;
    this.#hasAuthorizer = hasAuthorizer;
    this.#proposals = new Proposals(coordinator, RESTORE_ENTRIES, (id) => id === this.#image.restoreId);
    this.#maker = new TopicMaker(coordinator, 'restore');
    this.#duty = new Duty(coordinator.context, 'restore', { msMin: 250, msMax: 5000 });
  }

  /** @throws RequestError, errors of the storage */
  begin(request: RestoreBackupRequest): Promise<RestoreResponse> {
    return this.#requests.run(async () => {
      await this.#coordinator.confirmedImage();
      const entry = this.#entry;
      const isRepeated = entry?.folder === request.storeId && ['', entry.point.id].includes(request.pointId);
      if (!isRepeated) await this.#begin(request);
      return this.describe();
    });
  }

  /** @throws RequestError */
  describe(): RestoreResponse {
    this.#coordinator.checkReady();
    const [image, entry] = [this.#image, this.#entry];
    if (entry === undefined) return { metadataOffset: image.offset, restore: undefined };
    const progress = image.isRestoring
      ? { isDone: false, step: this.#step, problem: this.#duty.lastError?.message ?? '' }
      : this.#recoveries(entry);
    const warnings = this.#warnings(entry);
    const hasLostRecords = warnings.some((warning) => warning.startsWith(LOSS_WARNING));
    return {
      metadataOffset: image.offset,
      restore: { storeId: entry.folder, point: describePoint(entry.point), warnings, hasLostRecords, ...progress },
    };
  }

  runDue(): void {
    this.#proposals.runDue();
    this.#maker.runDue();
    const entry = this.#entry;
    if (entry === undefined || entry.point.parts.length === 0) return;
    this.#duty.run(() => (this.#image.isRestoring ? this.#continue(entry) : this.#release(entry)), WATCH_MS);
  }

  problems(): ClusterProblem[] {
    const cause = this.#duty.lastError?.message;
    if (!this.#image.isRestoring || cause === undefined) return [];
    const summary = `the restore has failed while ${this.#step}, and is being retried; no topic can be created until the restore ends`;
    const nextStep = 'remove the cause, or restore into a new cluster';
    return [
      problemOf('restore-stopped', { summary, cause, nextStep, ...aboutBroker(this.#coordinator.context.nodeId) }),
    ];
  }

  get #image(): ClusterImage {
    return this.#coordinator.context.metadata.image();
  }

  get #entry(): StoredRestore | undefined {
    const entry = this.#coordinator.state.entriesOf(RESTORE_ENTRIES).get(this.#image.restoreId);
    return entry && { ...entry, point: present(entry.point, 'the point of a restore') };
  }

  async #begin({ storeId: folder, pointId, partial, keepsProtection }: RestoreBackupRequest): Promise<void> {
    const coordinator = this.#coordinator;
    const { context } = coordinator;
    const found = await findPoint(context, { folder, point: pointId });
    const point = await openPoint(context, found.entry);
    if (found.folder === this.#image.storeId || hasSameDisks(point.image, this.#image)) {
      const message =
        'The restore point was made by this cluster. Restore it into a new cluster, or fork its topics with moldau topic fork.';
      throw new RequestError('INVALID_REQUEST', message);
    }
    if (point.leftOut.length > 0 && !partial) {
      const names = namesText(point.leftOut.map(({ topic }) => topic));
      const whole = found.points.findLast(({ leftOutCount, damaged }) => leftOutCount + damaged.length === 0);
      const other = whole === undefined ? '' : `, or restore the newest complete point, ${whole.id}`;
      const message = `The point has left out ${names}. These would start empty, and transactions with them would be split. Accept that with --partial${other}.`;
      throw new RequestError('INVALID_REQUEST', message);
    }
    if (keepsProtection && point.image.acls.size > 0 && !this.#hasAuthorizer) {
      const message = `The point has ${counted(point.image.acls.size, 'ACL')}, but this cluster has no authorizer, so every client could read and change all restored records. Start its nodes with authorizer.class.name, or accept that with --ignore-acls.`;
      throw new RequestError('INVALID_REQUEST', message);
    }
    const ageMs = Math.max(Math.floor(context.clock.wallMs()) - found.entry.timeMs, 0);
    const { configs, nextProducerId, topics, ...plan } = this.#plan(point, ageMs);
    const warnings = [...found.warnings, ...plan.warnings];
    const tooLarge = topics.map(topicSizeProblem).find((problem) => problem !== undefined);
    if (tooLarge !== undefined) throw tooLarge;
    const ask = (restoreId: string): Promise<void> =>
      askAsCoordinator(coordinator, ControllerService.beginRestore, (fence) => ({
        fence,
        restoreId,
        configs,
        nextProducerId,
      }));
    // Ask the controller for a dry run first, so that a refused restore leaves no pin.
    await ask('');
    const checkHeld = await holdPoint(coordinator, found);
    checkHeld();
    await this.#proposals.propose({ folder, point: found.entry, ageMs, warnings }, [], ask);
    context.logger.info('a restore has begun', { folder, point: found.entry.id, warnings: warnings.join(' ') });
  }

  async #continue({ point, ageMs }: StoredRestore): Promise<void> {
    const coordinator = this.#coordinator;
    this.#step = 'reading the point';
    const opened = await openPoint(coordinator.context, point);
    const { settings, topics } = this.#plan(opened, ageMs);
    const pointLevel = oldLevelOf(opened.image);
    const add = (records: readonly MetadataRecord[], isLast: boolean): Promise<void> =>
      askAsCoordinator(coordinator, ControllerService.continueRestore, (fence) => ({
        fence,
        records,
        isLast,
        pointLevel,
      }));
    this.#step = 'adding ACLs, users and quotas';
    for (const step of splitBySize(settings, STEP_BYTES_MAX, (record) => MetadataRecord.encode(record).length))
      await add(step, false);
    this.#step = 'creating topics';
    const missing = topics.filter(({ name }) => topicByName(this.#image, name) === undefined);
    for (const step of splitBySize(missing, STEP_BYTES_MAX, topicBytes)) await this.#maker.make(step);
    await add([], true);
    coordinator.context.logger.info('the restore has created all topics', { topics: topics.length });
  }

  /**
   * Ends the restore once all partitions accept records. From then on garbage collection ignores the restore point, and
   * later recoveries from the bucket do not count as part of the restore.
   */
  async #release(entry: StoredRestore): Promise<void> {
    if (!this.#recoveries(entry).isDone) return;
    const released = { ...entry, warnings: this.#warnings(entry), point: { ...entry.point, parts: [] } };
    await this.#coordinator.store([entryChange(RESTORE_ENTRIES, this.#image.restoreId, released)]);
  }

  /**
   * Returns the restore's warnings, and adds one for damaged offsets that it skipped. The entry of a finished restore
   * has that warning already.
   */
  #warnings({ folder, point, warnings }: StoredRestore): readonly string[] {
    if (point.parts.length === 0) return warnings;
    const topics = tieredTopics(this.#image);
    const losses = [...this.#coordinator.state.manifests.values()].flatMap(({ tierId, partition, manifest }) => {
      const [topic, lost] = [topics.get(tierId), manifest?.lostAtTruncation];
      return topic && lost ? `${topic.name}-${partition} (offsets ${lost.base} to ${lost.end - 1})` : [];
    });
    losses.push(...point.damaged.flatMap(({ topic }) => (topic === '' ? [] : `some of ${topic}`)));
    if (losses.length === 0) return warnings;
    const advice = `For all damage, run moldau backup verify ${point.id} --store ${folder}`;
    return [...warnings, `${LOSS_WARNING}, and consumers get an error there: ${namesText(losses)}. ${advice}.`];
  }

  #recoveries({ point }: StoredRestore): Pick<RestoreProgress, 'isDone' | 'step' | 'problem'> {
    const count = point.parts.length > 0 ? unopenedCount(this.#image) : 0;
    if (count === 0) return { isDone: true, step: '', problem: '' };
    const nowMs = this.#coordinator.context.clock.nowMs();
    if (count !== this.#recovering.count) this.#recovering = { count, sinceMs: nowMs };
    const isSlow = nowMs - this.#recovering.sinceMs > SLOW_MS;
    const problem = isSlow ? 'no further partition has become available for a while; run moldau why for the cause' : '';
    return { isDone: false, step: `opening ${counted(count, 'partition')}`, problem };
  }

  #plan(point: OpenPoint, ageMs: number): RestorePlan {
    return planRestore(point, { image: this.#image, hasAuthorizer: this.#hasAuthorizer, ageMs });
  }
}

/**
 * Counts the partitions that accept no records yet. A partition does so once its leader has recovered from the bucket,
 * and enough followers have joined the ISR.
 */
function unopenedCount(image: ClusterImage): number {
  let count = 0;
  for (const { name, partitions } of image.topics.values()) {
    const minimum = inSyncMinimum(image, name);
    for (const each of partitions) if (each.isRecoveringFromBucket || !meetsMinimum(each.isr, each, minimum)) count++;
  }
  return count;
}

/**
 * Whether both images are of the same cluster on the same disks. After `moldau storage reset`, a cluster's own points
 * are in another folder, but its disks may still know their topic ids.
 */
function hasSameDisks(old: ClusterImage, image: ClusterImage): boolean {
  const idsOf = ({ brokers }: ClusterImage): string[] =>
    [...brokers.values()].flatMap(({ directories }) => directories.map(({ directoryId }) => directoryId));
  const own = new Set(idsOf(image));
  return old.clusterId === image.clusterId && idsOf(old).some((id) => own.has(id));
}

function topicBytes({ name, partitions, configs, queues }: RestorePlan['topics'][number]): number {
  const ofConfigs = [...configs].reduce((sum, entry) => sum + name.length + entry.join().length, 0);
  const ofQueues = queues.reduce((sum, queue) => sum + QueueRecord.encode(queue).length, 0);
  return ofConfigs + ofQueues + partitions * PARTITION_BYTES;
}
