import {
  type ClusterImage,
  closedSourceText,
  closesTopic,
  closingMirrors,
  failoverProblems,
  isMirrorCopy,
  problemOf,
} from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';

/** Topics that a note names, so that the response stays small. */
const TOPICS_MAX = 100;

/** Finds the failovers that have not ended, or whose source has not followed. */
export function unfinishedFailovers({ mirrors }: ClusterImage, wallMs: number): ClusterProblem[] {
  return [...mirrors.values()].flatMap((record) =>
    failoverProblems(record, wallMs).map((fields) =>
      problemOf('failover-unfinished', { ...fields, subject: { kind: 'mirror', name: record.name } }),
    ),
  );
}

/** Returns a note for each failover that keeps one of the wanted topics read-only. That is intended, so it is no problem. */
export function closedSources(image: ClusterImage, isWanted: (topic: string) => boolean): ClusterProblem[] {
  return [...image.mirrors.values()].flatMap((record) => {
    const text = closedSourceText(record);
    if (text === undefined) return [];
    const topics: ClusterProblem['topics'][number][] = [];
    for (const { name: topic } of image.topics.values()) {
      if (topics.length === TOPICS_MAX) break;
      if (!closesTopic(record.fence, topic) || isMirrorCopy(image, topic) || !isWanted(topic)) continue;
      if (closingMirrors(image, topic).includes(record)) topics.push({ topic, partitions: [] });
    }
    const subject = { kind: 'mirror', name: record.name };
    return topics.length === 0 ? [] : problemOf('source-closed', { ...text, subject, topics });
  });
}
