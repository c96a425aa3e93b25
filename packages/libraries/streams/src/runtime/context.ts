import type { LogThrottle } from '@moldau/base';
import type { LibraryPorts } from '@moldau/client';
import type { StateDirectory } from '../state/task-state.ts';
import type { Counters } from './metrics.ts';
import type { Settings } from './options.ts';
import type { Plan } from './plan.ts';

/** What all parts of an instance share. */
export interface Context extends LibraryPorts {
  readonly settings: Settings;
  readonly plan: Plan;
  readonly directory: StateDirectory;
  readonly counters: Counters;
  readonly throttle: LogThrottle;
  /** Stops the instance because of an error of background work. */
  fail(error: unknown): void;
}
