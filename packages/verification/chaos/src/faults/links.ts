import { assert, unreachable } from '@moldau/base';
import { FREE, type LinkState } from '../links/link.ts';
import { CLIENTS } from '../links/links.ts';
import type { ClusterNode } from '../nodes/nodes.ts';
import type { FaultSpec, Peers } from '../scenarios/scenario.ts';
import type { FaultContext } from './fault-context.ts';

type LinkSpec = Extract<FaultSpec, { kind: 'cut' | 'slow' }>;

/** Cuts or slows the links between nodes and their peers, and restores them. */
export async function disturbLinks(fault: LinkSpec, context: FaultContext): Promise<void> {
  const { node, peers, forMs } = fault;
  const names = await context.victims(node);
  const { disturb, restore } = disturbance(fault, names, context);
  const what = fault.kind === 'cut' ? 'cut' : `delayed by ${fault.delayMs} ms`;
  context.begins(`links of ${names.join(', ')} to ${peers} ${what}`);
  try {
    await disturb();
    // Clients that are cut off get no acknowledgement before the link is restored.
    const isHeard = peers !== 'clients' && peers !== 'all' && node !== 'all-brokers';
    await context.pause(forMs);
    if (isHeard) await context.untilHeard();
    context.repairs(`${names.join(', ')} reachable again`);
  } finally {
    await restore();
  }
}

/** The run's own cluster has proxies between its nodes. Other clusters have networks. */
function disturbance(
  fault: LinkSpec,
  names: readonly string[],
  { links, nodes: { all, disconnect, reconnect } }: FaultContext,
): { readonly disturb: () => Promise<void>; readonly restore: () => Promise<void> } {
  if (links === undefined) {
    assert(disconnect !== undefined && reconnect !== undefined, 'links are cut only where that can be done');
    return { disturb: () => disconnect(names), restore: reconnect };
  }
  // The nodes of a zone keep their links to one another.
  const others = namesOf(fault.peers, all).filter((peer) => fault.node !== 'zone' || !names.includes(peer));
  const set = async (state: LinkState): Promise<void> => {
    for (const name of names) links.set(name, others, state);
  };
  const state = fault.kind === 'cut' ? { isCut: true, delayMs: 0 } : { isCut: false, delayMs: fault.delayMs };
  return { disturb: () => set(state), restore: () => set(FREE) };
}

function namesOf(peers: Peers, nodes: readonly ClusterNode[]): readonly string[] {
  const ofRole = (role: ClusterNode['role']): string[] =>
    nodes.filter((each) => each.role === role).map(({ name }) => name);
  switch (peers) {
    case 'brokers':
      return ofRole('broker');
    case 'controllers':
      return ofRole('controller');
    case 'clients':
      return [CLIENTS];
    case 'nodes':
      return nodes.map(({ name }) => name);
    case 'all':
      return [...nodes.map(({ name }) => name), CLIENTS];
    default:
      return unreachable(peers);
  }
}
