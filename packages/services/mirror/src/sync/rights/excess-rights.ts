/** Finds what the target allows on the mirrored names, and the source does not. It does not matter who has granted it. */
import { userPrincipal } from '@moldau/base';
import type { Acl, TeamMembership } from '@moldau/client';
import {
  type AccessQuestion,
  AclSet,
  ALL_TEAMS,
  aclKey,
  aclText,
  coversOperation,
  decidingAcl,
  membershipsWithout,
  membershipText,
  principalsOf,
  teamPrincipal,
} from '@moldau/metadata';
import { isGrant, limitedGrants, matchesNoClient } from './acl-plan.ts';

export type Resource = Pick<Acl, 'resourceType' | 'resourceName'>;

export interface RightsOfBoth {
  /** The topics and groups of the source that are compared. */
  readonly resources: readonly Resource[];
  /** Those of the source are narrowed to the link's names. */
  readonly acls: Readonly<Record<'source' | 'target', readonly Acl[]>>;
  readonly memberships: Readonly<Record<'source' | 'target', readonly TeamMembership[]>>;
  /** The users of the target whom the source lacks, and those who have another password there. */
  readonly users: Readonly<Record<'user' | 'password', readonly string[]>>;
}

export interface Excess extends Pick<Acl, 'principal' | 'host'> {
  readonly kind: 'grant' | 'denial' | 'member' | 'user' | 'password';
  readonly text: string;
}

const OF_GROUPS = ['read', 'describe', 'delete', 'describe-configs', 'alter-configs'] as const;
const OF_TOPICS = [...OF_GROUPS, 'write', 'create', 'alter'] as const;

export function excessRights({ resources, acls, memberships, users }: RightsOfBoth): Excess[] {
  const [source, target] = [setOf(acls.source), setOf(acls.target)];
  const teamsOf = (side: 'source' | 'target', principal: string): string[] =>
    memberships[side].filter(({ user }) => userPrincipal(user) === principal).map(({ team }) => team);
  const applying = (set: AclSet): Acl[] => [...new Set(resources.flatMap((each) => aclsOn(set, each)))];
  const grants = applying(target).filter(isGrant);
  const grantees = new Set(grants.map(({ principal }) => principal));
  const excess: Excess[] = [];

  const own = setOf(grants.filter((grant) => !source.has(grant)));
  const found = new Set<Acl>();
  for (const resource of resources) {
    for (const grant of aclsOn(own, resource).filter((each) => !found.has(each))) {
      const [theirs, ours] = [teamsOf('source', grant.principal), teamsOf('target', grant.principal)];
      const exceeds = (resource.resourceType === 'topic' ? OF_TOPICS : OF_GROUPS)
        .filter((operation) => coversOperation(grant, operation))
        .map((operation) => ({ ...grant, ...resource, operation }))
        .some((asked) => allows(target, { ...asked, teams: ours }) && !allows(source, { ...asked, teams: theirs }));
      if (exceeds) found.add(grant);
    }
  }
  for (const grant of found) excess.push({ ...grant, kind: 'grant', text: `"${aclText(grant)}"` });

  for (const denial of applying(source).filter((acl) => acl.permission === 'deny' && !target.has(acl))) {
    const isOpen = (resource: Resource): boolean => {
      const decided = decidingAcl(target, { ...denial, ...resource });
      if (typeof decided !== 'string' && decided.permission === 'deny') return false;
      const there = aclsOn(target, resource).filter(isGrant);
      return limitedGrants(there, [denial]).length > 0;
    };
    const only = setOf([denial]);
    if (resources.some((resource) => aclsOn(only, resource).length > 0 && isOpen(resource)))
      excess.push({ ...denial, kind: 'denial', text: `"${aclText(denial)}"` });
  }

  for (const member of membershipsWithout(memberships.target, memberships.source))
    if (grantees.has(teamPrincipal(member.team)) || grantees.has(ALL_TEAMS))
      excess.push({ kind: 'member', principal: userPrincipal(member.user), host: '*', text: membershipText(member) });

  for (const kind of ['user', 'password'] as const)
    for (const principal of users[kind].map(userPrincipal))
      if (principalsOf({ principal, teams: teamsOf('target', principal) }).some((each) => grantees.has(each)))
        excess.push({ kind, principal, host: '*', text: principal });
  return excess;
}

function allows(acls: AclSet, question: AccessQuestion): boolean {
  const decided = decidingAcl(acls, question);
  return typeof decided !== 'string' && isGrant(decided);
}

function aclsOn(acls: AclSet, { resourceType, resourceName }: Resource): Acl[] {
  // The sets are made of the client's ACLs.
  return acls.matching(resourceType, resourceName) as Acl[];
}

function setOf(acls: readonly Acl[]): AclSet {
  const edit = AclSet.EMPTY.edit();
  for (const acl of new Map(acls.map((each) => [aclKey(each), each])).values())
    if (!matchesNoClient(acl)) edit.add(acl);
  return edit.finish();
}
