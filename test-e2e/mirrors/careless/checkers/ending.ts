import { type History, hasGot, holds, isAlwaysMirrored, otherSide, writeText } from '../history.ts';

/** The advice leads to one side that accepts records in each partition, and a read-only standby that has them all. */
export function* adviceLeadsToAMirror({ ending, writes }: History): Generator<string> {
  if (ending?.standby === undefined) return yield 'the advice has led to no healthy mirror';
  const { standby, probedMs, partitions } = ending;
  const source = otherSide(standby);
  const mirrored = new Set(
    partitions.flatMap(({ side, topic }) => (side === source && isAlwaysMirrored(topic) ? topic : [])),
  );
  const probes = writes.filter(({ atMs, isAcknowledged }) => atMs >= probedMs && isAcknowledged);
  for (const { side, topic, partition } of partitions.filter((each) => mirrored.has(each.topic))) {
    const accepts = probes.some((each) => each.side === side && each.topic === topic && each.partition === partition);
    if (accepts !== (side === source))
      yield `${side} ${accepts ? 'accepts' : 'refuses'} records in ${topic}/${partition}, and ${standby} is the standby`;
  }
  for (const write of writes.filter(({ topic, isAcknowledged }) => isAcknowledged && mirrored.has(topic))) {
    if (holds(source, write, Infinity) && !hasGot(standby, write, Infinity))
      yield `the standby lacks ${writeText(write)}`;
    if (holds(standby, write, Infinity) && !hasGot(source, write, Infinity))
      yield `only the copy has ${writeText(write)}`;
  }
}
