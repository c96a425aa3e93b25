import { CLUSTER } from '../api/request.ts';
import { type Query, queryOf } from '../state/address.ts';

/** Returns the API path of a queue. Its name is in the query, because a path cannot have the names `.` and `..`. */
export function queuePath(queue: string, below = '', query: Query = {}): string {
  return `${CLUSTER}/queues/-${below}${queryOf({ name: queue, ...query })}`;
}
