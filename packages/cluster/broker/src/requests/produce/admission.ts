import type { TopicConfig } from '@moldau/metadata';
import type { JobIdCheck, Verdicts } from '@moldau/proto';
import type { RecordBatches } from '@moldau/records';
import type { Access } from '../../access/authorization/access.ts';
import type { Partition } from '../../partitions/partition.ts';
import type { RequestContext } from '../request-context.ts';
import { isConverted } from './batch-preparation.ts';
import type { ProduceAsk, ProduceOutcome } from './produce.ts';
import { ACKS_ALL, leaderRejection } from './produce-leader.ts';
import type { ProduceRejection } from './record-rules.ts';
import { scheduleRejection } from './schedule-rights.ts';

// Admission decides which records of a valid batch a topic takes:
//
//   the topic's rules for records ──> rights for schedules ──> its schemas ──> the limits of its queues
//     ──> the ids of jobs, or the conditions of keys ──> append
//
// The usual batch passes at once. If a step has to wait, the connection's next batches for the partition wait behind it.

/** What admission tells the producer about a batch that the log has. */
export interface AdmissionReport {
  /** The duplicates among the batch's jobs; undefined if no ids were checked. */
  readonly jobIds?: JobIdCheck | undefined;
  /** Undefined if no record has a condition. */
  readonly verdicts?: Verdicts | undefined;
}

/** The step after admission. @param timeMs an append time that the records get, whatever the topic's timestamp type */
type Append = (
  context: RequestContext,
  ask: ProduceAsk,
  partition: Partition,
  records: RecordBatches,
  timeMs?: number,
) => ProduceOutcome | Promise<ProduceOutcome>;

/** A step that may reject records, and may have to wait for its answer. */
interface Step {
  /** Whether the step has to see these records. It is asked for every batch, so it must be cheap. */
  applies(context: RequestContext, ask: ProduceAsk, partition: Partition, records: RecordBatches): boolean;
  run(
    context: RequestContext,
    ask: ProduceAsk,
    partition: Partition,
    records: RecordBatches,
  ): Promise<ProduceRejection | undefined> | ProduceRejection | undefined;
}

/** The steps between the topic's rules for records and the ids of jobs, in their order. */
const STEPS: readonly Step[] = [
  {
    applies: (_context, { scheduleAuthor }) => scheduleAuthor !== undefined,
    run: (context, { scheduleAuthor }, _partition, records) =>
      scheduleAuthor && scheduleRejection(context, scheduleAuthor, records),
  },
  {
    applies: (_context, _ask, { config }) => config.schemaRules !== undefined,
    run(context, ask, partition, records) {
      const { topic, config, log, foreignIdEnd } = partition;
      // The log answers other batches without an append. A duplicate must get its offset, whatever the registry says by now.
      const isNew = records.batches.every(({ header }) => log.isNextOfProducer(header, foreignIdEnd));
      if (!isNew || config.schemaRules === undefined) return undefined;
      const of = { topic, rules: config.schemaRules };
      return leaderRejection(context, ask, partition) ?? context.validation.rejection(records, of);
    },
  },
  {
    applies: (context, _ask, partition, records) => context.queues().storage.mayReject(partition, records),
    run: (context, _ask, partition, records) => context.queues().storage.rejection(partition, records),
  },
];

/**
 * Rejects the records, or passes those that the topic takes to `append`. It makes that call itself, because no other batch
 * may come between a decision and its append.
 */
export function admit(
  context: RequestContext,
  access: Access,
  ask: ProduceAsk,
  partition: Partition,
  records: RecordBatches,
  append: Append,
): ProduceOutcome | Promise<ProduceOutcome> {
  const { preparation } = context;
  const { deduplication } = context.queues();
  const { config } = partition;
  const mustWait =
    config.keyIndex !== 'none' ||
    ask.earlier.isBusy(partition) ||
    STEPS.some((step) => step.applies(context, ask, partition, records));
  const begun = mustWait ? undefined : preparation.prepare(records, config);
  const appendIfLeader = (kept: RecordBatches, timeMs?: number): ReturnType<Append> =>
    leaderRejection(context, ask, partition) ?? append(context, ask, partition, kept, timeMs);
  if (begun !== undefined && !(begun instanceof Promise)) {
    if ('kind' in begun) return begun;
    if (!begun.hasJobIds) return append(context, ask, partition, begun);
    const outcome = deduplication.appendAtOnce({ partition, records: begun, append: appendIfLeader });
    if (outcome !== undefined) return outcome;
  }
  return ask.earlier.run(partition, async () => {
    const kept = await (begun ?? preparation.prepare(records, config));
    if ('kind' in kept) return kept;
    for (const step of STEPS) {
      if (!step.applies(context, ask, partition, kept)) continue;
      const rejection = await step.run(context, ask, partition, kept);
      if (rejection !== undefined) return leaderRejection(context, ask, partition) ?? rejection;
    }
    countConversions(partition, records, config);
    if (kept.hasJobIds) return deduplication.appendLater({ partition, records: kept, append: appendIfLeader });
    if (config.keyIndex === 'none') return appendIfLeader(kept);
    return context.keys().appends.append<Exclude<ProduceOutcome, ProduceRejection>>({
      partition,
      records: kept,
      hasConditions: kept.hasConditions === true,
      awaitsReplicas: ask.acks === ACKS_ALL,
      takesVerdicts: ask.takesVerdicts === true,
      readDenial: () => access.rejection('consume', partition.topic),
      append: appendIfLeader,
    });
  });
}

function countConversions({ counters }: Partition, { batches }: RecordBatches, config: TopicConfig): void {
  for (const { header } of batches) {
    if (isConverted(header, config)) counters.messageConversions += header.recordCount;
  }
}
