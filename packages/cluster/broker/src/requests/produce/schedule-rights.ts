import type { Denial } from '@moldau/base';
import { type RecordBatches, walkRecords } from '@moldau/records';
import { jobTopicOf } from '@moldau/schedules';
import type { Access } from '../../access/authorization/access.ts';
import type { RequestContext } from '../request-context.ts';
import { malformedBatchError, type ProduceRejection } from './record-rules.ts';

/** Records of a large batch that are checked in one turn. Each may be JSON of 64 KiB. */
const RECORDS_PER_STEP = 100;

/**
 * Rejects the definition of a schedule whose author may not write to the topic of its jobs. A broker sends those jobs
 * with its own rights. The check does not ask whether the queue exists, because it may be declared later.
 */
export async function scheduleRejection(
  { preparation }: RequestContext,
  author: Access,
  { bytes, batches }: RecordBatches,
): Promise<ProduceRejection | undefined> {
  const denials: Denial[] = [];
  const isAllowed = (record: Parameters<typeof jobTopicOf>[0]): boolean => {
    const topic = jobTopicOf(record);
    const denial = topic === undefined ? undefined : author.rejection('produce', topic);
    if (denial !== undefined) denials.push(denial);
    return denial === undefined;
  };
  try {
    for (const { header, position } of batches) {
      await preparation.read(bytes.subarray(position), header, (plain) =>
        walkRecords(
          plain,
          header,
          ({ key, valueStart, valueBytes }) =>
            key === undefined ||
            valueBytes < 0 ||
            isAllowed({ key: plain.subarray(...key), value: plain.subarray(valueStart, valueStart + valueBytes) }),
          RECORDS_PER_STEP,
        ),
      );
      if (denials[0] !== undefined) return { kind: 'rejected', ...denials[0] };
    }
    return undefined;
  } catch (error) {
    return malformedBatchError(error);
  }
}
