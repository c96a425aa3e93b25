import type { Ports } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import type { AuditLog } from '../audit/audit-log.ts';
import { AUTHENTICATION_SETTINGS_DEFAULT, type AuthenticationSettings } from './authentication-settings.ts';
import { Credentials } from './credentials.ts';
import { LoginGate } from './login-gate.ts';
import { OpenLogins } from './open-logins.ts';
import { TokenSecret } from './token-secret.ts';

/** The state that the logins on all listeners of a broker share. */
export interface Authentication {
  readonly ports: Pick<Ports, 'clock' | 'timers' | 'random' | 'crypto'>;
  readonly settings: AuthenticationSettings;
  readonly gate: LoginGate;
  readonly credentials: Credentials;
  readonly openLogins: OpenLogins;
  /** Undefined: there are no delegation tokens. */
  readonly tokenSecret: TokenSecret | undefined;
}

export function createAuthentication(
  ports: Authentication['ports'],
  given: Partial<AuthenticationSettings> | undefined,
  broker: { readonly audit: AuditLog; readonly image: () => ClusterImage; readonly isCurrent: () => boolean },
): Authentication {
  const settings = { ...AUTHENTICATION_SETTINGS_DEFAULT, ...given };
  const tokenSecret =
    settings.tokenSecret === undefined ? undefined : new TokenSecret(ports.crypto, settings.tokenSecret);
  const gate = new LoginGate(ports, { ...broker, settings });
  const credentials = new Credentials(ports, broker.image, tokenSecret);
  return { ports, settings, gate, credentials, openLogins: new OpenLogins(), tokenSecret };
}
