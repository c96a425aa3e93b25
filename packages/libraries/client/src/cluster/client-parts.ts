import type { BrokerCalls } from '../cluster/broker-calls.ts';
import type { LeaderSource } from '../cluster/leader-calls.ts';

/** Objects that calls to group coordinators use. */
export interface GroupSource extends LeaderSource {
  readonly calls: BrokerCalls;
}
