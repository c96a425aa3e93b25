import { CLUSTER } from '../api/request.ts';
import { type Query, queryOf } from '../state/address.ts';

/** The subjects of events, under the names that the timeline's address uses for them. */
export type About = { readonly topic?: string; readonly group?: string; readonly node?: string };

/** Returns the API path of a list of events. */
export function eventsPath({ topic, group, node }: About, more: Query): string {
  return `${CLUSTER}/events${queryOf({ topic_name: topic, consumer_group_id: group, node_id: node, ...more })}`;
}
