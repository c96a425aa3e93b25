/**
 * One round of the operator: it looks, decides, sets the budgets, stores its notes, takes one step, and reports.
 * A write that Kubernetes refuses is reported, and holds back only what depends on it.
 * Two operators may run at once. Each write names the version that it has seen, and the controllers reserve each stop.
 */
import type { Cluster } from './cluster.mts';
import { type Decision, decide, needsNote } from './decide.mts';
import { ApiError, type Kubernetes } from './kubernetes.mts';
import { declaredIn, imageOf, isWayBack, type Kinds, type Limit, nodeSetOf } from './resources.mts';
import { ownBrokers } from './sites.mts';
import { type ClusterView, NO_NOTES, ROLES, type Role, type Step, type Verdict, type View, waiting } from './view.mts';

/** The limit of an event's message. */
const MESSAGE_LENGTH_MAX = 1024;

type Status = Kinds['configmaps'];

export interface Report extends Verdict {
  /** Of the rendering that the round has seen. */
  readonly checksum: string;
  readonly clusterError?: string;
  readonly held: readonly Role[];
  readonly partitionCount: number;
}

/** @throws ApiError */
export async function runRound(api: Kubernetes, cluster: Cluster): Promise<Report> {
  // It is read first: if another operator changes the notes after that, this one cannot overwrite them.
  const before = await api.get('configmaps', `${api.name}-status`);
  if (before === undefined)
    throw new ApiError(404, `the ConfigMap ${api.name}-status is missing: apply the chart again`);
  try {
    return await advance(api, cluster, before);
  } catch (error) {
    // Otherwise the status would go on saying that all is settled. If this fails too, the log needs the first error.
    if (error instanceof ApiError && !error.isConflict)
      await Promise.allSettled([store(api, before, { phase: 'Waiting', message: error.message })]);
    throw error;
  }
}

async function advance(api: Kubernetes, cluster: Cluster, before: Status): Promise<Report> {
  const [seen] = await Promise.allSettled([cluster.look()]);
  const found = await look(api, before, seen.status === 'fulfilled' ? seen.value : undefined);
  const { broker } = found.sets;
  const exposed = found.cluster && broker.declared.outside ? ownBrokers(found.cluster, broker) : [];
  const view = { ...found, unreachable: await cluster.addresses.faults(exposed) };
  const decision = decide(view);
  const { holds, spare, answer } = decision;
  // No step needs a budget, and the step may be the repair that ends the hold.
  const failures = {
    controller: await failureOfBudget(api, 'controller', decision),
    broker: await failureOfBudget(api, 'broker', decision),
  };
  const failed = ROLES.flatMap((role) => failures[role] ?? []);
  const { status, result, refusals } = await takeStep(api, cluster, view, before);
  const verdict = withFailures(result, [...refusals, ...failed]);
  const { phase } = verdict;
  const message = verdict.message.slice(0, MESSAGE_LENGTH_MAX);
  const held = ROLES.filter((role) => holds[role] !== undefined && failures[role] === undefined);
  const except = (role: Role): string => (spare[role] ? ` except ${spare[role].name}` : '');
  const evictions =
    [...held.map((role) => `no ${role} may be evicted${except(role)}: ${holds[role]}`), ...failed]
      .join('; ')
      .slice(0, MESSAGE_LENGTH_MAX) || 'no budget is held, but a pod that is not ready counts against its limit';
  const clusterError = seen.status === 'rejected' ? String(seen.reason).slice(0, MESSAGE_LENGTH_MAX) : '';
  // Of two operators, only the one that has stored a change announces it.
  await store(api, status, { phase, message, evictions, clusterError, answer: JSON.stringify(answer ?? null) });
  // Its words can change in each round, so only the first cause is an event.
  if (clusterError && !status.data?.['clusterError']) await announce(api, status, 'ClusterError', clusterError);
  if (message !== status.data?.['message']) await announce(api, status, phase, message);
  if (evictions !== status.data?.['evictions']) await announce(api, status, 'Budget', evictions);
  const partitionCount = view.cluster?.topics.reduce((sum, { partitions }) => sum + partitions.length, 0) ?? 0;
  return { phase, message, clusterError, held, partitionCount, checksum: view.sets.broker.declared.checksum };
}

async function look(
  api: Kubernetes,
  { data = {} }: Status,
  cluster: ClusterView | undefined,
): Promise<Omit<View, 'unreachable'>> {
  // The pods come first. One that is newer than the StatefulSet that was read would seem outdated.
  const pods = await api.list('pods');
  const nowMs = Date.now();
  const read = async (role: Role) => {
    const found = await api.get('statefulsets', `${api.name}-${role}`);
    const declared = found && declaredIn(found);
    if (!found || !declared)
      throw new ApiError(404, `the StatefulSet ${api.name}-${role} of this chart is missing: apply the chart again`);
    return { set: nodeSetOf(found, declared, pods, nowMs), template: found.spec.template };
  };
  const [controller, broker] = await Promise.all([read('controller'), read('broker')]);
  const hasOtherImage = pods.some((pod) => imageOf(pod) !== imageOf(controller.template));
  const { wish, notes } = data;
  return {
    nowMs,
    cluster,
    sets: { controller: controller.set, broker: broker.set },
    isWayBack: hasOtherImage && isWayBack(controller.template, pods, await api.list('controllerrevisions')),
    wish: wish ? JSON.parse(wish) : undefined,
    notes: { ...NO_NOTES, ...JSON.parse(notes || '{}') },
  };
}

/** Sets a budget, or says why that has failed. */
async function failureOfBudget(api: Kubernetes, role: Role, decision: Decision): Promise<string | undefined> {
  try {
    await setBudget(api, role, decision);
    return undefined;
  } catch (error) {
    if (!(error instanceof ApiError) || error.isConflict) throw error;
    return `setting the budget ${api.name}-${role} has failed: ${error.message}`;
  }
}

function withFailures({ phase, message }: Verdict, failures: readonly string[]): Verdict {
  if (phase === 'Settled' && failures.length > 0) return waiting(failures.join('; '));
  return { phase, message: [...failures, message].join('; ') };
}

/** The manifest of a budget has no limit, so no tool takes the operator's for a drift. */
async function setBudget(api: Kubernetes, role: Role, { holds, spare }: Decision): Promise<void> {
  const kind = 'poddisruptionbudgets';
  const budget = await api.get(kind, `${api.name}-${role}`);
  const declared = budget && declaredIn<Limit>(budget);
  if (!budget || !declared) return;
  const { name, resourceVersion } = budget.metadata;
  // The spare pod uses up a limit of 1, so only it can go. Kubernetes itself ends that as soon as a second pod fails.
  const limit: Limit = holds[role] === undefined ? declared : { maxUnavailable: spare[role] ? 1 : 0 };
  if (budget.spec.maxUnavailable === limit.maxUnavailable && budget.spec.minAvailable === limit.minAvailable)
    await api.disown(kind, budget);
  else
    await api.patch(kind, name, {
      metadata: { resourceVersion },
      spec: { maxUnavailable: null, minAvailable: null, ...limit },
    });
}

/** Takes the first step that Kubernetes does not refuse. Each further turn has one step less to choose from. */
async function takeStep(
  api: Kubernetes,
  cluster: Cluster,
  view: View,
  before: Status,
): Promise<{ status: Status; result: Verdict; refusals: ReadonlySet<string> }> {
  // The hook needs the last known level, also in an outage.
  const level = view.cluster?.levels && { metadataVersion: String(view.cluster.levels.inForce) };
  const denied: Step[] = [];
  const refusals = new Set<string>();
  let status = before;
  for (;;) {
    const { outcome, notes } = decide(view, denied);
    const { step, message } = outcome;
    const stored = await orRefusal(store(api, status, { notes: JSON.stringify(notes), ...level }));
    if (stored instanceof ApiError) refusals.add(`storing the notes has failed: ${stored.message}`);
    else status = stored;
    if (step === undefined) return { status, result: outcome, refusals };
    const result =
      stored instanceof ApiError && needsNote(step) ? stored : await orRefusal(act(api, cluster, step, message));
    if (!(result instanceof ApiError)) return { status, result, refusals };
    denied.push(step);
    refusals.add(`${message} has failed: ${result.message}`);
  }
}

async function orRefusal<Result>(request: Promise<Result>): Promise<Result | ApiError> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof ApiError && error.isRefusal) return error;
    throw error;
  }
}

/** A step that fails in another way than by a refusal may have had its effect, so only the next round decides again. */
async function act(api: Kubernetes, cluster: Cluster, step: Step, message: string): Promise<Verdict> {
  try {
    if (step.kind === 'replace') {
      const reason = step.askFor === undefined ? undefined : await cluster.whyNotStop(step.askFor);
      if (reason !== undefined) return waiting(`${step.pod.name} must not stop: ${reason}`);
      await api.delete('pods', step.pod);
    } else if (step.kind === 'scale') {
      const { name, resourceVersion } = step.set;
      await api.patch('statefulsets', `${name}/scale`, {
        metadata: { resourceVersion },
        spec: { replicas: step.replicas },
      });
    } else await cluster.take(step);
    return { phase: 'Working', message };
  } catch (error) {
    if (!(error instanceof Error) || (error instanceof ApiError && (error.isConflict || error.isRefusal))) throw error;
    return waiting(`${message} has failed: ${error.message}`);
  }
}

async function store(api: Kubernetes, status: Status, data: Readonly<Record<string, string>>): Promise<Status> {
  if (Object.entries(data).every(([key, value]) => status.data?.[key] === value)) return status;
  const { name, resourceVersion } = status.metadata;
  return await api.patch('configmaps', name, { metadata: { resourceVersion }, data });
}

async function announce(
  api: Kubernetes,
  { metadata: { name, uid } }: Status,
  reason: string,
  message: string,
): Promise<void> {
  const now = new Date().toISOString();
  await api.create('events', {
    metadata: { generateName: `${name}-` },
    involvedObject: { apiVersion: 'v1', kind: 'ConfigMap', namespace: api.namespace, name, uid },
    source: { component: 'moldau-operator' },
    type: reason === 'Refused' ? 'Warning' : 'Normal',
    reason,
    message,
    firstTimestamp: now,
    lastTimestamp: now,
    count: 1,
  });
}
