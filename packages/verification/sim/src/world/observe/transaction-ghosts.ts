import { topicPartitionKey, utf8Decode } from '@moldau/base';
import { decodeTransactionRecord } from '@moldau/coordinators';
import type { PartitionFrame, PartitionLog } from '@moldau/log';
import { type BatchAt, batchEndOffset, markerIn, readBatchRecords, splitBatches } from '@moldau/records';
import { changedReplicas } from '../../checkers/changes.ts';
import type { Ghost } from '../../ghost/ghost.ts';
import type { TransactionBatch, TransactionMarker, TransactionStep } from '../../ghost/transaction-history.ts';
import type { Observation } from '../../observation.ts';

export const TRANSACTIONS_TOPIC = '__transaction_state';
/** The topic of the transactional producers. All its batches belong to transactions. */
export const LEDGER_TOPIC = 'ledger';

/** Remembers what was appended to the logs of transactions and of their coordinators. */
export function noteAppended(ghost: Ghost, { name }: Pick<PartitionLog, 'name'>, frame: PartitionFrame): void {
  const isCoordinators = name.topicId === ghost.topicIds.get(TRANSACTIONS_TOPIC);
  if (frame.kind !== 'append' || !(isCoordinators || name.topicId === ghost.topicIds.get(LEDGER_TOPIC))) return;
  const key = topicPartitionKey(name.topicId, name.partition);
  for (const batch of splitBatches(frame.batches)) {
    const { baseOffset, leaderEpoch } = batch.header;
    const place = `${key} ${baseOffset} ${leaderEpoch}`;
    if (ghost.transactions.appended.has(place)) continue;
    const events = isCoordinators ? stepsIn(ghost, frame.batches, batch) : [batchOrMarker(key, frame.batches, batch)];
    ghost.transactions.appended.set(place, events);
  }
}

/** Reports these batches in the order of their log as soon as they are replicated. */
export function noteReplicated(observation: Observation): void {
  const { ghost } = observation;
  const topicIds = [TRANSACTIONS_TOPIC, LEDGER_TOPIC].map((name) => ghost.topicIds.get(name));
  if (topicIds.every((topicId) => topicId === undefined)) return;
  const { appended, replicatedEnds, events } = ghost.transactions;
  for (const { brokerId, role, key, topicId, highWatermark } of changedReplicas(observation)) {
    if (role !== 'leader' || !topicIds.includes(topicId)) continue;
    let offset = replicatedEnds.get(key) ?? 0;
    const log = ghost.log(brokerId, key);
    for (; offset < highWatermark; offset++) {
      events.push(...(appended.get(`${key} ${offset} ${log.at(offset)?.epoch}`) ?? []));
    }
    replicatedEnds.set(key, offset);
  }
}

function stepsIn(ghost: Ghost, bytes: Uint8Array, { header, position }: BatchAt): readonly TransactionStep[] {
  return readBatchRecords(bytes, header, position).flatMap(({ key, value }) => {
    const record = key === null ? undefined : decodeTransactionRecord(key, value);
    if (!record?.value) return [];
    const { transactionalId } = record;
    const { state, producerId, producerEpoch, isEpochRaised } = record.value;
    const partitions = [...record.value.partitions].flatMap(([topic, numbers]) =>
      [...numbers].map((number) => topicPartitionKey(ghost.topicIds.get(topic) ?? '', number)),
    );
    return [{ kind: 'step', transactionalId, state, producerId, producerEpoch, isEpochRaised, partitions }];
  });
}

function batchOrMarker(
  key: string,
  bytes: Uint8Array,
  { header, position }: BatchAt,
): TransactionBatch | TransactionMarker {
  const { producerId, producerEpoch, baseOffset } = header;
  const at = { key, producerId, producerEpoch, baseOffset, endOffset: batchEndOffset(header) };
  const marker = markerIn(bytes, header, position);
  if (marker !== undefined) return { kind: 'marker', ...at, outcome: marker.outcome };
  const records = readBatchRecords(bytes, header, position).map(({ offset, value }) => {
    return { offset, value: value === null ? '' : utf8Decode(value) };
  });
  return { kind: 'batch', ...at, records };
}
