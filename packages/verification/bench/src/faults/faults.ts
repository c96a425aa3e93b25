import { assert } from '@moldau/base';

/** Zones, which are also the ids of their brokers. */
export const ZONES: readonly number[] = [1, 2, 3];
export const NODES: readonly number[] = [...ZONES, ...ZONES.map(controllerIn)];
/** Stands for the clients where a fault lists nodes. */
export const CLIENTS = 99;

/** One thing that a fault does. */
export type Harm =
  | { readonly kind: 'kill' | 'freeze' | 'disk-hang' | 'disk-stutter'; readonly node: number }
  /** Drops the packets between two sets of nodes, in both directions. */
  | { readonly kind: 'drop' | 'drop-large'; readonly these: readonly number[]; readonly those: readonly number[] };

/** The part of each zone in a trial. */
export interface Cast {
  /** Has the active controller. */
  readonly active: number;
  readonly victim: number;
  /** No fault is aimed at its nodes. */
  readonly bystander: number;
}

/** The rows of the table. */
export const FAULTS: ReadonlyMap<string, (cast: Cast) => Harm[]> = new Map<string, (cast: Cast) => Harm[]>([
  ['broker-killed', ({ victim }) => [{ kind: 'kill', node: victim }]],
  ['broker-frozen', ({ victim }) => [{ kind: 'freeze', node: victim }]],
  ['disk-hangs', ({ victim }) => [{ kind: 'disk-hang', node: victim }]],
  ['disk-stutters', ({ victim }) => [{ kind: 'disk-stutter', node: victim }]],
  [
    'broker-cut-from-brokers',
    ({ active, victim, bystander }) => [{ kind: 'drop', these: [victim], those: [active, bystander] }],
  ],
  [
    'large-packets-lost',
    ({ active, victim, bystander }) => [{ kind: 'drop-large', these: [victim], those: nodesIn(active, bystander) }],
  ],
  ['link-of-two-zones-cut', ({ active, victim }) => [{ kind: 'drop', these: nodesIn(active), those: nodesIn(victim) }]],
  [
    'zone-of-controller-lost',
    ({ active, victim, bystander }) => [
      { kind: 'drop', these: nodesIn(active), those: [...nodesIn(victim, bystander), CLIENTS] },
    ],
  ],
  ['controller-cut-from-brokers', ({ active }) => [{ kind: 'drop', these: [controllerIn(active)], those: ZONES }]],
  [
    'controller-disk-hangs-broker-killed',
    ({ active, victim }) => [
      { kind: 'disk-hang', node: controllerIn(active) },
      { kind: 'kill', node: victim },
    ],
  ],
]);

export function castAround(activeControllerId: number): Cast {
  const active = ZONES.find((zone) => controllerIn(zone) === activeControllerId);
  const [victim, bystander] = ZONES.filter((zone) => zone !== active);
  assert(active !== undefined && victim !== undefined && bystander !== undefined, 'the active controller is in a zone');
  return { active, victim, bystander };
}

export function controllerIn(zone: number): number {
  return 10 + zone;
}

function nodesIn(...zones: number[]): number[] {
  return zones.flatMap((zone) => [zone, controllerIn(zone)]);
}
