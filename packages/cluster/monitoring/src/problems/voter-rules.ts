import type { NodeId } from '@moldau/base';
import { problemOf, silentVoters, voterProblems } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import type { Silence, VoterAnswers } from '../timeline/node-queries.ts';

/** Below the timeout of a call. A voter with such a contact has run while the broker waited for it. */
const CONTACT_MS_MAX = 750;

/** Returns the problems of the controllers, and the silences that none of them explains. */
export function voterFindings(
  { quorum, problems, silences }: Omit<VoterAnswers, 'notes' | 'clocks'>,
  { brokerId, wallMs }: { readonly brokerId: NodeId; readonly wallMs: number },
): { readonly problems: ClusterProblem[]; readonly silences: readonly Silence[] } {
  if (quorum === undefined) return { problems: [...problems], silences };
  const namedIds = problems.flatMap(({ kind, nodeIds }) => (kind.startsWith('voter-') ? nodeIds : []));
  const voters = quorum.voters.filter(({ nodeId }) => nodeId !== quorum.leaderId && !namedIds.includes(nodeId));
  const unreachable = voters.filter(
    ({ nodeId, lastContactMs }) =>
      lastContactMs >= 0 &&
      lastContactMs <= CONTACT_MS_MAX &&
      silences.some((each) => each.nodeId === nodeId && each.hasTimedOut),
  );
  const explainedIds = [...unreachable, ...silentVoters(quorum)].map(({ nodeId }) => nodeId);
  return {
    problems: [
      ...problems,
      ...voterProblems({ ...quorum, voters }, wallMs),
      ...unreachable.map(({ nodeId }) =>
        problemOf('voter-unreachable', {
          summary: `controller ${nodeId} does not answer broker ${brokerId}`,
          cause: 'the link between them stalls, while it answers the active controller',
          nodeIds: [nodeId],
        }),
      ),
    ],
    silences: silences.filter(({ nodeId }) => !explainedIds.includes(nodeId)),
  };
}
