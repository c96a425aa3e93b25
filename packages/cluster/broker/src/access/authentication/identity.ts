import type { SaslConfig } from './authentication-settings.ts';

/** The identity that a client has proved. */
export interface Identity {
  readonly principal: string;
  /** Whether the proof was a delegation token. */
  readonly isToken: boolean;
  /** The teams that the client's OAuth token names. */
  readonly tokenTeams?: readonly string[] | undefined;
  /** Unix time at which the credential expires; infinite for a password. */
  readonly expiryTimestampMs: number;
  /** Whether the metadata still has the credential. A login ends when it does not. */
  readonly isCurrent: () => boolean;
}

/** Why a client is not logged in. `refused` is final; after `postponed` it may try again. The client sees the reason. */
export interface LoginFailure {
  readonly kind: 'refused' | 'postponed';
  readonly reason: string;
}

export type LoginOutcome =
  | {
      readonly kind: 'accepted';
      readonly identity: Identity;
      /** The last message of the server, if the mechanism has one. */
      readonly reply?: Uint8Array;
    }
  | LoginFailure;

/** Returns the time after which a client must log in again (KIP-368), in whole ms; infinite if it need not. */
export function sessionMs({ expiryTimestampMs }: Identity, { sessionMsMax }: SaslConfig, wallMs: number): number {
  const leftMs = Math.max(1, Math.floor(expiryTimestampMs - wallMs));
  return sessionMsMax === 0 ? leftMs : Math.min(leftMs, sessionMsMax);
}

/** Returns the message for the client. */
export function failureText({ kind, reason }: LoginFailure): string {
  return kind === 'refused' ? `Authentication failed: ${reason}` : `The login must be tried again later: ${reason}`;
}
