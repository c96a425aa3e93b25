/** The operator's pure core: from what it sees to its next step. */
import {
  brokerPodsNeeded,
  emptyBrokers,
  hasCopiesWithout,
  missingCopies,
  undoCordons,
  unregisterBrokers,
} from './brokers.mts';
import { delayPartial, downBefore, replaceBroken, rollOut } from './rollout.mts';
import { compareSites } from './sites.mts';
import {
  type Answer,
  byRole,
  type Declared,
  type NodePod,
  type Notes,
  type Outcome,
  ROLES,
  type Role,
  type Step,
  type View,
  waiting,
  working,
} from './view.mts';
import { addVoters, controllerPodsNeeded, hasVotesWithout, missingVotes, removeVoters } from './voters.mts';

export interface Decision {
  readonly outcome: Outcome;
  /** Why the budget of a role must allow no eviction. */
  readonly holds: Readonly<Record<Role, string | undefined>>;
  /** The pod that a held budget lets go all the same. */
  readonly spare: Readonly<Record<Role, NodePod | undefined>>;
  readonly notes: Notes;
  readonly answer: Answer | undefined;
}

const SILENT = 'the cluster does not answer';
const SETTLED: Outcome = { phase: 'Settled', message: 'all nodes are ready, and as the values declare them' };

/** @param denied the steps that Kubernetes has refused in this round. They have changed nothing, and give way to the next. */
export function decide(view: View, denied: readonly Step[] = []): Decision {
  const { sets, cluster, nowMs } = view;
  const wish =
    view.wish?.replaces === sets.broker.declared.checksum && view.wish.untilMs > nowMs ? view.wish : undefined;
  const goals = byRole((role) => wish?.roles[role] ?? goalOf(view, role));
  const needed = cluster
    ? { controller: controllerPodsNeeded(cluster, sets.controller), broker: brokerPodsNeeded(cluster, sets.broker) }
    : view.notes.needed;
  const leaving = cluster
    ? mostUrgent([
        removeVoters(cluster, sets.controller, goals.controller),
        emptyBrokers(cluster, sets.broker, goals.broker),
      ])
    : waiting(SILENT);
  const holds = cluster
    ? { controller: missingVotes(cluster, sets.controller), broker: missingCopies(cluster) }
    : byRole(() => SILENT);
  const delayed = wish && mostUrgent(ROLES.map((role) => delayPartial(sets[role], goals[role], holds[role])));
  const next = [
    delayed,
    ...ROLES.map((role) => correctCount(view, role, needed[role])),
    ...ROLES.map((role) => replaceBroken(view, role)),
    cluster && undoCordons(cluster, view.notes.cordoned, goals.broker),
    cluster && addVoters(cluster, sets.controller, goals.controller),
    cluster && compareSites(cluster, sets.controller),
    // A new template may lack shards or voters that are still needed.
    leaving ?? rollOut(view),
    cluster && unregisterBrokers(cluster, sets.broker, goalOf(view, 'broker')),
  ].filter((each) => !denied.some((step) => each?.step && targetOf(each.step) === targetOf(step)));
  const outcome = next.find((each) => each?.step) ?? next.find(Boolean) ?? settled(view);
  const { phase, message } = mostUrgent([delayed, leaving]) ?? SETTLED;
  return {
    outcome,
    holds,
    spare: byRole((role) => sparePod(view, role)),
    notes: nextNotes(view, needed, outcome.step ? [...denied, outcome.step] : denied),
    answer: wish && { startedMs: wish.startedMs, phase, message },
  };
}

/** Two steps with one target are the same request, for different reasons. */
function targetOf(step: Step): string {
  if (step.kind === 'replace') return step.pod.name;
  return step.kind === 'scale' ? step.set.name : step.kind;
}

/** The operator never raises the level, because that ends the way back. */
function settled({ cluster }: View): Outcome {
  const { inForce = 0, supported = 0 } = cluster?.levels ?? {};
  if (supported <= inForce) return SETTLED;
  return {
    ...SETTLED,
    message: `${SETTLED.message}; metadata.version is at level ${inForce}, and all nodes support ${supported}: once you need no way back, finish the upgrade with moldau cluster metadata-version raise`,
  };
}

/** Returns the only pod that is not ready, if it has crashed and the cluster could lose its disk. */
function sparePod({ sets, cluster }: View, role: Role): NodePod | undefined {
  const set = sets[role];
  const [pod, second] = set.pods.filter(({ state }) => state !== 'ready');
  if (cluster === undefined || pod?.state !== 'failing' || second || set.pods.length !== set.replicas) return undefined;
  const isSpare =
    role === 'broker' ? hasCopiesWithout(cluster, set, pod.ordinal) : hasVotesWithout(cluster, set, pod.ordinal);
  return isSpare ? pod : undefined;
}

/** No part of a wish is begun if another is refused. */
function mostUrgent(outcomes: readonly (Outcome | undefined)[]): Outcome | undefined {
  return outcomes.find((each) => each?.phase === 'Refused') ?? outcomes.find(Boolean);
}

/** Pods that `kubectl scale` has added stay. Those that it has stopped keep their votes and replicas. */
function goalOf({ sets, notes }: View, role: Role): Declared {
  const { declared, replicas } = sets[role];
  return notes.isRestored[role] ? declared : { ...declared, replicas: Math.max(replicas, declared.replicas) };
}

/** Brings back pods that a tool has removed without the hook, and removes them once nothing needs them. */
function correctCount({ sets, notes, cluster }: View, role: Role, needed: number): Outcome | undefined {
  const set = sets[role];
  const { name, replicas, declared } = set;
  const scale = (to: number, why: string): Outcome =>
    working(`scaling ${name} to ${to}: ${why}`, { kind: 'scale', set, replicas: to });
  if (replicas === declared.replicas && needed > replicas) return scale(needed, 'the cluster still needs these pods');
  if (cluster && notes.isRestored[role] && replicas > declared.replicas && needed <= declared.replicas)
    return scale(declared.replicas, 'the cluster no longer needs the other pods');
  return undefined;
}

/** Whether a later round can undo the step only with its note. */
export function needsNote({ kind }: Step): boolean {
  return kind === 'cordon' || kind === 'scale';
}

/** The notes of denied steps stay, or each round would store and withdraw them. */
function nextNotes(view: View, needed: Notes['needed'], steps: readonly Step[]): Notes {
  const { sets, notes, cluster } = view;
  // A broker with older metadata may not show a cordon yet, so a note ends only with the broker or with its undoing.
  const kept = notes.cordoned.filter((id) => cluster?.brokers.some(({ brokerId }) => brokerId === id) ?? true);
  const isUndone = (id: number): boolean =>
    steps.some((step) => step.kind === 'uncordon' && step.brokerIds.includes(id)) &&
    !cluster?.brokers.some(({ brokerId, cordoned }) => brokerId === id && cordoned);
  const added = steps.flatMap((step) => (step.kind === 'cordon' ? step.brokerIds : []));
  return {
    cordoned: [...new Set([...kept.filter((id) => !isUndone(id)), ...added])],
    needed,
    downBefore: downBefore(view),
    isRestored: byRole((role) => {
      const set = sets[role];
      return (
        steps.some((step) => step.kind === 'scale' && step.set === set) ||
        (notes.isRestored[role] && set.replicas > set.declared.replicas)
      );
    }),
  };
}
