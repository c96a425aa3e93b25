import type { Identity } from './identity.ts';

/** The logins of open connections and streams. Each ends as soon as the metadata no longer has its credential. */
export class OpenLogins {
  readonly #logins = new Set<{ readonly identity: Identity; readonly end: () => void }>();

  /** Calls `end` once when the credential is revoked, and at once if it already is. The result stops the watch. */
  watch(identity: Identity, end: () => void): () => void {
    const login = { identity, end };
    if (identity.isCurrent()) this.#logins.add(login);
    else end();
    return () => void this.#logins.delete(login);
  }

  /** Called after each change of credentials or tokens. */
  review(): void {
    for (const login of this.#logins) {
      if (login.identity.isCurrent()) continue;
      this.#logins.delete(login);
      login.end();
    }
  }
}
