import { present } from '@moldau/base';
import type { TopicRef } from '../task/topic-ref.ts';
import { TopologyError } from '../topology-error.ts';
import type { Topology } from './topology.ts';

/**
 * Returns the number of partitions of each source of the subtopologies, by its name in the topology. An internal topic
 * gets the number that it declares, else that of the topics it is joined with, else the number of tasks that write it.
 *
 * @param countOf returns the number of partitions that a topic of the user has in the cluster
 * @throws TopologyError if joined topics differ, or a topic differs from its declaration
 */
export function partitionCounts(topology: Topology, countOf: (topic: string) => number): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  const groups = joinedSources(topology);
  for (const group of groups) {
    const count = commonCount(group, ({ name, isInternal, partitions }) => {
      const actual = isInternal ? partitions : countOf(name);
      if (partitions === undefined || partitions === actual) return actual;
      throw new TopologyError(`topic ${name} has ${actual} partitions, but the topology declares ${partitions}`);
    });
    if (count !== undefined) for (const { name } of group) counts.set(name, count);
  }
  // Counts only grow, and only to numbers that are already there, so this ends also with cycles.
  const derived = groups.filter((group) => group.every(({ name }) => !counts.has(name)));
  for (let hasGrown = true; hasGrown; ) {
    hasGrown = false;
    for (const group of derived) {
      const writers = topology.subtopologies.filter(({ sinks }) => sinks.some((sink) => group.includes(sink)));
      const count = Math.max(...writers.flatMap(({ sources }) => sources.map(({ name }) => counts.get(name) ?? 0)));
      hasGrown ||= count > (counts.get(present(group[0], 'a topic').name) ?? 0);
      for (const { name } of group) counts.set(name, count);
    }
  }
  return counts;
}

/** Checks the joins as far as the topics declare their partitions. @throws TopologyError */
export function checkDeclaredPartitions(topology: Topology): void {
  for (const group of joinedSources(topology)) commonCount(group, ({ partitions }) => partitions);
}

/** Groups all sources that are joined, directly or through others. */
function joinedSources({ subtopologies }: Topology): TopicRef[][] {
  let groups = subtopologies.flatMap(({ sources }) => sources.map((source) => [source]));
  for (const topics of subtopologies.flatMap(({ copartitioned }) => copartitioned)) {
    const joined = groups.filter((group) => group.some((topic) => topics.includes(topic)));
    groups = [...groups.filter((group) => !joined.includes(group)), joined.flat()];
  }
  return groups;
}

function commonCount(group: readonly TopicRef[], countOf: (topic: TopicRef) => number | undefined): number | undefined {
  const known = group.map((topic) => ({ topic, count: countOf(topic) })).filter(({ count }) => count !== undefined);
  if (known.every(({ count }) => count === known[0]?.count)) return known[0]?.count;
  const list = known.map(({ topic, count }) => `${topic.name} has ${count}`).join(', ');
  throw new TopologyError(
    `topics that are joined or aggregated together need the same number of partitions, but ${list}: ` +
      'call repartition() on one of the streams before that step',
  );
}
