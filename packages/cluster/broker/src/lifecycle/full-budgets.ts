import { bytesText, type NodeId } from '@moldau/base';
import type { Budget } from '@moldau/coordinators';
import { aboutBroker, problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';

/** Many clients do not show that their commits are refused, so this may be all that an operator sees. */
export function fullBudgetProblems(nodeId: NodeId, budgets: readonly Budget[]): ClusterProblem[] {
  return budgets.flatMap(({ shortage }) => {
    if (shortage === undefined) return [];
    const { kind, bytes, bytesMax, hasRefused } = shortage;
    return problemOf('memory-full', {
      ...aboutBroker(nodeId),
      summary: `broker ${nodeId} ${hasRefused ? 'refuses' : 'will soon refuse'} more ${kind}`,
      cause: `they take ${bytesText(bytes)}, and their share of its heap is ${bytesText(bytesMax)}`,
      isWarning: !hasRefused,
    });
  });
}
