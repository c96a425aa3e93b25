export type AclResourceType = 'topic' | 'group' | 'cluster' | 'transactional-id' | 'delegation-token' | 'user';

export type AclOperation =
  | 'all'
  | 'read'
  | 'write'
  | 'create'
  | 'delete'
  | 'alter'
  | 'describe'
  | 'cluster-action'
  | 'describe-configs'
  | 'alter-configs'
  | 'idempotent-write'
  | 'create-tokens'
  | 'describe-tokens'
  | 'two-phase-commit';

/** Allows or denies an operation. A denial outweighs all ACLs that allow. */
export interface Acl {
  /** `User:name`, `User:*` for all users, `Group:name` for the members of a team, or `Group:*` for those of any. */
  readonly principal: string;
  readonly operation: AclOperation;
  readonly resourceType: AclResourceType;
  /** A name, a prefix, or `*` for all names. The cluster is called `kafka-cluster`. */
  readonly resourceName: string;
  readonly patternType: 'literal' | 'prefixed';
  /** IP address of the client, a subnet such as `10.1.0.0/16`, or `*` for all. */
  readonly host: string;
  readonly permission: 'allow' | 'deny';
}

type Optional<T> = { readonly [Field in keyof T]?: T[Field] | undefined };

/** An {@link Acl}. By default it is literal, and allows from all hosts. */
export type NewAcl = Pick<Acl, 'principal' | 'operation' | 'resourceType' | 'resourceName'> & Optional<Acl>;

/** Selects the ACLs that are equal in all given fields. */
export interface AclFilter extends Optional<Omit<Acl, 'patternType'>> {
  /** `match` selects all ACLs that apply to `resourceName`: literal ones, `*` and prefixes. */
  readonly patternType?: Acl['patternType'] | 'match' | undefined;
}

/** An operation of a principal on one resource. A user has its stored teams, but not those of a token. */
export interface AccessCheck extends Pick<Acl, 'principal' | 'operation' | 'resourceType' | 'resourceName'> {
  /** IP address. Default: that of this client. */
  readonly host?: string | undefined;
}

/** How a broker decides an {@link AccessCheck}. */
export interface AccessDecision {
  readonly allowed: boolean;
  /**
   * `no-matching-acl`: the resource has ACLs, but none that applies. `no-acl-found`: it has none, so
   * `allow.everyone.if.no.acl.found` decides. `unknown`: the Kafka protocol gives no reason.
   */
  readonly reason: 'acl' | 'super-user' | 'no-authorizer' | 'no-matching-acl' | 'no-acl-found' | 'unknown';
  /** With the reason `acl`: the one that decides. */
  readonly acl: Acl | undefined;
  /** The address for which the broker has decided. Empty with `kafka://` addresses. */
  readonly host: string;
}
