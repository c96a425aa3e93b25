import { ApiService, type DeclaredListRecord, DeclareListsRequest } from '@moldau/proto';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askAnyBroker, changeCluster } from '../calls/admin-calls.ts';
import type { AdminOptions } from '../calls/admin-options.ts';

/** What belongs to a cluster file. */
export interface OwnedRights {
  /** The users whose password it has set last. */
  readonly users: readonly string[];
  /** The lists of ACLs and of members that it has stated last. */
  readonly lists: readonly DeclaredListRecord[];
}

/** Returns undefined if the cluster cannot tell: over the Kafka protocol, and below level 19. */
export async function ownedRights(
  source: ClientParts,
  file: string,
  options: AdminOptions,
): Promise<OwnedRights | undefined> {
  const { users, declared } = await askAnyBroker(source, ApiService.describeScramCredentials, { users: [] }, options);
  if (declared === undefined) return undefined;
  const own = users.filter(({ credentials }) => credentials.some(({ declaredBy }) => declaredBy === file));
  return { users: own.map(({ user }) => user).sort(), lists: declared.lists.filter((list) => list.file === file) };
}

export async function declareLists(
  source: ClientParts,
  change: Partial<Pick<DeclareListsRequest, 'declared' | 'revoked'>>,
  options: AdminOptions,
): Promise<void> {
  await changeCluster(source, ApiService.declareLists, DeclareListsRequest.create(change), options);
}
