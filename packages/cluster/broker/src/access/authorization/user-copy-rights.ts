import { enforce, RequestError, userPrincipal } from '@moldau/base';
import type { Access, Caller } from './access.ts';
import type { Authorizer } from './authorizer.ts';

type Direction = 'export' | 'import';

/** The principals of `users.export.principals` and `users.import.principals`, and the listeners with only TLS, in capitals. */
export type UserCopySettings = Readonly<Record<Direction | 'tlsListeners', ReadonlySet<string>>>;

export interface UserCopyCaller extends Caller {
  readonly listener: string;
  readonly isToken: boolean;
}

const NONE: ReadonlySet<string> = new Set();

/** Decides who may copy the keys of users. Only the broker's settings give that right (docs/design/mirror.md). */
export class UserCopyRights {
  readonly #authorizer: Authorizer;
  readonly #settings: UserCopySettings;
  readonly #privileged: ReadonlySet<string>;

  constructor(
    authorizer: Authorizer,
    settings: UserCopySettings = { export: NONE, import: NONE, tlsListeners: NONE },
    superUsers: ReadonlySet<string> = NONE,
  ) {
    this.#authorizer = authorizer;
    this.#settings = settings;
    this.#privileged = new Set([...superUsers, ...settings.export, ...settings.import]);
  }

  /** Returns the other rights of a caller who has this one. A denial is audited. @throws RequestError */
  admit(caller: UserCopyCaller, direction: Direction): Access {
    const action = `${direction}Users` as const;
    const access = this.#authorizer.admit(caller);
    enforce(access.clusterRejection(action));
    const reason = this.#obstacle(caller, direction);
    if (reason === undefined) return access;
    const { principal, peer } = caller;
    this.#authorizer.audit.record({ principal, peer, action, outcome: 'denied', reason });
    throw new RequestError('POLICY_VIOLATION', `${principal} may not ${direction} users: ${reason}`);
  }

  /** Whether the settings give rights to this name or one of its teams. Another cluster must not choose its password. */
  isPrivileged(user: string): boolean {
    const principal = userPrincipal(user);
    const { policy } = this.#authorizer;
    return this.#privileged.has(principal) || policy.hasSuperTeam(policy.teamsOf({ principal }));
  }

  #obstacle({ principal, listener, isToken }: UserCopyCaller, direction: Direction): string | undefined {
    if (!this.#settings.tlsListeners.has(listener.toUpperCase())) return 'the listener does not require TLS';
    // An ACL can allow creating tokens in the name of others.
    if (isToken) return 'the login is a delegation token';
    if (this.#settings[direction].has(principal)) return undefined;
    return `the setting users.${direction}.principals of the brokers does not name this principal`;
  }
}
