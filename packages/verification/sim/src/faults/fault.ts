import type { SimRandom } from '@moldau/sim-host';
import type { FaultKind } from '../options.ts';
import type { Machine } from '../world/machine.ts';
import type { World } from '../world/world.ts';
import type { FaultBudget } from './budget.ts';

/** What a fault may use when it strikes. */
export interface FaultContext {
  readonly world: World;
  readonly random: SimRandom;
  readonly budget: FaultBudget;
  /** All client programs. */
  readonly clients: readonly Machine<unknown>[];
  /** Draws how long the fault lasts, in ms. */
  durationMs(): number;
  /** Ends the fault after {@link durationMs}, or when all faults end. */
  healLater(heal: () => void): void;
}

/** One kind of fault. {@link strike} starts it at once and schedules its end. */
export interface Fault {
  readonly kind: FaultKind;
  /** Returns false if the fault did not strike: there was no victim, or the budget forbids more harm. */
  readonly strike: (context: FaultContext) => boolean;
}

/** Returns the names of all hosts, including the clients'. */
export function hosts({ world, clients }: FaultContext): string[] {
  return [...world.machines(), ...clients].map((machine) => machine.host);
}
