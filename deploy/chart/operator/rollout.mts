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
export function replaceBroken(view: View): Outcome | undefined {
  for (const role of ROLES) {
    const set = view.sets[role];
    // With the old template a pod may recover, and with one that fails it cannot.
    const isBad = set.pods.some((pod) => !pod.isOutdated && pod.state === 'failing' && !isWrittenOff(view, role, pod));
    if (!set.isObserved || !set.isOnDelete || isBad) continue;
    const pod = due(set).find(
      (each) => each.state === 'pending' || each.state === 'failing' || isStuck(view, role, each),
    );
    if (pod) return working(`replacing ${pod.name}, which ${stateOf(pod)}`, { kind: 'replace', pod });
  }
  return undefined;
}

/** Whether a node runs in vain while nobody can be asked. Its preStop hook still asks. */
function isStuck({ cluster, sets, nowMs }: View, role: Role, pod: NodePod): boolean {
  const isLong = ({ sinceMs }: NodePod): boolean => nowMs - sinceMs >= UNREADY_MS_MAX;
  if (cluster !== undefined || pod.state !== 'unready' || !isLong(pod)) return false;
  const { controller } = sets;
  const mayHaveQuorum = controller.declared.replicas === 0 || controller.pods.some(({ state }) => state === 'ready');
  // Without a quorum a broker still serves its partitions, but not after a restart. So does one that refuses a new quorum.
  if (role === 'broker' && (pod.hasServed || !mayHaveQuorum)) return false;
  const { pods, replicas } = sets[role];
  const hasHadItsTime = (each: NodePod): boolean => each.isOutdated || each.state === 'ready' || isLong(each);
  return pods.length >= replicas && pods.every((each) => each.state !== 'terminating' && hasHadItsTime(each));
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
  const count = set.pods.filter(({ ordinal }) => ordinal < set.replicas).length;
  if (count < set.replicas) return waiting(`${set.name} has ${count} of ${set.replicas} pods`);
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
