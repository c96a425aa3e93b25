import { assert } from '@moldau/base';
import type { Client } from '@moldau/client';
import { activeController, type PartitionFacts } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import type { ClusterNode, Nodes } from '../nodes/nodes.ts';
import type { Victim } from '../scenarios/scenario.ts';

/** Returns the names of the nodes that the victim currently stands for. @throws DevError for an unknown node */
export async function victimsOf(
  { nodes: { all }, client }: { readonly nodes: Nodes; readonly client: Client },
  victim: Victim,
  partitions: readonly PartitionFacts[],
): Promise<readonly string[]> {
  const brokers = all.filter(({ role }) => role === 'broker');
  const ledBy = ({ id }: ClusterNode): number => partitions.filter(({ leader }) => leader === id).length;
  const byLed = brokers.toSorted((one, other) => ledBy(one) - ledBy(other));
  switch (victim) {
    case 'controller':
      return [(await activeAmong(all, client)).name];
    case 'zone': {
      const { zone } = await activeAmong(all, client);
      return all.filter((node) => node.zone === zone).map(({ name }) => name);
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
  assert(node !== undefined, 'a victim must be a node of the cluster');
  return [node.name];
}

export function inSync({ isr, replicas }: PartitionFacts): boolean {
  return isr.length === replicas.length;
}
