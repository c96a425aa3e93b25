/** Decides which outdated pod is replaced next. */
import { hasReplicasOn } from './brokers.mts';
import { nodeIdOf, ordinalOf } from './sites.mts';
import {
  type Declared,
  isPartial,
  type NodePod,
  type NodeSet,
  type Outcome,
  ROLES,
  type Role,
  type View,
  waiting,
  working,
} from './view.mts';

/** A new pod must stay ready for this long before the next one stops. */
const READY_MS_MIN = 5000;
/** Longer than an election, and than DNS keeps an old address. */
const UNREADY_MS_MAX = 60_000;

/** Replaces a pod that does not serve. The new template may be its repair, so it does not wait for its turn. */
export function replaceBroken(view: View, role: Role): Outcome | undefined {
  const set = view.sets[role];
  const pod = due(set).find(
    (each) => each.state === 'pending' || each.state === 'failing' || isStuck(view, role, each),
  );
  if (!set.isObserved || !set.isOnDelete || pod === undefined) return undefined;
  const broken = `${pod.name}, which ${stateOf(pod)}`;
  const doubt = doubtAboutTemplate(view, role);
  return doubt === undefined
    ? working(`replacing ${broken}`, { kind: 'replace', pod })
    : waiting(`${doubt}, so ${broken}, keeps its template: delete that pod if the new one is its repair`);
}

/**
 * Names a pod that has been given up for the new template, and does not serve with it yet. Kubernetes may refuse that
 * pod or find no machine for it, and its node may crash. A second one could then not return, but with its old template it may.
 */
function doubtAboutTemplate(view: View, role: Role): string | undefined {
  const { cluster, sets } = view;
  const hasLeaders = cluster?.topics.every(({ partitions }) => partitions.every(({ leaderId }) => leaderId >= 0));
  // A node that runs cannot catch up without a quorum or a leader, which may be just what the broken pods must bring back.
  const canCatchUp = role === 'broker' ? hasLeaders : cluster !== undefined;
  const raisesDoubt = ({ state, isOutdated }: NodePod): boolean =>
    state === 'terminating' ||
    (!isOutdated && (state === 'pending' || state === 'failing' || (state === 'unready' && canCatchUp === true)));
  const pod = sets[role].pods.find((each) => raisesDoubt(each) && !isWrittenOff(view, role, each));
  return missingPods(sets[role]) ?? (pod && `${pod.name} ${stateOf(pod)}`);
}

/** Only the events of a StatefulSet tell that its pod was refused. */
function missingPods({ name, pods, replicas }: NodeSet): string | undefined {
  const count = pods.filter(({ ordinal }) => ordinal < replicas).length;
  if (count >= replicas) return undefined;
  return `${name} has ${count} of ${replicas} pods (kubectl describe statefulset ${name} says why)`;
}

/** Whether a node runs in vain while nobody can be asked. Its preStop hook still asks. */
function isStuck({ cluster, sets, nowMs }: View, role: Role, pod: NodePod): boolean {
  const isLong = ({ sinceMs }: NodePod): boolean => nowMs - sinceMs >= UNREADY_MS_MAX;
  if (cluster !== undefined || pod.state !== 'unready' || !isLong(pod)) return false;
  const { controller } = sets;
  const mayHaveQuorum = controller.declared.replicas === 0 || controller.pods.some(({ state }) => state === 'ready');
  // Without a quorum a broker still serves its partitions, but not after a restart. So does one that refuses a new quorum.
  if (role === 'broker' && (pod.hasServed || !mayHaveQuorum)) return false;
  return sets[role].pods.every((each) => each.isOutdated || each.state === 'ready' || isLong(each));
}

/** Replaces running pods one at a time, so that no broker is newer than a controller. Undefined: all is done. */
export function rollOut(view: View): Outcome | undefined {
  const { controller, broker } = view.sets;
  if (controller.declared.checksum !== broker.declared.checksum)
    return waiting('only one StatefulSet has the new values; if that lasts, apply them again');
  if (!controller.isObserved || !broker.isObserved) return waiting('Kubernetes has not seen the new templates yet');
  for (const role of view.isWayBack ? ROLES.toReversed() : ROLES) {
    const outcome = rollRole(view, role);
    if (outcome) return outcome;
  }
  const absent = [...controller.pods, ...broker.pods].find(({ state }) => state !== 'ready');
  if (absent) return waiting(`${absent.name} ${stateOf(absent)}`);
  const stopped = [controller, broker].find(({ replicas, declared }) => replicas < declared.replicas);
  if (stopped) return waiting(`${stopped.name} was scaled to ${stopped.replicas}, below the count of the values`);
  const stale = [controller, broker].find((set) => set.holdsStaleTemplate);
  return (
    stale &&
    waiting(
      `a deleted pod of ${stale.name} would not get its template again, because the hook did not run first or has created the StatefulSet again: set updatePartition to 0`,
    )
  );
}

/** Holds back a rendering with which Kubernetes would stop a ready pod while copies or votes are `missing`. */
export function delayPartial(
  { name, pods, replicas }: NodeSet,
  wanted: Declared,
  missing?: string,
): Outcome | undefined {
  if (missing === undefined || !isPartial(wanted)) return undefined;
  const ready = pods.filter(({ state }) => state === 'ready').map(({ ordinal }) => ordinal);
  // Kubernetes begins with the last pod, and goes on only when that is ready.
  const isRepair = ready.length === replicas - 1 && !ready.includes(replicas - 1);
  if (isRepair || ready.every((ordinal) => ordinal < wanted.updatePartition)) return undefined;
  return waiting(
    `Kubernetes must not replace pods of ${name} yet: ${missing}; if this change is the repair, set updatePartition to 0`,
  );
}

/** Returns the next value of that note. */
export function downBefore({ sets: { broker }, notes }: View): number[] {
  const down = broker.pods.filter((pod) => pod.isOutdated && isDown(pod)).map(({ ordinal }) => ordinal);
  return [...new Set([...notes.downBefore, ...down])].filter(
    (each) =>
      each < broker.replicas && !broker.pods.some(({ ordinal, state }) => ordinal === each && state === 'ready'),
  );
}

/** Whether nothing relies on a broker that is down. One that the template broke must hold the rollout even then. */
function isWrittenOff({ cluster, notes, sets }: View, role: Role, pod: NodePod): boolean {
  if (role !== 'broker' || cluster === undefined) return false;
  return isDown(pod) && notes.downBefore.includes(pod.ordinal) && !hasReplicasOn(cluster, sets.broker, pod.ordinal);
}

function isDown({ state }: NodePod): boolean {
  return state !== 'ready' && state !== 'terminating';
}

function rollRole(view: View, role: Role): Outcome | undefined {
  const { sets, cluster, nowMs } = view;
  const set = sets[role];
  const missing = missingPods(set);
  if (missing !== undefined) return waiting(missing);
  const isProven = (pod: NodePod): boolean => pod.state === 'ready' && nowMs - pod.sinceMs >= READY_MS_MIN;
  // The others say nothing about the template, and may-stop knows that they are down.
  const present = set.pods.filter((pod) => pod.state !== 'lost' && !isWrittenOff(view, role, pod));
  const awaited = present.find((pod) => pod.state === 'terminating' || !(pod.isOutdated || isProven(pod)));
  const outdated = due(set).filter((pod) => present.includes(pod));
  const idOf = ({ ordinal }: NodePod): number => nodeIdOf(role, set.declared, ordinal);
  // The active controller goes last, which takes only one election.
  const pod =
    outdated.find(({ state }) => state !== 'ready') ??
    outdated.find((each) => addressFault(view, role, each)) ??
    outdated.find((each) => idOf(each) !== cluster?.quorum.leaderId) ??
    outdated[0];
  if (awaited) return waiting(`${awaited.name} ${stateOf(awaited)}`);
  const fault = present.map((each) => !each.isOutdated && addressFault(view, role, each)).find(Boolean);
  if (fault) return waiting(fault);
  if (pod === undefined) return undefined;
  if (!set.isOnDelete) return waiting(`Kubernetes has not replaced ${pod.name} yet`);
  return working(`replacing ${pod.name}`, { kind: 'replace', pod, askFor: idOf(pod) });
}

function addressFault({ unreachable, sets }: View, role: Role, { name, ordinal }: NodePod): string | undefined {
  if (role !== 'broker') return undefined;
  const fault = [...unreachable].find(([id]) => ordinalOf(role, sets.broker.declared, id) === ordinal)?.[1];
  return (
    fault && `${name} cannot be reached at ${fault}: check its DNS record, its external service and the certificate`
  );
}

function due({ pods, declared, replicas }: NodeSet): NodePod[] {
  return pods.filter(
    ({ isOutdated, ordinal }) => isOutdated && ordinal >= declared.updatePartition && ordinal < replicas,
  );
}

const STATES: Readonly<Record<NodePod['state'], string>> = {
  pending: 'has not started',
  failing: 'fails',
  unready: 'is not ready',
  ready: 'has just become ready',
  terminating: 'is stopping',
  lost: 'is on a machine that does not answer',
};

function stateOf({ state, detail }: NodePod): string {
  return `${STATES[state]}${detail === '' ? '' : ` (${detail})`}`;
}
