import { type Offset, present } from '@moldau/base';
import { bytes, string } from '@moldau/client';
import { keyInPartition } from '@moldau/history';
import { isInternalTopic } from '@moldau/metadata';
import { heirMatchesOrigin } from '../../checkers/backup/heir-matches-origin.ts';
import { wrongLastValue } from '../../checkers/backup/prefix.ts';
import { violationReporter } from '../../checkers/checker.ts';
import type { Heir } from '../../ghost/backup-ghost.ts';
import { outcomesOf } from '../../ghost/outcomes.ts';
import type { PartitionGhost } from '../../ghost/partition-ghost.ts';
import { partitionKey } from '../../ghost/partition-key.ts';
import { valueText } from '../../ghost/replica-log.ts';
import { LEDGER_TOPIC } from '../../world/observe/transaction-ghosts.ts';
import { partitionsOfTopic } from '../../world/topic-partitions.ts';
import type { World } from '../../world/world.ts';
import { transactionalIdOf } from '../kafka/transaction-workload.ts';
import { type Errand, runErrand } from './errand.ts';

interface Place extends Pick<Heir, 'topic' | 'partition'> {
  readonly key: string;
  readonly known: PartitionGhost;
}

/** Writes to each restored, forked and undeleted partition, and then reads it whole with `read_committed`. */
export async function useHeirs(world: World): Promise<void> {
  const { ghost } = world;
  const places = ghost.backup.heirs.flatMap(({ topic, partition }) => {
    const key = partitionKey(ghost.topicIds.get(topic) ?? '', partition);
    const known = ghost.promised(key);
    return known === undefined || isInternalTopic(topic) ? [] : { topic, partition, key, known };
  });
  if (places.length === 0) return;
  await runErrand(world, 'user-of-heirs', async (errand) => {
    const ends = await write(errand, places);
    const reads = places.map((place, index) =>
      // Retention may overtake the reader.
      errand.insist(() => read(errand, place, present(ends[index], 'the end of a write')), ['OFFSET_OUT_OF_RANGE']),
    );
    for (const count of await Promise.all(reads)) ghost.tierCoverage.inheritedReads += count;
  });
}

/** Returns the end of each new record. A restored ledger gets a transaction, with an id that the old cluster had. */
async function write({ world, client }: Errand, places: readonly Place[]): Promise<Offset[]> {
  const isTransaction = places.some(({ topic }) => topic === LEDGER_TOPIC);
  const codecs = { key: string(), value: string() };
  const plain = client.producer(codecs);
  const sendAll = (sender: Pick<typeof plain, 'send'>): Promise<Offset[]> =>
    Promise.all(
      places.map(async ({ topic, partition, key, known }) => {
        const partitionCount = partitionsOfTopic(world, topic).length;
        const isPlaced = (known.compaction?.keyIndex ?? 'none') !== 'none';
        const name = isPlaced ? keyInPartition('heir', { partition, partitionCount }) : 'heir';
        const value = `${topic}/${partition} at ${world.nowMs}`;
        const offset = Number((await sender.send(topic, { key: name, value, partition })).offset);
        world.ghost.witness('acknowledged', key, { offset, value });
        return offset + 1;
      }),
    );
  if (!isTransaction) return await sendAll(plain);
  return await client.producer({ ...codecs, transactionalId: transactionalIdOf(0) }).transaction(sendAll);
}

/** Returns the number of inherited records that it got. */
async function read({ world, client }: Errand, { topic, partition, key, known }: Place, end: Offset): Promise<number> {
  await using consumer = client.consumer({
    assignments: [{ topic, partition, from: 'earliest' }],
    until: [{ topic, partition, offset: BigInt(end) }],
    isolation: 'read-committed',
    // The state of streams is no text.
    value: bytes(),
  });
  const found: { offset: Offset; value: string }[] = [];
  for await (const { offset, value } of consumer) found.push({ offset: Number(offset), value: valueText(value) });
  for (const record of found) world.ghost.witness('consumed', key, record);
  const past = known.pastWithin({ start: Math.min(known.legalStart, found[0]?.offset ?? Infinity) });
  const [got, expected] = [found, outcomesOf(past).visible].map((all) => all.map(({ offset }) => offset).join());
  const fault = known.compaction
    ? wrongLastValue(found, past, known)
    : got !== expected && `${got} instead of ${expected}`;
  violationReporter(heirMatchesOrigin.name)(!fault, () => `a reader of ${topic}/${partition} gets: ${fault}`);
  return found.filter(({ offset }) => offset < known.inheritedEnd).length;
}
