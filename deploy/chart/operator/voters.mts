/** Decides how the voters follow the number of controllers. The quorum itself replaces the vote of an emptied one. */
import type { QuorumMember } from '@moldau/client';
import { nodeIdOf, ordinalOf, ownControllers } from './sites.mts';
import { type ClusterView, type Declared, type NodeSet, type Outcome, refused, waiting, working } from './view.mts';

/** As in `moldau cluster health`. */
const SILENT_MS = 5000;

/** Says whose vote is missing, if one is. */
export function missingVotes(cluster: ClusterView, set: Pick<NodeSet, 'replicas' | 'declared'>): string | undefined {
  const [id] = idsWithoutVote(cluster, set);
  if (id === undefined) return undefined;
  const { voters, observers } = cluster.quorum;
  const isEmptied = [voters, observers.filter(answers)].every((some) => some.some(({ nodeId }) => nodeId === id));
  return isEmptied
    ? `controller ${id} does not vote with its new disk. If that lasts, as it does while auto.repair.enable is off, see \`moldau why\` and run \`moldau cluster quorum replace --id ${id}\``
    : `controller ${id} does not vote`;
}

/** Whether all other controllers vote, and are a majority. */
export function hasVotesWithout(cluster: ClusterView, set: NodeSet, ordinal: number): boolean {
  return (
    cluster.quorum.voters.length > 2 &&
    idsWithoutVote(cluster, set).every((id) => id === nodeIdOf('controller', set.declared, ordinal))
  );
}

function idsWithoutVote(
  { quorum }: ClusterView,
  { replicas, declared }: Pick<NodeSet, 'replicas' | 'declared'>,
): number[] {
  const ids = Array.from({ length: replicas }, (_, ordinal) => nodeIdOf('controller', declared, ordinal));
  return [...ids, ...quorum.voters.map(({ nodeId }) => nodeId)].filter(
    (id) => !quorum.voters.some((voter) => voter.nodeId === id && answers(voter)),
  );
}

export function controllerPodsNeeded({ quorum }: ClusterView, set: NodeSet): number {
  return Math.max(0, ...ownControllers(quorum.voters, set).map((voter) => podOf(set, voter) + 1));
}

export function addVoters({ quorum }: ClusterView, set: NodeSet, goal: Declared): Outcome | undefined {
  const voter = ownControllers(quorum.observers, set).find(
    (each) =>
      podOf(set, each) < Math.min(goal.replicas, set.replicas) &&
      answers(each) &&
      !quorum.voters.some(({ nodeId }) => nodeId === each.nodeId),
  );
  return voter && working(`giving controller ${voter.nodeId} a vote`, { kind: 'add-voter', voter });
}

/** Returns undefined once no controller beyond the goal votes. */
export function removeVoters(cluster: ClusterView, set: NodeSet, goal: Declared): Outcome | undefined {
  const { quorum } = cluster;
  const leaving = ownControllers(quorum.voters, set).filter((each) => podOf(set, each) >= goal.replicas);
  // While a silent voter stays, the removal of another one can take the majority.
  const voter =
    leaving.find((each) => !answers(each)) ?? leaving.find(({ nodeId }) => nodeId !== quorum.leaderId) ?? leaving[0];
  if (voter === undefined) return undefined;
  if (goal.confirmScaleIn !== goal.replicas)
    return refused(
      `the quorum would shrink from ${quorum.voters.length} voters to ${quorum.voters.length - leaving.length}: if you want that, upgrade with controllers.confirmScaleIn=${goal.replicas}`,
    );
  const voters = quorum.voters.filter((each) => !leaving.includes(each));
  const missing = missingVotes({ ...cluster, quorum: { ...quorum, voters } }, { ...set, replicas: goal.replicas });
  if (missing !== undefined) return waiting(`no voter is removed while ${missing}`);
  return working(`taking the vote of controller ${voter.nodeId}`, { kind: 'remove-voter', voter });
}

function answers({ lastContactMs, logEndOffset }: QuorumMember): boolean {
  // A new leader counts the silence from its election, but knows no offset of a voter that has not answered.
  return lastContactMs >= 0 && lastContactMs <= SILENT_MS && logEndOffset > 0n;
}

function podOf({ declared }: NodeSet, { nodeId }: QuorumMember): number {
  return ordinalOf('controller', declared, nodeId);
}
