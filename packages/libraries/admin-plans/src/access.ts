import { unreachable } from '@moldau/base';
import type { AccessDecision, Acl, AclFilter, Admin } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';
import { ALL_TEAMS, ALL_USERS, aclText, teamOf, teamPrincipal } from '@moldau/metadata';
import type { Call } from './call.ts';

/**
 * Returns the ACLs that apply to a principal: its own, those of its stored teams, and those for all.
 *
 * @throws MoldauError
 */
export async function aclsApplyingTo(admin: Admin, principal: string, filter: AclFilter, call: Call): Promise<Acl[]> {
  // Apache Kafka has no teams.
  const stored = await unlessError('UNSUPPORTED_VERSION', admin.describeTeams(call));
  const teams = (stored?.memberships ?? []).filter(({ user }) => `User:${user}` === principal);
  const isInTeam = teams.length > 0 || teamOf(principal) !== undefined;
  const own = new Set([principal, ALL_USERS, isInTeam && ALL_TEAMS, ...teams.map(({ team }) => teamPrincipal(team))]);
  return (await admin.describeAcls(filter, call)).filter((acl) => own.has(acl.principal));
}

/** Says what has decided a check of access. */
export function accessRule({ allowed, reason, acl }: Omit<AccessDecision, 'host'>): string {
  switch (reason) {
    case 'acl':
      return acl === undefined ? 'an ACL decides' : `the ACL says: ${aclText(acl)}`;
    case 'super-user':
      return 'the principal is in super.users, by its name or by a team';
    case 'no-authorizer':
      return 'the brokers check no ACLs, because authorizer.class.name is not set';
    case 'no-matching-acl':
      return 'the resource has ACLs, but none allows this';
    case 'no-acl-found':
      return `the resource has no ACL, and allow.everyone.if.no.acl.found=${allowed}`;
    case 'unknown':
      return 'the broker does not say why';
    default:
      return unreachable(reason);
  }
}
