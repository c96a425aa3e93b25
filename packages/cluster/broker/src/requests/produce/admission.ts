import type { TopicConfig } from '@moldau/metadata';
import type { JobIdCheck } from '@moldau/proto';
import type { RecordBatches } from '@moldau/records';
import type { Partition } from '../../partitions/partition.ts';
import type { RequestContext } from '../request-context.ts';
import { isConverted } from './batch-preparation.ts';
import type { ProduceAsk, ProduceOutcome } from './produce.ts';
import { leaderRejection } from './produce-leader.ts';
import { scheduleRejection } from './schedule-rights.ts';

// Admission decides which records of a valid batch a topic takes:
//
//   the topic's rules for records ──> rights for schedules ──> its schemas ──> the limits of its queues ──> the ids of jobs ──> append
//
// The usual batch passes at once. If a step has to wait, the connection's next batches for the partition wait behind it.

/** What admission tells the producer about a batch that the log has. */
export interface AdmissionReport {
  /** The duplicates among the batch's jobs; undefined if no ids were checked. */
  readonly jobIds?: JobIdCheck | undefined;
}

/** The step after admission. @param timeMs an append time that the records get, whatever the topic's timestamp type */
type Append = (
  context: RequestContext,
  ask: ProduceAsk,
  partition: Partition,
  records: RecordBatches,
  timeMs?: number,
) => ProduceOutcome | Promise<ProduceOutcome>;

/**
 * Rejects the records, or passes those that the topic takes to `append`. It makes that call itself, because no other batch
 * may come between a decision and its append.
 */
export function admit(
  context: RequestContext,
  ask: ProduceAsk,
  partition: Partition,
  records: RecordBatches,
  append: Append,
): ProduceOutcome | Promise<ProduceOutcome> {
  const { preparation } = context;
  const { storage, deduplication } = context.queues();
  const { config } = partition;
  const mustWait =
    ask.scheduleAuthor !== undefined ||
    config.schemaRules !== undefined ||
    ask.earlier.isBusy(partition) ||
    storage.mayReject(partition, records);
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
    const denial = ask.scheduleAuthor && (await scheduleRejection(context, ask.scheduleAuthor, kept));
    if (denial !== undefined) return denial;
    // The log answers other batches without an append. A duplicate must get its offset, whatever the registry says by now.
    if (
      config.schemaRules !== undefined &&
      kept.batches.every(({ header }) => partition.log.isNextOfProducer(header, partition.foreignIdEnd))
    ) {
      const of = { topic: partition.topic, rules: config.schemaRules };
      const rejection = leaderRejection(context, ask, partition) ?? (await context.validation.rejection(kept, of));
      if (rejection !== undefined) return rejection;
    }
    if (storage.mayReject(partition, kept)) {
      const rejection = await storage.rejection(partition, kept);
      if (rejection !== undefined) return leaderRejection(context, ask, partition) ?? rejection;
    }
    countConversions(partition, records, config);
    if (kept.hasJobIds) return deduplication.appendLater({ partition, records: kept, append: appendIfLeader });
    return appendIfLeader(kept);
  });
}

function countConversions({ counters }: Partition, { batches }: RecordBatches, config: TopicConfig): void {
  for (const { header } of batches) {
    if (isConverted(header, config)) counters.messageConversions += header.recordCount;
  }
}
