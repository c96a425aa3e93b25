import { type ClusterImage, failoverProblems, problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';

/** Finds the failovers that have not ended, or whose source has not followed. */
export function unfinishedFailovers({ mirrors }: ClusterImage, wallMs: number): ClusterProblem[] {
  return [...mirrors.values()].flatMap((record) =>
    failoverProblems(record, wallMs).map((fields) =>
      problemOf('failover-unfinished', { ...fields, subject: { kind: 'mirror', name: record.name } }),
    ),
  );
}
