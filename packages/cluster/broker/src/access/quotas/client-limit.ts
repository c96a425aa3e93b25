import { type ClientQuotas, quotaEntityKey } from '@moldau/metadata';

/** The quotas of the cluster, as in the metadata image. */
export type QuotaImage = ReadonlyMap<string, ClientQuotas>;

/** Quotas of users and client ids. */
export type ClientQuotaKey =
  'producer_byte_rate' | 'consumer_byte_rate' | 'request_percentage' | 'controller_mutation_rate';

/** Whose quotas a request counts for. */
export interface QuotaClient {
  readonly principal: string;
  readonly clientId: string;
}

/** A limit in force, and the clients that share it. */
export interface ClientLimit {
  readonly key: ClientQuotaKey;
  readonly perSecond: number;
  /** Empty: clients of all users share the limit. */
  readonly user: string;
  /** Empty: clients with any client id share the limit. */
  readonly clientId: string;
}

/** A limit that has made clients wait: a {@link ClientLimit}, or a rate of new connections. */
export interface ReachedLimit {
  readonly key: string;
  readonly perSecond: number;
  readonly user?: string;
  readonly clientId?: string;
  readonly host?: string;
}

/** How a quota entity names a user or a client id. Without a part, the quota applies to any name. */
type Part = 'name' | 'default' | 'absent';

/** Kafka's order of precedence (KIP-55): the first entity with the quota counts. */
const LEVELS: readonly { readonly user: Part; readonly clientId: Part }[] = [
  { user: 'name', clientId: 'name' },
  { user: 'name', clientId: 'default' },
  { user: 'name', clientId: 'absent' },
  { user: 'default', clientId: 'name' },
  { user: 'default', clientId: 'default' },
  { user: 'default', clientId: 'absent' },
  { user: 'absent', clientId: 'name' },
  { user: 'absent', clientId: 'default' },
];

/**
 * Returns the limit of a client, or `undefined` if it has none. A default limits each name separately: two client ids
 * under the default for client ids do not share a rate.
 */
export function clientLimit(
  quotas: QuotaImage,
  key: ClientQuotaKey,
  client: { readonly user: string; readonly clientId: string },
): ClientLimit | undefined {
  for (const { user, clientId } of LEVELS) {
    const entity = [...partOf('user', user, client.user), ...partOf('client-id', clientId, client.clientId)];
    const perSecond = quotas.get(quotaEntityKey(entity))?.values.get(key);
    if (perSecond === undefined) continue;
    return {
      key,
      perSecond,
      user: user === 'absent' ? '' : client.user,
      clientId: clientId === 'absent' ? '' : client.clientId,
    };
  }
  return undefined;
}

function partOf(type: string, part: Part, name: string): ClientQuotas['entity'] {
  if (part === 'absent') return [];
  return [{ type, name: part === 'name' ? name : undefined }];
}
