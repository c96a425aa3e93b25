import { findUnknownOption, type KnownOptions, kindOf, type OptionName, type TlsClientOptions } from '@moldau/base';
import { checkObject, checkText } from '../../base/checks.ts';
import { MoldauError } from '../../base/errors.ts';

export type ScramMechanismName = 'scram-sha-256' | 'scram-sha-512';

/** Login of a user, or with a delegation token. */
export interface PasswordLogin {
  readonly mechanism: 'plain' | ScramMechanismName;
  readonly username: string;
  readonly password: string;
  /** Whether `username` is the id of a delegation token, and `password` its HMAC in base64. Needs SCRAM. */
  readonly tokenAuth?: boolean | undefined;
}

/** Login with an OAuth token. */
export interface OAuthLogin {
  readonly mechanism: 'oauthbearer';
  /** Returns a token. It is called again after half the lifetime of a JWT, and within a minute for other tokens. */
  readonly token: () => string | Promise<string>;
  /** Further values for the broker (KIP-342). Only the Kafka protocol carries them. */
  readonly extensions?: Readonly<Record<string, string>> | undefined;
}

export type SaslOptions = PasswordLogin | OAuthLogin;

/** Encryption and login of all connections of a client. */
export interface ClientSecurity {
  /** `true` trusts the public authorities. Certificates and keys are contents, not paths. Default: no TLS. */
  readonly tls?: boolean | TlsClientOptions | undefined;
  /** Default: no login, except by the certificate of `tls`. */
  readonly sasl?: SaslOptions | undefined;
}

/** Kafka's name of each mechanism. */
export const MECHANISMS = {
  plain: 'PLAIN',
  'scram-sha-256': 'SCRAM-SHA-256',
  'scram-sha-512': 'SCRAM-SHA-512',
  oauthbearer: 'OAUTHBEARER',
} as const;

const TLS_OPTIONS: KnownOptions<keyof TlsClientOptions> = {
  names: {
    ca: true,
    cert: true,
    key: true,
    pfx: true,
    passphrase: true,
    servername: true,
    checkHostName: true,
    minVersion: true,
  },
  advice: { rejectUnauthorized: 'the certificate of a broker is always verified, so pass its authority as tls.ca' },
};
const PASSWORD_OPTIONS: KnownOptions<keyof PasswordLogin> = {
  names: { mechanism: true, username: true, password: true, tokenAuth: true },
  renamed: { user: 'username' },
};
const OAUTH_OPTIONS: KnownOptions<keyof OAuthLogin> = {
  names: { mechanism: true, token: true, extensions: true },
  advice: { oauthBearerProvider: 'pass sasl.token, a function that returns the token as text' },
};

/**
 * Rejects unknown names too, because an ignored option could leave a connection unprotected.
 *
 * @throws MoldauError INVALID_ARGUMENT
 */
export function checkSecurity(options: ClientSecurity): void {
  if ('ssl' in options && options.ssl) throw invalid('there is no option ssl: call it tls');
  const { tls, sasl } = options;
  if (tls !== undefined && typeof tls !== 'boolean') checkTls(tls);
  if (sasl === undefined) return;
  checkObject('sasl', sasl);
  if (!Object.keys(MECHANISMS).includes(sasl.mechanism))
    throw invalid(`sasl.mechanism must be one of ${Object.keys(MECHANISMS).join(', ')}`);
  if (sasl.mechanism === 'oauthbearer') checkOAuth(sasl);
  else checkPassword(sasl);
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkCredential(name: string, given: string): void {
  checkText(name, given);
  if (given === '' || given.includes('\0')) throw invalid(`${name} must not be empty or contain the character NUL`);
}

function checkTls(tls: TlsClientOptions): void {
  checkObject('tls', tls);
  checkNames('tls', tls, TLS_OPTIONS);
  for (const name of ['ca', 'cert', 'key'] as const) if (tls[name] !== undefined) checkPem(`tls.${name}`, tls[name]);
  for (const name of ['passphrase', 'servername'] as const) checkType(`tls.${name}`, tls[name], 'string');
  checkType('tls.checkHostName', tls.checkHostName, 'boolean');
  if (![undefined, 'TLSv1.2', 'TLSv1.3'].includes(tls.minVersion))
    throw invalid('tls.minVersion must be TLSv1.2 or TLSv1.3');
  if (tls.pfx !== undefined && !ArrayBuffer.isView(tls.pfx))
    throw invalid(`tls.pfx must be the bytes of a PKCS12 file, not ${kindOf(tls.pfx)}`);
  if ((tls.cert === undefined) !== (tls.key === undefined)) throw invalid('tls.cert and tls.key need each other');
}

function checkPem(name: string, given: unknown): void {
  for (const each of [given].flat()) {
    if (ArrayBuffer.isView(each)) continue;
    if (typeof each !== 'string') throw invalid(`${name} must be PEM as text or bytes, not ${kindOf(each)}`);
    if (!each.includes('-----BEGIN ')) throw invalid(`${name} is not PEM: pass the content of the file, not its path`);
  }
}

function checkPassword(sasl: PasswordLogin): void {
  checkNames('sasl', sasl, PASSWORD_OPTIONS);
  checkCredential('sasl.username', sasl.username);
  checkCredential('sasl.password', sasl.password);
  checkType('sasl.tokenAuth', sasl.tokenAuth, 'boolean');
  if (sasl.tokenAuth && sasl.mechanism === 'plain') throw invalid('sasl.tokenAuth needs a SCRAM mechanism');
}

function checkOAuth(sasl: OAuthLogin): void {
  checkNames('sasl', sasl, OAUTH_OPTIONS);
  const { token, extensions = {} } = sasl;
  if (typeof token !== 'function') throw invalid(`sasl.token must be a function, not ${kindOf(token)}`);
  checkObject('sasl.extensions', extensions);
  for (const [name, value] of Object.entries(extensions)) {
    checkText(`sasl.extensions.${name}`, value);
    // RFC 7628, 3.1.
    if (name === 'auth' || !/^[A-Za-z]+$/.test(name) || !/^[ -~\t\r\n]+$/.test(value))
      throw invalid(`sasl.extensions.${name} needs a name of letters other than auth, and a value of printable ASCII`);
  }
}

function checkNames<Options extends object>(
  of: string,
  given: Options,
  known: KnownOptions<NoInfer<OptionName<Options>>>,
): void {
  const unknown = findUnknownOption<Options>(given, known);
  if (unknown !== undefined) throw invalid(`there is no option ${of}.${unknown.option}: ${unknown.advice}`);
}

function checkType(name: string, given: unknown, type: 'string' | 'boolean'): void {
  if (given !== undefined && typeof given !== type) throw invalid(`${name} must be a ${type}, not ${kindOf(given)}`);
}

function invalid(message: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message);
}
