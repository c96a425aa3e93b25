import { isLoopback } from '@moldau/base';
import { MoldauError } from '@moldau/client';

/** Single sign-on by OpenID Connect. */
export interface SsoOptions {
  /** The issuer of the identity provider: `https:`, or `http:` on loopback. */
  readonly issuer: string;
  readonly clientId: string;
  /** The console's secret at the identity provider. Default: none, for a public client. */
  readonly clientSecret?: string | undefined;
  /**
   * The key that encrypts sign-ins and cookies. It has at least 32 random characters, and is the same on all instances
   * of the console.
   */
  readonly sessionKey: string;
  /** Scopes besides `openid`, with spaces. Default: those of `profile email offline_access` that the provider lists. */
  readonly scope?: string | undefined;
  /** Further parameters of the authorization request, such as `audience` or `resource`. */
  readonly parameters?: Readonly<Record<string, string>> | undefined;
  /** Which of the provider's tokens is sent to the brokers. Default `access`. */
  readonly token?: 'access' | 'id' | undefined;
  /**
   * The claim that names the viewer on pages and in the audit log. It is the brokers'
   * `sasl.oauthbearer.sub.claim.name`. Default `sub`.
   */
  readonly userClaim?: string | undefined;
  /** The authorities of the provider's certificate, as PEM. Default: the public ones. */
  readonly ca?: Uint8Array | undefined;
  /** Rejects a sign-in with a password or a pasted token. Default false. */
  readonly isOnly?: boolean | undefined;
}

/** The shortest session key that is accepted, because whoever has one cookie can guess keys offline. */
const SESSION_KEY_LENGTH_MIN = 32;
const OWN_PARAMETER = /^(client_id|redirect_uri|response_(type|mode)|scope|state|nonce|code_challenge(_method)?)$/;

/** Checks the options of single sign-on. @throws MoldauError INVALID_ARGUMENT */
export function checkSsoOptions({ issuer, clientId, sessionKey, parameters = {} }: SsoOptions): void {
  const url = URL.parse(issuer);
  const isLocal = url?.protocol === 'http:' && isLoopback(url.hostname.replace(/^\[|\]$/g, ''));
  if (!(url?.protocol === 'https:' || isLocal) || url.username + url.password + url.search + url.hash !== '')
    reject('the issuer must be an https: URL without a login or a query; http: is only for this machine');
  // Reject the address of the discovery document, because `openid-client` would then not verify the issuer.
  if (issuer.includes('/.well-known/')) reject('the issuer contains /.well-known/: remove that part and all after it');
  if (clientId === '') reject('the client id is empty: give the one that the identity provider has for the console');
  if (sessionKey.length < SESSION_KEY_LENGTH_MIN)
    reject(`the session key is too easy to guess: give at least ${SESSION_KEY_LENGTH_MIN} random characters`);
  for (const name of Object.keys(parameters))
    if (OWN_PARAMETER.test(name)) reject(`the console sets the parameter ${name} itself: leave it out`);
}

function reject(message: string): never {
  throw new MoldauError('INVALID_ARGUMENT', message);
}
