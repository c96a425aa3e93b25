import { CLUSTER } from '../api/request.ts';
import { queryOf } from '../state/address.ts';

/** Returns the API path of a group. Its name is in the query, because a path cannot have the names `.` and `..`. */
export function groupPath(group: string, below = ''): string {
  return `${CLUSTER}/consumer-groups/-${below}${queryOf({ name: group })}`;
}
