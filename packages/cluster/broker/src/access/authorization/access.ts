import type { Denial, ErrorCode, TopicId } from '@moldau/base';
import { CLUSTER_RESOURCE, type ClusterImage, topicById } from '@moldau/metadata';
import type { AuditEvent, AuditLog } from '../audit/audit-log.ts';
import {
  type Action,
  type ClusterAction,
  DENIAL_CODES,
  type NamedAction,
  PERMISSIONS,
  type Permission,
} from './permissions.ts';
import type { Policy, Subject } from './policy.ts';

/** The sender of a request, as both listeners know it. */
export interface Caller {
  readonly principal: string;
  /** The teams that the caller's OAuth token names. */
  readonly tokenTeams?: readonly string[] | undefined;
  /** `host:port` */
  readonly peer: string;
  /** Another node of the cluster, which may do everything. */
  readonly isNode?: boolean | undefined;
}

/**
 * - `behind`: the broker has not caught up since it started or was fenced. Its ACLs decide nothing.
 * - `unconfirmed`: no controller answers. The last ACLs still apply, but allow no change of the cluster.
 */
export type MetadataState = 'current' | 'unconfirmed' | 'behind';

export interface AccessContext {
  readonly isEnabled: boolean;
  /** The policy of the ACLs that the broker has now. */
  readonly policy: Policy;
  readonly audit: AuditLog;
  readonly image: () => ClusterImage;
  readonly metadataState: () => MetadataState;
  subjectOf(caller: Caller): Subject;
}

export const NOT_CURRENT: Denial = {
  code: 'NOT_LEADER_OR_FOLLOWER',
  message: 'this broker does not have the current ACLs yet; try again, or use another broker',
};
/** A response may repeat a message for each partition, so long names are cut. */
const SHOWN_LENGTH_MAX = 100;
const UNKNOWN_ID: Denial = { code: 'UNKNOWN_TOPIC_ID', message: 'this broker does not know this topic (yet)' };

/** The rights of one caller. Every check uses the ACLs and teams of that moment, so a stream may keep this object. */
export class Access {
  /** False for nodes and users in `super.users`, and without an authorizer. True for a team there: a membership can end. */
  readonly isRestricted: boolean;
  readonly #context: AccessContext;
  readonly #principal: string;
  readonly #peer: string;
  readonly #tokenTeams: readonly string[] | undefined;
  #subject: Subject | undefined;

  constructor(context: AccessContext, { principal, peer, tokenTeams }: Caller, isRestricted: boolean) {
    this.#context = context;
    this.#principal = principal;
    this.#peer = peer;
    this.#tokenTeams = tokenTeams;
    this.isRestricted = isRestricted;
  }

  get hasAuthorizer(): boolean {
    return this.#context.isEnabled;
  }

  get policy(): Policy {
    return this.#context.policy;
  }

  get subject(): Subject {
    this.#subject ??= this.#context.subjectOf({
      principal: this.#principal,
      peer: this.#peer,
      tokenTeams: this.#tokenTeams,
    });
    return this.#subject;
  }

  /** Decides without an audit event: for lists, from which forbidden resources are left out. */
  allows(action: Action, name: string): boolean {
    return !this.isRestricted || this.has(PERMISSIONS[action], name);
  }

  /** Like {@link allows}. @param permission a constant, since decisions are remembered by its identity */
  has(permission: Permission, name: string): boolean {
    if (!this.isRestricted) return true;
    return this.#context.metadataState() !== 'behind' && this.#context.policy.grants(this.subject, permission, name);
  }

  /** Decides about a resource that the caller has named, whether it exists or not. A denial is audited. */
  rejection(action: NamedAction, name: string): Denial | undefined {
    return this.allows(action, name) ? undefined : this.#deny(action, name, { showsName: true });
  }

  clusterRejection(action: ClusterAction): Denial | undefined {
    return this.allows(action, CLUSTER_RESOURCE)
      ? undefined
      : this.#deny(action, CLUSTER_RESOURCE, { showsName: false });
  }

  /** Decides about a topic that the caller has given by id. An unknown id is rejected, since no ACL can be found for it. */
  topicIdRejection(action: NamedAction, topicId: TopicId): Denial | undefined {
    if (!this.isRestricted) return undefined;
    const name = topicById(this.#context.image(), topicId)?.name;
    if (name === undefined) return this.#context.metadataState() === 'behind' ? NOT_CURRENT : UNKNOWN_ID;
    if (this.allows(action, name)) return undefined;
    return this.#deny(action, name, { showsName: this.allows('describeTopic', name) });
  }

  /** Decides about a producer id without a transactional id. */
  producerIdRejection(): Denial | undefined {
    if (!this.isRestricted || this.#context.policy.grantsSomeWrite(this.subject)) return undefined;
    const denial = this.clusterRejection('initProducerId');
    return denial && { ...denial, message: `${this.#principal} may not write to any topic; ${this.#advice()}` };
  }

  /** Rejects a change of the cluster while the right to it may have been revoked without this broker's knowledge. */
  unconfirmedRejection(): Denial | undefined {
    if (!this.isRestricted || this.#context.metadataState() === 'current') return undefined;
    return { code: 'NOT_CONTROLLER', message: 'no active controller has confirmed the ACLs of this broker; try again' };
  }

  /** Audits that the ACLs of an earlier time deny an action on a topic of that time. */
  pastDenial(action: NamedAction, name: string, reason: string): Denial {
    const [principal, resource] = [this.#principal, `topic ${name}`];
    this.#audit({ action, resource, outcome: 'denied', reason });
    const message = `${principal} ${reason} on the earlier ${resource.slice(0, SHOWN_LENGTH_MAX)}; ask an administrator with the permission alter on the cluster to do this`;
    return { code: DENIAL_CODES.topic, message };
  }

  /** Audits a change that the caller was allowed to try. Error messages are left out, since they may quote a secret. */
  changed(action: Action, resource: string, error: ErrorCode | undefined): void {
    const outcome = error === undefined ? 'succeeded' : 'failed';
    this.#audit({ action, resource, outcome, reason: error });
  }

  #audit(event: Omit<AuditEvent, 'principal' | 'teams' | 'peer'>): void {
    const teams = this.policy.teamsOf(this.subject);
    this.#context.audit.record({ ...event, principal: this.#principal, teams, peer: this.#peer });
  }

  /** The end of a denial. It names the teams, since nothing else tells a user what the broker has read in a token. */
  #advice(): string {
    const advice = 'ask an administrator for an ACL';
    const teams = this.policy.teamsOf(this.subject).join(', ');
    if (teams === '') return advice;
    return `${advice}. The user's teams: ${teams.slice(0, SHOWN_LENGTH_MAX)}${teams.length > SHOWN_LENGTH_MAX ? '…' : ''}`;
  }

  #deny(action: Action, name: string, { showsName }: { readonly showsName: boolean }): Denial {
    if (this.#context.metadataState() === 'behind') return NOT_CURRENT;
    const principal = this.#principal;
    const { operation, on } = PERMISSIONS[action];
    const resource = `${on} ${name}`;
    const reason = `lacks the permission ${operation}`;
    this.#audit({ action, resource, outcome: 'denied', reason });
    const message = `${principal} ${reason} on ${showsName ? resource.slice(0, SHOWN_LENGTH_MAX) : `the ${on}`}; ${this.#advice()}`;
    return { code: DENIAL_CODES[on], message };
  }
}
