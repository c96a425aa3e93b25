/**
 * ACLs go by name, and both names and ACLs change. So the records of a deleted topic or of a restore point also keep the
 * ACLs of their time. Whoever may create ACLs could give itself any right, and is exempt.
 * The ACLs of a team apply to those who are its members now.
 */
import type { Denial } from '@moldau/base';
import { ACL_WILDCARD, type AclClient, ALL_USERS, CLUSTER_RESOURCE, principalsOf, teamOf } from '@moldau/metadata';
import type { Acl } from '@moldau/proto';
import type { Access } from './access.ts';
import { type NamedAction, PERMISSIONS, type Permission } from './permissions.ts';
import type { Policy } from './policy.ts';

/** Combinations of a user, teams and a host that are compared. With more, a name counts as having new readers. */
const READERS_MAX = 10_000;

/** The rights on a topic at an earlier time. */
export class PastAccess {
  readonly #access: Access;
  readonly #name: string;
  readonly #acls: readonly Acl[] | undefined;
  #policy: Policy | undefined;

  /** @param acls those that matched the name; undefined if they are unknown */
  constructor(access: Access, name: string, acls: readonly Acl[] | undefined) {
    this.#access = access;
    this.#name = name;
    this.#acls = acls;
  }

  /** Whether the caller may know that the topic has existed. */
  get isVisible(): boolean {
    const wasVisible = this.#acls === undefined || this.#allowed('describeTopic');
    return wasVisible && this.#access.allows('describeTopic', this.#name);
  }

  /** Whether the caller had the right then, and has it now. */
  allows(action: NamedAction): boolean {
    return this.#access.allows(action, this.#name) && this.#allowed(action);
  }

  /** A denial is audited. */
  rejection(action: NamedAction): Denial | undefined {
    const now = this.#access.rejection(action, this.#name);
    if (now !== undefined || this.#allowed(action)) return now;
    const { operation } = PERMISSIONS[action];
    const reason =
      this.#acls === undefined
        ? `cannot show the permission ${operation} by the ACLs of that time, which are unknown,`
        : `lacked the permission ${operation} at that time`;
    return this.#access.pastDenial(action, this.#name, reason);
  }

  /** Whether somebody may read the topic `name` now who could not read this one then. */
  hasNewReadersIn(name: string): boolean {
    if (this.#acls === undefined || !this.#access.hasAuthorizer) return false;
    const now = this.#access.policy;
    const acls = [...this.#acls, ...now.acls.matching('topic', name)];
    let count = 0;
    for (const reader of distinctClients(acls, now)) {
      if (++count > READERS_MAX) return true;
      if (
        grants(now, reader, PERMISSIONS.consume, name) &&
        !grants(this.#then, reader, PERMISSIONS.consume, this.#name)
      )
        return true;
    }
    return false;
  }

  get #then(): Policy {
    this.#policy ??= this.#access.policy.withAcls(this.#acls ?? []);
    return this.#policy;
  }

  #allowed(action: NamedAction): boolean {
    const access = this.#access;
    if (access.allows('createAcls', CLUSTER_RESOURCE)) return true;
    const permission: Permission = PERMISSIONS[action];
    const { orOnCluster: operation } = permission;
    if (
      operation !== undefined &&
      grants(access.policy, access.subject, { operation, on: 'cluster' }, CLUSTER_RESOURCE)
    )
      return true;
    return this.#acls !== undefined && grants(this.#then, access.subject, permission, this.#name);
  }
}

/** Yields clients that stand for all. Wildcards and subnets stand for those that no narrower ACL names. */
function* distinctClients(acls: readonly Acl[], policy: Policy): Iterable<AclClient> {
  const byPrincipal = Map.groupBy(acls, ({ principal }) => principal);
  const isUser = (principal: string): boolean => teamOf(principal) === undefined;
  const denied = [...new Set(acls.filter(({ permission }) => permission === 'deny').map(({ principal }) => principal))];
  const deniedTeams = denied.filter((principal) => !isUser(principal));
  for (const first of new Set([ALL_USERS, ...byPrincipal.keys()])) {
    // A token can put anybody into a team. So a client may be allowed as one principal, and denied as another.
    for (const second of new Set([first, ...(isUser(first) ? deniedTeams : denied)])) {
      const both = [first, second];
      const who = { principal: both.find(isUser) ?? ALL_USERS, teams: both.flatMap((each) => teamOf(each) ?? []) };
      const principals = principalsOf({ ...who, teams: policy.teamsOf(who) });
      const own = principals.flatMap((principal) => byPrincipal.get(principal) ?? []);
      for (const host of new Set([ACL_WILDCARD, ...own.map((acl) => acl.host)])) yield { ...who, host };
    }
  }
}

function grants(policy: Policy, client: AclClient, { operation, on }: Permission, name: string): boolean {
  return policy.verdict({ ...client, operation, resourceType: on, resourceName: name }).allowed;
}
