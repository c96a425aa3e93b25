/** An existing cluster. The run deletes everything that it created there. */
import { randomBytes } from 'node:crypto';
import { createClient, MoldauError } from '@moldau/client';
import { DevError, DevUsageError } from '@moldau/local-cluster';
import type { Nodes } from './nodes/nodes.ts';
import { allFaults, type FaultSpec, faultName, losesZone, type Scenario, stallsDisk } from './scenarios/scenario.ts';
import type { TargetCluster } from './target-cluster.ts';

type Access = Pick<TargetCluster, 'bootstrap' | 'security' | 'nodes'>;

/** Pause in which the user can inject by hand a fault that the run cannot. */
const WAIT_MS = 10_000;

/**
 * Replaces the faults that cannot be caused with this access by waiting times. `left` names them.
 *
 * @throws DevUsageError for what only the run's own cluster can have
 */
export function fromOutside(
  scenario: Scenario,
  nodes?: Nodes,
): { readonly scenario: Scenario; readonly left: readonly string[] } {
  const [own] = [
    ...allFaults(scenario)
      .filter((fault) => stallsDisk(fault) || fault.kind === 'upgrade' || fault.kind === 'command')
      .map(({ kind }) => `the fault ${kind}`),
    ...scenario.workloads
      .filter(({ kind }) => ['stream', 'queue', 'mirror'].includes(kind))
      .map(({ kind }) => `the workload ${kind}`),
    ...(scenario.sampleMs > 0 ? ['sampleMs'] : []),
    ...(['backups', 'locked', 'zones'] as const)
      .filter((field) => scenario.cluster[field])
      .map((field) => `cluster.${field}`),
  ];
  if (own !== undefined) {
    throw new DevUsageError(
      `${scenario.name}: an existing cluster cannot have ${own}, because the run must start the nodes for it`,
      { hint: 'leave out -b, --profile, --compose and --kubernetes, or remove it from the scenario' },
    );
  }
  const left = new Set<string>();
  const possible = (fault: FaultSpec): FaultSpec => {
    if (['wait', 'reassign', 'deploy'].includes(fault.kind) || (nodes && canCause(fault, nodes))) return fault;
    left.add(faultName(fault));
    return { kind: 'wait', forMs: WAIT_MS };
  };
  const [opening, faults] = [scenario.opening.map(possible), scenario.faults.map(possible)];
  return { scenario: { ...scenario, opening, faults }, left: [...left] };
}

function canCause(fault: FaultSpec, { all, wipe, disconnect }: Nodes): boolean {
  if (losesZone(fault) && all.some(({ zone }) => zone === undefined)) return false;
  if ('node' in fault && /-\d+$/.test(fault.node) && !all.some(({ name }) => name === fault.node)) return false;
  if (fault.kind === 'wipe-disk') return wipe !== undefined;
  if (fault.kind === 'cut') return disconnect !== undefined && fault.peers === 'nodes';
  return ['kill', 'restart', 'rolling-restart', 'freeze'].includes(fault.kind);
}

/** Runs the work on the cluster, and then deletes the topics and groups that it created. @throws DevError, MoldauError */
export async function onNamedCluster(
  access: Access,
  note: (line: string) => void,
  work: (target: TargetCluster) => Promise<void>,
): Promise<void> {
  await rejectOtherCluster(access);
  const topicPrefix = `chaos-${randomBytes(4).toString('hex')}`;
  try {
    await work({ ...access, topicPrefix, own: undefined, links: undefined });
  } finally {
    await removeTraces(access, topicPrefix, note);
  }
}

/** The faults would hit one cluster, and the verdict be about another. */
async function rejectOtherCluster({ bootstrap, security, nodes }: Access): Promise<void> {
  if (nodes === undefined) return;
  await using client = createClient({ bootstrap, ...security, clientId: 'chaos' });
  const { brokers } = await client.admin().describeCluster();
  const answering = brokers.map(({ brokerId }) => brokerId).sort((one, other) => one - other);
  const found = nodes.all.filter(({ role }) => role === 'broker').map(({ id }) => id);
  if (answering.join() === found.join()) return;
  throw new DevError(
    `the cluster at ${bootstrap.join(', ')} has the brokers [${answering}], but the faults would hit the brokers [${found}]`,
    { hint: 'name the addresses of the same cluster, and wait until all its brokers are ready' },
  );
}

async function removeTraces(
  { bootstrap, security }: Access,
  prefix: string,
  note: (line: string) => void,
): Promise<void> {
  await using client = createClient({ bootstrap, ...security, clientId: 'chaos-cleaner' });
  const admin = client.admin();
  try {
    const groups = (await admin.listGroups()).filter(({ groupId }) => groupId.startsWith(prefix));
    for (const { groupId } of groups) await admin.deleteGroup(groupId);
    const topics = (await admin.listTopics()).filter((topic) => topic.startsWith(prefix));
    if (topics.length > 0) await admin.deleteTopics(topics);
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    note(`cannot delete the topics and groups that begin with ${prefix}: ${error.message}`);
  }
}
