import { bytesEqual } from '@moldau/base';
import { type KnownDeclarations, QueueRecord, type TopicDeclarations } from '@moldau/proto';

/** Returns the declarations of the broker with the newest metadata. No start lies in records that the log has lost. */
export function currentDeclarations(answers: readonly KnownDeclarations[]): TopicDeclarations[] {
  const [newest] = answers.toSorted((left, right) => right.metadataOffset - left.metadataOffset);
  const short = answers.flatMap(({ shortEpochs }) => shortEpochs);
  const ends = new Map(short.map((it) => [`${it.topicId} ${it.partition} ${it.leaderEpoch}`, it.endOffset]));
  const within = (record: QueueRecord): QueueRecord => ({
    ...record,
    starts: record.starts.map(({ offset, historyEnd, leaderEpoch }, partition) => {
      const end = ends.get(`${record.topicId} ${partition} ${leaderEpoch}`) ?? Infinity;
      return { offset: Math.min(offset, end), historyEnd: Math.min(historyEnd, end), leaderEpoch };
    }),
  });
  return newest?.topics.map((topic) => ({ ...topic, records: topic.records.map(within) })) ?? [];
}

/**
 * Returns the records that make the queues of a copy those of its source.
 *
 * A start can lie beyond the copied records. It gets the copy's current leader epoch, which a failover ends. Brokers then
 * lower the start to the end of that epoch, so the queue skips no new job.
 */
export function planDeclarations({ original, copy }: Record<'original' | 'copy', TopicDeclarations>): QueueRecord[] {
  const { topicId, leaderEpochs } = copy;
  const wanted = original.records.map((record) => ({
    ...record,
    topicId,
    starts: record.starts.slice(0, leaderEpochs.length).map((start, partition) => ({
      ...start,
      leaderEpoch: start.historyEnd === 0 ? -1 : (leaderEpochs[partition] ?? -1),
    })),
  }));
  const stored = copy.records.map((record) => QueueRecord.encode(record));
  const isStored = (encoded: Uint8Array): boolean => stored.some((each) => bytesEqual(each, encoded));
  // After a failback, the copy may have the only declaration of a queue that its source lists.
  const isKnown = ({ name, isDeleted }: QueueRecord): boolean =>
    wanted.some((each) => each.name === name) || (!isDeleted && original.listed.includes(name));
  return [
    ...copy.records.flatMap((it) =>
      isKnown(it) ? [] : QueueRecord.create({ name: it.name, topicId, isDeleted: true }),
    ),
    ...wanted.filter((record) => !isStored(QueueRecord.encode(record))),
  ];
}
