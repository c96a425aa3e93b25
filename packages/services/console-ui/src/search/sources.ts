import type { Listing, Mirror, SessionInfo, StreamsApplication } from '@moldau/console';
import type { GroupSummary, QueueSummary, TopicName, UserData } from '@moldau/gateway';
import { CLUSTER } from '../api/request.ts';
import { topicLink } from '../api/topic-paths.ts';
import { connectorLink, workersPath } from '../connectors/connect-api.ts';
import { link } from '../state/address.ts';
import type { Named } from './rank.ts';

/**
 * A route of the API that lists the names of one kind, such as topics, for the search. Each route is requested
 * separately, so that a slow one does not delay the others.
 */
export interface Source {
  readonly kind: string;
  readonly path: string;
  names(response: unknown): Named[];
}

/** What pages have besides their titles, in the words that people look for. */
export const SECTIONS: readonly Named[] = [
  { name: 'Brokers', href: '#/' },
  { name: 'Controllers', href: '#/' },
  { name: 'Problems', href: '#/' },
  { name: 'Cluster configs', href: '#/configs' },
  { name: 'Undelete a deleted topic', href: '#/backups' },
  { name: 'Restore points', href: '#/backups' },
];

export function sourcesOf({ has_registry, connect, protocol }: SessionInfo): Source[] {
  return [
    source<TopicName>('Topic', `${CLUSTER}/topic-names`, ({ topic_name: name, is_plumbing }) => ({
      name,
      href: topicLink(name),
      isInternal: is_plumbing,
    })),
    source<GroupSummary>('Group', `${CLUSTER}/consumer-group-summaries?lag_seconds=false`, (each) =>
      below('groups', each.consumer_group_id),
    ),
    source<QueueSummary>('Queue', `${CLUSTER}/queues`, (each) => below('queues', each.queue_id)),
    ...connect.map((workers) =>
      source<string>('Connector', `${workersPath(workers)}/connectors`, (name) => ({
        name,
        href: connectorLink({ workers, name }),
      })),
    ),
    has_registry && source<string>('Subject', '/registry/subjects', (name) => below('schemas', name)),
    source<StreamsApplication>('Application', '/streams', (each) => below('streams', each.application_id)),
    protocol === 'grpc' && source<Mirror>('Mirror', '/mirrors', ({ name }) => ({ name, href: '#/mirrors' })),
    source<{ broker_id: number }>('Broker', `${CLUSTER}/brokers`, ({ broker_id: id }) => ({
      name: `Broker ${id}`,
      href: link`/brokers/${id}`,
    })),
    source<UserData>('User', `${CLUSTER}/users`, ({ user_name: name }) => ({ name, href: '#/users' })),
  ].filter((each) => each !== false);
}

function source<Item>(kind: string, path: string, named: (item: Item) => Named): Source {
  return {
    kind,
    path,
    names: (response: Item[] | Listing<Item>) => (Array.isArray(response) ? response : response.data).map(named),
  };
}

function below(section: string, name: string): Named {
  return { name, href: link`/${section}/${name}` };
}
