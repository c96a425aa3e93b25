import { CLUSTER } from '../api/request.ts';
import { type Query, queryOf } from '../state/address.ts';

/** What events are about, by the names in the address of the timeline. */
export type About = { readonly topic?: string; readonly group?: string; readonly node?: string };

/** The events in the API. */
export function eventsPath({ topic, group, node }: About, more: Query): string {
  return `${CLUSTER}/events${queryOf({ topic_name: topic, consumer_group_id: group, node_id: node, ...more })}`;
}
