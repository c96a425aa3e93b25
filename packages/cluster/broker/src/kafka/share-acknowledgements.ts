import type { ErrorCode } from '@moldau/base';
import type { RequestOf, shareAcknowledge, shareFetch } from '@moldau/kafka-protocol';
import type { Acknowledgement, AcknowledgeType, Queues, SharedPartition } from '@moldau/queues';
import type { Access } from '../access/authorization/access.ts';

type Topics = RequestOf<typeof shareFetch>['topics'] | RequestOf<typeof shareAcknowledge>['topics'];
type Batches = Topics[number]['partitions'][number]['acknowledgementBatches'];

/** Kafka's numbers for the types of acknowledgements. */
const TYPES: readonly AcknowledgeType[] = ['gap', 'accept', 'release', 'reject', 'renew'];

/** The outcome of the acknowledgements for one partition. */
export interface AcknowledgeOutcome extends SharedPartition {
  readonly error: { readonly code: ErrorCode; readonly message: string } | undefined;
}

/** Applies the acknowledgements of a request. Resolves when each partition has stored them or has an error. */
export function acknowledgeAll(
  share: Queues,
  from: { readonly access: Access; readonly groupId: string; readonly memberId: string; readonly mayRenew: boolean },
  topics: Topics,
): Promise<readonly AcknowledgeOutcome[]> {
  const { access, groupId, memberId, mayRenew } = from;
  const outcomes: Promise<AcknowledgeOutcome>[] = [];
  const reject = (of: SharedPartition, error: AcknowledgeOutcome['error']): void => {
    outcomes.push(Promise.resolve({ ...of, error }));
  };
  for (const { topicId, partitions } of topics) {
    for (const { partitionIndex: partition, acknowledgementBatches } of partitions) {
      if (acknowledgementBatches.length === 0) continue;
      const of = { topicId, partition };
      const acknowledgements = decodeAcknowledgements(acknowledgementBatches, mayRenew);
      if (acknowledgements === undefined) {
        reject(of, { code: 'INVALID_REQUEST', message: 'the acknowledgements are not valid' });
        continue;
      }
      const led = share.lead({ groupId, ...of }, memberId, access);
      if ('code' in led) reject(of, led);
      else {
        const isRejectedRenewal = led.rejectsRenewal(acknowledgements);
        const applied = led.acknowledge(memberId, acknowledgements);
        outcomes.push(applied.then((code) => ({ ...of, error: explainError(code, isRejectedRenewal) })));
      }
    }
  }
  return Promise.all(outcomes);
}

/** Returns undefined for unknown types and for counts that do not match. */
function decodeAcknowledgements(batches: Batches, mayRenew: boolean): readonly Acknowledgement[] | undefined {
  const acknowledgements: Acknowledgement[] = [];
  for (const { firstOffset, lastOffset, acknowledgeTypes } of batches) {
    const count = lastOffset - firstOffset + 1;
    if (count < 1 || (acknowledgeTypes.length !== 1 && acknowledgeTypes.length !== count)) return undefined;
    for (const [index, number] of acknowledgeTypes.entries()) {
      const type = TYPES[number];
      if (type === undefined || (type === 'renew' && !mayRenew)) return undefined;
      const first = firstOffset + index;
      const end = acknowledgeTypes.length === 1 ? lastOffset + 1 : first + 1;
      const before = acknowledgements.at(-1);
      if (before?.type === type && before.end === first)
        acknowledgements[acknowledgements.length - 1] = { ...before, end };
      else acknowledgements.push({ first, end, type });
    }
  }
  return acknowledgements;
}

function explainError(code: ErrorCode | undefined, isRejectedRenewal: boolean): AcknowledgeOutcome['error'] {
  if (code === undefined) return undefined;
  if (code !== 'INVALID_RECORD_STATE') return { code, message: code };
  if (isRejectedRenewal) return { code, message: 'the group renews no locks (share.renew.acknowledge.enable)' };
  return { code, message: 'the member no longer has all of these records; they are delivered again' };
}
