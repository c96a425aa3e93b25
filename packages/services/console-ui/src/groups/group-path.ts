import { CLUSTER } from '../api/request.ts';
import { queryOf } from '../state/address.ts';

/** The group in the API. Its name is in the query, because a path cannot have the names `.` and `..`. */
export function groupPath(group: string, below = ''): string {
  return `${CLUSTER}/consumer-groups/-${below}${queryOf({ name: group })}`;
}
