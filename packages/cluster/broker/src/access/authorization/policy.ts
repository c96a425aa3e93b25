import {
  ACL_WILDCARD,
  type AccessQuestion,
  AclSet,
  CLUSTER_RESOURCE,
  decidingAcl,
  hasWriteAcl,
  parseSavedTopicName,
} from '@moldau/metadata';
import type { Acl, CheckAccessResponse } from '@moldau/proto';
import type { Permission } from './permissions.ts';

/** Decisions that are remembered. All are forgotten when there are more. */
const DECISIONS_MAX = 50_000;
/** Decisions about longer names are not remembered. No topic has such a name. */
const NAME_LENGTH_MAX = 255;

/** Settings of a broker that checks ACLs. */
export interface AuthorizerSettings {
  /** Principals that may do everything (`super.users`). */
  readonly superUsers: ReadonlySet<string>;
  /** Whether a resource without any ACL is open to all (`allow.everyone.if.no.acl.found`). */
  readonly allowsIfNoAclFound: boolean;
}

/** A principal at an address. */
export interface Subject extends Pick<AccessQuestion, 'principal' | 'host'> {
  /** Both as one text. */
  readonly key: string;
}

/** A decision and its reason. */
export type Verdict = Omit<CheckAccessResponse, 'host'>;

/** The decisions that follow from the settings and one state of the ACLs. A change of ACLs makes a new policy. */
export class Policy {
  readonly acls: AclSet;
  readonly #settings: AuthorizerSettings | undefined;
  /** By the key of the subject, the permission and the name. Nested, so that a lookup builds no key. */
  readonly #decisions = new Map<string, Map<Permission, Map<string, boolean>>>();
  #count = 0;

  /** @param settings undefined: everything is allowed */
  constructor(settings: AuthorizerSettings | undefined, acls: AclSet) {
    this.#settings = settings;
    this.acls = acls;
  }

  /** Returns the policy that other ACLs would make. They must differ from each other. */
  withAcls(acls: readonly Acl[]): Policy {
    const edit = AclSet.EMPTY.edit();
    for (const acl of acls) edit.add(acl);
    return new Policy(this.#settings, edit.finish());
  }

  verdict(question: AccessQuestion): Verdict {
    const settings = this.#settings;
    if (settings === undefined) return { allowed: true, reason: 'no-authorizer', acl: undefined };
    if (settings.superUsers.has(question.principal)) return { allowed: true, reason: 'super-user', acl: undefined };
    const found = decidingAcl(this.acls, question);
    // The records that a failback has saved keep the ACLs of their topic. Of those for the new name only denials count.
    const saved = question.resourceType === 'topic' ? parseSavedTopicName(question.resourceName) : undefined;
    if (saved !== undefined && (typeof found === 'string' || found.permission === 'allow'))
      return this.verdict({ ...question, resourceName: saved.original });
    if (typeof found !== 'string') return { allowed: found.permission === 'allow', reason: 'acl', acl: found };
    return { allowed: found === 'no-acl-found' && settings.allowsIfNoAclFound, reason: found, acl: undefined };
  }

  grants(subject: Subject, permission: Permission, name: string): boolean {
    const known = this.#decisions.get(subject.key)?.get(permission)?.get(name);
    if (known !== undefined) return known;
    const { principal, host } = subject;
    const { operation, on, orOnCluster } = permission;
    const isGranted =
      this.verdict({ principal, host, operation, resourceType: on, resourceName: name }).allowed ||
      (orOnCluster !== undefined &&
        this.verdict({
          principal,
          host,
          operation: orOnCluster,
          resourceType: 'cluster',
          resourceName: CLUSTER_RESOURCE,
        }).allowed);
    if (name.length <= NAME_LENGTH_MAX) this.#roomFor(subject, permission).set(name, isGranted);
    return isGranted;
  }

  /** Whether the subject may write to some topic (KIP-679). Only a denial for all topics outweighs an ACL that allows it. */
  grantsSomeWrite({ principal, host }: Subject): boolean {
    const all = this.verdict({
      principal,
      host,
      operation: 'write',
      resourceType: 'topic',
      resourceName: ACL_WILDCARD,
    });
    return all.allowed || (all.acl === undefined && hasWriteAcl(this.acls, { principal, host }));
  }

  #roomFor({ key }: Subject, permission: Permission): Map<string, boolean> {
    if (++this.#count > DECISIONS_MAX) {
      this.#decisions.clear();
      this.#count = 1;
    }
    const permissions = this.#decisions.get(key) ?? new Map<Permission, Map<string, boolean>>();
    const names = permissions.get(permission) ?? new Map<string, boolean>();
    this.#decisions.set(key, permissions.set(permission, names));
    return names;
  }
}
