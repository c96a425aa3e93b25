import { assert } from '@moldau/base';
import { FREE, type LinkState } from '../links/link.ts';
import type { FaultSpec } from '../scenarios/scenario.ts';
import type { FaultContext } from './fault-context.ts';

type DistanceSpec = Extract<FaultSpec, { kind: 'distant-zones' }>;

/** Delays all links between nodes of different zones, and restores them. */
export async function distantZones({ delayMs, forMs }: DistanceSpec, context: FaultContext): Promise<void> {
  const { links, nodes } = context;
  assert(links !== undefined, 'links are delayed only where that can be done');
  const set = (state: LinkState): void => {
    for (const { name, zone } of nodes.all) {
      const distant = nodes.all.filter((peer) => peer.zone !== zone).map((peer) => peer.name);
      links.set(name, distant, state);
    }
  };
  context.begins(`links between zones delayed by ${delayMs} ms`);
  try {
    set({ isCut: false, delayMs });
    await context.pause(forMs);
    await context.untilHeard();
    context.repairs('links between zones fast again');
  } finally {
    set(FREE);
  }
}
