/**
 * An existing cluster. The run has no access to its processes and disks, and deletes everything that it created there.
 */
import { randomBytes } from 'node:crypto';
import { createClient, MoldauError } from '@moldau/client';
import type { Ground } from './ground.ts';
import { type FaultSpec, faultName, type Scenario } from './scenarios/scenario.ts';

type Access = Pick<Ground, 'bootstrap' | 'security'>;

/** Enough time to inject by hand a fault that the run cannot. */
const WAIT_MS = 10_000;

/** Replaces the faults that a client cannot cause by waiting times. `left` names them. */
export function fromOutside(scenario: Scenario): { readonly scenario: Scenario; readonly left: readonly string[] } {
  const left = new Set<string>();
  const faults = scenario.faults.map((fault): FaultSpec => {
    if (fault.kind === 'wait' || fault.kind === 'reassign') return fault;
    left.add(faultName(fault));
    return { kind: 'wait', forMs: WAIT_MS };
  });
  return { scenario: { ...scenario, faults }, left: [...left] };
}

/** Runs the work on the cluster, and then deletes the topics and groups that it created. @throws MoldauError */
export async function onNamedCluster(
  access: Access,
  note: (line: string) => void,
  work: (ground: Ground) => Promise<void>,
): Promise<void> {
  const topicPrefix = `chaos-${randomBytes(4).toString('hex')}`;
  try {
    await work({ ...access, topicPrefix, cluster: undefined, links: undefined });
  } finally {
    await removeTraces(access, topicPrefix, note);
  }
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
