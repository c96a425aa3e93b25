import { getOrCreate, type Offset, type PartitionId } from '@moldau/base';
import { JOB_GROUP, JOB_ID, JOB_SCHEDULE, JOB_TICK } from '@moldau/records';
import type { GhostJob, JobContent, JobPlace } from '../../ghost/job-history.ts';
import type { PartitionGhost } from '../../ghost/partition-ghost.ts';
import { partitionKey } from '../../ghost/partition-key.ts';
import type { GhostRecord, PlacedRecord } from '../../ghost/replica-log.ts';
import { fateWindowMsOf, JOB_TOPIC, type JobPlan, LETTER_TOPIC } from '../../job-plan.ts';
import type { World } from '../world.ts';

export function contentOf({ key, value, headers }: GhostRecord): JobContent {
  return { key, value, id: headers?.[JOB_ID] };
}

/**
 * Enters jobs and dead letters into the history when they are replicated, and says which records retention may delete.
 *
 * In all checkers, a log of the queues' topic may lack only:
 *
 * - an offset that was replicated without a record, for a duplicate;
 * - a record that is older than both the retention and the window of ids, and that each of its queues has done,
 *   cancelled or copied to a dead letter. A tiered log may lack these only before its start.
 */
export class JobGhosts {
  readonly #world: Pick<World, 'ghost' | 'wallMs'>;
  readonly #plan: JobPlan;
  readonly #ends = new Map<PartitionGhost, Offset>();
  /** The records of open transactions. */
  readonly #undecided = new Map<PartitionId, Set<PlacedRecord>>();

  constructor(world: Pick<World, 'ghost' | 'wallMs'>, plan: JobPlan) {
    this.#world = world;
    this.#plan = plan;
    world.ghost.jobs.idWindowMs = plan.idWindowMs;
    world.ghost.jobs.fateWindowMs = fateWindowMsOf(plan);
  }

  look(): void {
    const { ghost } = this.#world;
    for (const topic of [JOB_TOPIC, LETTER_TOPIC]) {
      for (let partition = 0; ; partition++) {
        const known = ghost.partition(partitionKey(ghost.topicIds.get(topic) ?? '', partition));
        if (known === undefined) break;
        if (topic === JOB_TOPIC) known.isDispensable ??= (record) => this.#isDispensable(partition, record);
        for (let offset = this.#ends.get(known) ?? 0; offset < known.committedEnd; offset++) {
          const record = known.past.get(offset);
          if (record === undefined) ghost.jobs.add({ kind: 'gap', partition, offset });
          else if (topic === JOB_TOPIC) this.#replicated(partition, record);
          else this.#letter(record);
        }
        this.#ends.set(known, known.committedEnd);
      }
    }
    const { jobs, backup } = ghost;
    jobs.enterPushes();
    for (const { id } of backup.points.slice(jobs.settledAtPoints.size))
      jobs.settledAtPoints.set(
        id,
        jobs.all.filter((job) => jobs.isSettled(job)),
      );
  }

  #replicated(partition: PartitionId, record: PlacedRecord): void {
    const { transaction } = record;
    const undecided = getOrCreate(this.#undecided, partition, () => new Set<PlacedRecord>());
    const countBefore = undecided.size;
    if (transaction === undefined) this.#store(partition, record);
    else if (transaction.outcome === undefined) undecided.add(record);
    else {
      for (const each of undecided) {
        if (each.transaction?.producerId !== transaction.producerId) continue;
        undecided.delete(each);
        if (transaction.outcome === 'commit') this.#store(partition, each);
      }
    }
    this.#world.ghost.jobs.undecidedCount += undecided.size - countBefore;
  }

  #store(partition: PartitionId, record: PlacedRecord): void {
    const { offset, headers = {}, batchMs: timeMs = 0 } = record;
    const schedule = headers[JOB_SCHEDULE];
    const tick = schedule === undefined ? undefined : { schedule, ms: Number(headers[JOB_TICK]) };
    const { ghost, wallMs } = this.#world;
    const known = ghost.partition(partitionKey(ghost.topicIds.get(JOB_TOPIC) ?? '', partition));
    const isDeleted = (): boolean => known !== undefined && (offset < known.legalStart || known.thinned.has(offset));
    for (const queue of this.#plan.queues.filter(({ name }) => name === (headers[JOB_GROUP] ?? name)))
      ghost.jobs.stored({ ...contentOf(record), queue, partition, offset, timeMs, tick, isDeleted }, wallMs);
  }

  #letter(record: PlacedRecord): void {
    const header = (name: string): string => record.headers?.[`__dlq.errors.${name}`] ?? '';
    const place = { partition: Number(header('partition')), offset: Number(header('offset')) };
    this.#world.ghost.jobs.letterStored(header('group'), { ...place, ...contentOf(record) });
  }

  #isDispensable(partition: PartitionId, record: PlacedRecord): boolean {
    const { ghost, wallMs } = this.#world;
    const { offset, batchMs = 0 } = record;
    if (wallMs - batchMs < Math.max(this.#plan.retentionMs, this.#plan.idWindowMs)) return false;
    if (this.#undecided.get(partition)?.has(record)) return false;
    return this.#jobsAt({ partition, offset }).every((job) => ghost.jobs.isSettled(job));
  }

  #jobsAt(place: JobPlace): GhostJob[] {
    return this.#plan.queues.flatMap(({ name }) => this.#world.ghost.jobs.at(name, place) ?? []);
  }
}
