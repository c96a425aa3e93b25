import { userPrincipal } from '@moldau/base';
import {
  ACL_WILDCARD,
  type AccessQuestion,
  type AclClient,
  AclSet,
  CLUSTER_RESOURCE,
  type ClusterImage,
  decidingAcl,
  hasWriteAcl,
  isOrphanedSave,
  parseSavedTopicName,
  teamOf,
} from '@moldau/metadata';
import type { Acl, CheckAccessResponse } from '@moldau/proto';
import type { Permission } from './permissions.ts';

/** Decisions that are remembered. All are forgotten when there are more. */
const DECISIONS_MAX = 50_000;
/** Decisions about longer names are not remembered. No topic has such a name. */
const NAME_LENGTH_MAX = 255;
const USER_TYPE = userPrincipal('');

/** Settings of a broker that checks ACLs. */
export interface AuthorizerSettings {
  /** Users and teams that may do everything (`super.users`). */
  readonly superUsers: ReadonlySet<string>;
  /** Whether a resource without any ACL is open to all (`allow.everyone.if.no.acl.found`). */
  readonly allowsIfNoAclFound: boolean;
  /** Addresses and subnets whose calls may name another address as their origin (`trusted.proxies`). Default: none. */
  readonly trustedProxies?: readonly string[] | undefined;
}

/** The part of the metadata on which decisions depend. */
type Rules = Pick<ClusterImage, 'acls' | 'teams' | 'configs'>;

/** A user at an address, with the teams of its token. A policy adds the stored teams. */
export interface Subject extends AclClient {
  /** A text that only subjects with the same user, address and teams share. */
  readonly key: string;
}

/** A decision and its reason. */
export type Verdict = Omit<CheckAccessResponse, 'host'>;

/** The decisions that follow from the settings and one state of the ACLs, teams and configs. A change of those makes a new policy. */
export class Policy {
  readonly acls: AclSet;
  /** The teams in `super.users`, which has no wildcards. */
  readonly superTeams: readonly string[];
  readonly #rules: Rules;
  readonly #settings: AuthorizerSettings | undefined;
  /** By the key of the subject, the permission and the name. Nested, so that a lookup builds no key. */
  readonly #decisions = new Map<string, Map<Permission, Map<string, boolean>>>();
  #count = 0;

  /** @param settings undefined: everything is allowed */
  constructor(settings: AuthorizerSettings | undefined, { acls, teams, configs }: Rules) {
    this.#settings = settings;
    this.acls = acls;
    this.#rules = { acls, teams, configs };
    const named = [...(settings?.superUsers ?? [])].flatMap((principal) => teamOf(principal) ?? []);
    this.superTeams = named.filter((team) => team !== ACL_WILDCARD);
  }

  /** Whether a resource without any ACL is open to all. */
  get allowsIfNoAclFound(): boolean {
    return this.#settings?.allowsIfNoAclFound === true;
  }

  /** Whether this is the policy of these rules. */
  follows({ acls, teams, configs }: Rules): boolean {
    return acls === this.acls && teams === this.#rules.teams && configs === this.#rules.configs;
  }

  /** Returns the given and the stored teams of a user. */
  teamsOf({ principal, teams = [] }: Omit<AclClient, 'host'>): readonly string[] {
    if (!principal.startsWith(USER_TYPE)) return [];
    const stored = this.#rules.teams.get(principal.slice(USER_TYPE.length));
    return stored === undefined ? teams : [...new Set([...stored, ...teams])];
  }

  hasSuperTeam(teams: readonly string[]): boolean {
    return this.superTeams.some((team) => teams.includes(team));
  }

  /** Returns the policy that other ACLs would make. They must differ from each other. */
  withAcls(acls: readonly Acl[]): Policy {
    const edit = AclSet.EMPTY.edit();
    for (const acl of acls) edit.add(acl);
    return new Policy(this.#settings, { ...this.#rules, acls: edit.finish() });
  }

  verdict(question: AccessQuestion): Verdict {
    const settings = this.#settings;
    if (settings === undefined) return { allowed: true, reason: 'no-authorizer', acl: undefined };
    const teams = this.teamsOf(question);
    if (settings.superUsers.has(question.principal) || this.hasSuperTeam(teams))
      return { allowed: true, reason: 'super-user', acl: undefined };
    const found = decidingAcl(this.acls, { ...question, teams });
    const saved = question.resourceType === 'topic' ? parseSavedTopicName(question.resourceName) : undefined;
    if (saved !== undefined && (typeof found === 'string' || found.permission === 'allow'))
      return this.#verdictOnSaved(question, saved.original, typeof found === 'string' ? undefined : found);
    if (typeof found !== 'string') return { allowed: found.permission === 'allow', reason: 'acl', acl: found };
    return { allowed: found === 'no-acl-found' && settings.allowsIfNoAclFound, reason: found, acl: undefined };
  }

  /**
   * The records that a mirror has saved keep the ACLs of their topic. When that is deleted, they need an ACL with their
   * own exact name. Mirrors must still see such a topic, or they would choose its name again.
   *
   * @param grant an ACL that matches the saved topic's name; one with the exact name comes first
   */
  #verdictOnSaved(question: AccessQuestion, original: string, grant: Acl | undefined): Verdict {
    const { resourceName, operation } = question;
    if (isOrphanedSave(this.#rules, resourceName)) {
      if (grant?.patternType === 'literal' && grant.resourceName === resourceName)
        return { allowed: true, reason: 'acl', acl: grant };
      if (operation !== 'describe' && operation !== 'describe-configs')
        return { allowed: false, reason: 'no-matching-acl', acl: undefined };
    }
    return this.verdict({ ...question, resourceName: original });
  }

  grants(subject: Subject, permission: Permission, name: string): boolean {
    const known = this.#decisions.get(subject.key)?.get(permission)?.get(name);
    if (known !== undefined) return known;
    const { operation, on, orOnCluster } = permission;
    const isGranted =
      this.verdict({ ...subject, operation, resourceType: on, resourceName: name }).allowed ||
      (orOnCluster !== undefined &&
        this.verdict({
          ...subject,
          operation: orOnCluster,
          resourceType: 'cluster',
          resourceName: CLUSTER_RESOURCE,
        }).allowed);
    if (name.length <= NAME_LENGTH_MAX) this.#roomFor(subject, permission).set(name, isGranted);
    return isGranted;
  }

  /** Whether the subject may write to some topic (KIP-679). Only a denial for all topics outweighs an ACL that allows it. */
  grantsSomeWrite(subject: Subject): boolean {
    const all = this.verdict({
      ...subject,
      operation: 'write',
      resourceType: 'topic',
      resourceName: ACL_WILDCARD,
    });
    return (
      all.allowed || (all.acl === undefined && hasWriteAcl(this.acls, { ...subject, teams: this.teamsOf(subject) }))
    );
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
