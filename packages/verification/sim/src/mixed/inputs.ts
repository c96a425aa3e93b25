/** What readers of the shared topic must get, by the logs that its leaders have replicated. */
import { type PartitionId, present } from '@moldau/base';
import { type Client, string } from '@moldau/client';
import { newestImage, partitionsOf } from '../checkers/partition-state.ts';
import type { Audit, Inputs } from '../ghost/audits.ts';
import { liveRecords } from '../ghost/live-records.ts';
import { outcomesOf } from '../ghost/outcomes.ts';
import type { PartitionGhost } from '../ghost/partition-ghost.ts';
import { partitionKey } from '../ghost/partition-key.ts';
import type { PlacedRecord } from '../ghost/replica-log.ts';
import { LEDGER_TOPIC } from '../world/observe/transaction-ghosts.ts';
import { nameOf, SHARED_TOPIC, type Stage } from './stage.ts';

type Read = Pick<PlacedRecord, 'offset' | 'key' | 'value'>;

export function inputsOf(stage: Stage): Inputs {
  const [due, allowed]: [string[], string[]] = [[], [...stage.torn, ...stage.lost]];
  for (const partition of stage.partitions()) {
    const names = remaining(newest(stage, partition), committedIn(stage, partition)).map(({ value }) => nameOf(value));
    due.push(...names.filter((name) => !stage.torn.has(name)));
    // An undeleted topic has the records of the one before it.
    const ever = stage.lives(partition).flatMap(({ past }) => outcomesOf(past.values()).visible);
    allowed.push(...new Map(ever.map(({ offset, value }) => [`${offset} ${value}`, nameOf(value)])).values());
  }
  return { due, allowed };
}

/** Reads a partition of the shared topic, or of its copy. @throws MoldauError */
export async function auditRead(
  stage: Stage,
  client: Client,
  { partition, cluster }: { readonly partition: PartitionId; readonly cluster: string },
): Promise<Extract<Audit, { kind: 'read' }>> {
  await using consumer = client.consumer({
    assignments: [{ topic: SHARED_TOPIC, partition, from: 'earliest' }],
    until: 'end',
    isolation: 'read-committed',
    key: string(),
    value: string(),
  });
  const found: Read[] = [];
  for await (const { offset, key, value } of consumer)
    found.push({ offset: Number(offset), key: key ?? undefined, value: value ?? '' });
  const lines = (records: readonly Read[]): string[] =>
    remaining(newest(stage, partition), records).map(({ offset, value }) => `${offset} ${nameOf(value)}`);
  const where = `${SHARED_TOPIC}/${partition} of ${cluster}`;
  return { kind: 'read', where, expected: lines(committedIn(stage, partition)), found: lines(found) };
}

/** Shows the checkers what `read_committed` gives on the disk of each replica of each topic, also of the internal ones. */
export function auditReplicas({ world: { ghost, watch } }: Stage): void {
  const image = present(newestImage(watch.observation), 'the metadata');
  for (const { key, topicId, partition, state } of partitionsOf(image)) {
    const known = ghost.partition(key);
    if (known === undefined) continue;
    for (const brokerId of state.isr) {
      const log = ghost.log(brokerId, key);
      const end = Math.min(log.endOffset, known.committedEnd);
      const lines = (records: Iterable<PlacedRecord>): string[] => {
        const held = [...records].filter(({ offset }) => offset >= log.startOffset && offset < end);
        const { visible } = outcomesOf(held.sort((left, right) => left.offset - right.offset));
        return remaining(known, visible).map(({ offset, value }) => `${offset} ${JSON.stringify(nameOf(value))}`);
      };
      const where = `${image.topics.get(topicId)?.name}/${partition} on broker ${brokerId}`;
      ghost.audited({ kind: 'read', where, expected: lines(known.past.values()), found: lines(log.records()) });
    }
  }
}

/** Shows the checkers the outcome of each record of each transaction. A record that no log has counts as aborted. */
export function auditTransactions(stage: Stage): void {
  const { ghost } = stage.world;
  const ledger = ghost.everKnown.get(partitionKey(ghost.topicIds.get(LEDGER_TOPIC) ?? '', 0));
  const isCommitted = new Map<string, boolean>();
  for (const { past } of [ledger ?? [], ...stage.partitions().map((each) => stage.lives(each))].flat()) {
    for (const { value } of past.values()) isCommitted.set(nameOf(value), false);
    for (const { value } of outcomesOf(past.values()).visible) isCommitted.set(nameOf(value), true);
  }
  for (const all of stage.transactions) {
    const names = all.filter((name) => !stage.torn.has(name) && !stage.lost.includes(name));
    const committed = names.filter((name) => isCommitted.get(name));
    ghost.audited({ kind: 'transaction', committed, aborted: names.filter((name) => !committed.includes(name)) });
  }
}

function committedIn(stage: Stage, partition: PartitionId): readonly Read[] {
  return outcomesOf(newest(stage, partition).past.values()).visible;
}

/** Returns those of the records that neither retention nor compaction may remove. */
function remaining(known: PartitionGhost, records: readonly Read[]): Read[] {
  const { legalStart, compaction, isDispensable } = known;
  const mayBeThinned = ({ offset, value }: Read): boolean =>
    isDispensable !== undefined && known.past.get(offset)?.value === value && known.mayLack(offset, 0);
  return liveRecords(records, compaction).filter((record) => record.offset >= legalStart && !mayBeThinned(record));
}

function newest(stage: Stage, partition: PartitionId) {
  return present(stage.lives(partition).at(-1), 'the ghost of the shared topic');
}
