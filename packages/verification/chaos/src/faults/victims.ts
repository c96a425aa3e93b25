import type { Client } from '@moldau/client';
import { activeController, type PartitionFacts } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import type { ClusterNode, Nodes } from '../nodes/nodes.ts';
import type { Victim } from '../scenarios/scenario.ts';

/**
 * Returns the names of the nodes that the victim currently stands for. Another node or zone stands in for a spared one.
 *
 * @throws DevError if there is no such node
 */
export async function victimsOf(
  {
    nodes,
    client,
    spared = [],
  }: { readonly nodes: Nodes; readonly client: Client; readonly spared?: readonly string[] },
  victim: Victim,
  partitions: readonly PartitionFacts[],
): Promise<readonly string[]> {
  const all = nodes.all.filter(({ name }) => !spared.includes(name));
  const brokers = all.filter(({ role }) => role === 'broker');
  const ledBy = ({ id }: ClusterNode): number => partitions.filter(({ leader }) => leader === id).length;
  const byLed = brokers.toSorted((one, other) => ledBy(one) - ledBy(other));
  switch (victim) {
    case 'controller': {
      const active = await activeAmong(nodes.all, client);
      return only(all.includes(active) ? active : all.find(({ role }) => role === 'controller'));
    }
    case 'zone': {
      const zones = [await activeAmong(nodes.all, client), ...all].map(({ zone }) =>
        nodes.all.filter((node) => node.zone === zone).map(({ name }) => name),
      );
      return zones.find((names) => !names.some((name) => spared.includes(name))) ?? only(undefined);
    }
    case 'all-brokers':
      return brokers.map(({ name }) => name);
    case 'any':
      return only(all[Math.floor(Math.random() * all.length)]);
    case 'leader':
      return only(byLed.at(-1));
    case 'follower':
      return only(byLed[0]);
    default:
      return only(all.find(({ name }) => name === victim));
  }
}

async function activeAmong(nodes: readonly ClusterNode[], client: Client): Promise<ClusterNode> {
  const active = await activeController(client);
  const node = nodes.find(({ id }) => id === active);
  if (node === undefined) throw new DevError(`the active controller ${active} is not among the nodes of the run`);
  return node;
}

function only(node: ClusterNode | undefined): readonly string[] {
  if (node === undefined) throw new DevError('the fault has no node: all that it could hit are spared');
  return [node.name];
}

export function inSync({ isr, replicas }: Pick<PartitionFacts, 'isr' | 'replicas'>): boolean {
  return isr.length === replicas.length;
}
