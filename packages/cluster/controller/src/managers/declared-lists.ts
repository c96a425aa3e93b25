/**
 * A user who logs in with a certificate or a token, and a team, exist only as ACLs and memberships. So the cluster remembers
 * which cluster file has stated these lists: nothing else tells the next version of the file what it has dropped.
 */
import { checkCount, RequestError, requiredLevel } from '@moldau/base';
import {
  ACL_TEXT_LENGTH_MAX,
  allMemberships,
  allowsDeclaredUsers,
  type ClusterImage,
  declaredListKey,
  declaredListRecord,
  isPrincipal,
  teamPrincipal,
} from '@moldau/metadata';
import type { DeclaredListRecord, DeclareListsRequest, DeclareListsResponse, MetadataRecord } from '@moldau/proto';
import type { Decision } from './decision.ts';
import { NAME_LENGTH_MAX } from './scram-credentials.ts';
import { grantRemovals } from './user-revocations.ts';

/** Lists in the cluster. Each change copies the map of all, and one response has them. */
const LISTS_MAX = 10_000;
/** Lists in one request: those of a file with 1,000 users and 1,000 teams. */
const CHANGES_MAX = 3_000;

/** Gives lists to their files, and revokes those that a file has dropped. Denials stay, as those of a deleted user. @throws RequestError */
export function declareLists(image: ClusterImage, request: DeclareListsRequest): Decision<DeclareListsResponse> {
  if (!allowsDeclaredUsers(image.features))
    throw new RequestError(
      'UNSUPPORTED_VERSION',
      `Remembering the rights of a cluster file needs ${requiredLevel(19)}`,
    );
  checkLists([...request.declared, ...request.revoked]);
  const fileOf = (list: DeclaredListRecord): string | undefined => image.declaredLists.get(declaredListKey(list))?.file;
  const declared = request.declared.filter((list) => (fileOf(list) ?? '') !== list.file);
  const added = declared.filter((list) => fileOf(list) === undefined);
  if (added.length > 0 && image.declaredLists.size + added.length > LISTS_MAX) {
    const message = `Cluster files declare at most ${LISTS_MAX} lists of ACLs and members. Give rights to teams in place of users.`;
    throw new RequestError('POLICY_VIOLATION', message);
  }
  const revoked = request.revoked.filter((list) => fileOf(list) === list.file);
  const grantees = revoked.filter(({ isMembers }) => !isMembers).map(({ principal }) => principal);
  const teams = new Set(revoked.filter(({ isMembers }) => isMembers).map(({ principal }) => principal));
  const records = [
    ...grantRemovals(image, grantees, request),
    ...allMemberships(image.teams)
      .filter(({ team }) => teams.has(teamPrincipal(team)))
      .map((value): MetadataRecord => ({ record: { kind: 'removeMembership', value } })),
    ...[...revoked.map((list) => ({ ...list, file: '' })), ...declared].map(declaredListRecord),
  ];
  return { records, respond: (metadataOffset) => ({ metadataOffset }) };
}

function checkLists(lists: readonly DeclaredListRecord[]): void {
  checkCount(lists.length, CHANGES_MAX, 'lists');
  for (const { principal, file } of lists) {
    if (!isPrincipal(principal) || principal.length > ACL_TEXT_LENGTH_MAX) {
      const message = `A list needs a principal such as User:name, of at most ${ACL_TEXT_LENGTH_MAX} characters.`;
      throw new RequestError('INVALID_REQUEST', message);
    }
    if (file.length > NAME_LENGTH_MAX)
      throw new RequestError('INVALID_REQUEST', `The name of the cluster file is longer than ${NAME_LENGTH_MAX}.`);
  }
}
