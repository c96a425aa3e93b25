import { durationText, type NodeId } from '@moldau/base';
import { aboutBroker, type ClusterImage, problemOf } from '@moldau/metadata';
import type { ClusterProblem, Demotion, SickPart } from '@moldau/proto';

const PARTS: Readonly<Record<SickPart, { readonly what: string; readonly check: string }>> = {
  disk: { what: 'a disk of it stalls', check: 'check that disk, and replace it if it is failing' },
  contact: {
    what: 'its network or its process stalls',
    check: 'check its links to the other brokers, also for large packets, and whether its process is paused',
  },
  link: {
    what: 'its link to another broker stalls',
    check: 'check the network between the two, also for large packets. The fault may be at either end',
  },
  metadata: { what: 'it gets no metadata', check: 'check its links to the controllers, also for large packets' },
  unspecified: { what: 'a part of it stalls', check: 'check its log' },
};

/** A fenced broker is reported as down instead. */
export function demotedProblems({ brokers }: ClusterImage): ClusterProblem[] {
  return [...brokers.values()].flatMap(({ brokerId, fenced, demotion }) =>
    fenced || demotion === undefined ? [] : demotedProblem(brokerId, demotion),
  );
}

function demotedProblem(brokerId: NodeId, { part, evidence, sinceMs, delayMs }: Demotion): ClusterProblem {
  const { what, check } = PARTS[part];
  return problemOf('broker-demoted', {
    ...aboutBroker(brokerId),
    summary: `broker ${brokerId} is demoted, because ${what}`,
    cause: evidence,
    nextStep: `${check}. It returns by itself when it has been healthy for ${durationText(delayMs)}`,
    sinceMs,
    isSinceExact: true,
  });
}
