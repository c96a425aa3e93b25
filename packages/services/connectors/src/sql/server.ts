/** How the connectors reach a database server. */

import { isLoopback } from '@moldau/base';
import { type ConfigField, type ConfigOf, type ConfigProblems, field, RetriableError } from '@moldau/connect';
import { checkTls, type TLS_FIELDS, type TlsOptions, tlsOptions } from '../services/tls.ts';

export type SslMode = 'disable' | 'allow' | 'prefer' | 'require' | 'verify-ca' | 'verify-full';
/** `auto` stands for a mode that depends on the host. */
export type SslSetting = SslMode | 'auto';

export interface Server {
  readonly host: string;
  readonly port: number;
  readonly database: string;
  readonly user: string;
  readonly password: string;
  readonly sslMode: SslMode;
  readonly tls: TlsOptions & { readonly rejectUnauthorized: boolean };
  readonly queryTimeoutMs: number;
  /** Default: `CONNECT_TIMEOUT_MS`. */
  readonly connectTimeoutMs?: number;
  /** These three are PostgreSQL's. */
  readonly channelBinding?: 'disable' | 'prefer' | 'require';
  readonly searchPath?: string;
  readonly applicationName?: string;
  /** Whether a login to MySQL without TLS trusts the public key that the server sends. Default: false. */
  readonly allowsKeyRetrieval?: boolean;
}

/** A server that does not complete a login in this time counts as lost. */
export const CONNECT_TIMEOUT_MS = 10_000;

/** How the drivers and PostgreSQL refuse TLS. After another error, such as a wrong password, no login goes out in plain text. */
const TLS_REFUSED = /does not support (SSL|secure) connection|pg_hba\.conf/;
/** With `prefer` this is expected, so it does not explain why the second attempt has failed. */
const HAS_NO_TLS = /does not support (SSL|secure) connection/;
/** How Node rejects the certificate of a server. mysql2 replaces the code of such an error. */
const UNTRUSTED = /(self.signed|issuer|the first) certificate|certificate (has expired|is not yet valid)|altnames/;

const group = 'Connection';

/** Settings that have one name in the SQL connectors and another in change capture. */
export const SERVER_FIELDS: {
  readonly sslMode: ConfigField<SslSetting>;
  readonly queryTimeoutMs: ConfigField<number>;
  readonly password: ConfigField<string>;
} = {
  password: field.password({ doc: 'Password of the user.', default: '', group }),
  sslMode: field.choice(['auto', 'disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full'], {
    doc: "`auto` is `verify-full`, and for loopback without an authority `prefer`. `allow` uses TLS if the server demands it, `prefer` if the server has it, and `require` always. `verify-ca` also checks who signed the server's certificate, and `verify-full` also its name.",
    default: 'auto',
    group,
  }),
  queryTimeoutMs: field.int({
    doc: 'Time after which a server that does not answer counts as lost, in ms.',
    default: 300_000,
    min: 1,
    group,
  }),
};

/** Returns what is wrong with the certificates in this mode. */
export function checkSslMode(config: ConfigOf<typeof TLS_FIELDS>, sslMode: SslSetting): ConfigProblems {
  if (!isOptional(sslMode) || tlsOptions(config).ca === undefined) return checkTls(config, sslMode !== 'disable');
  return {
    'ssl.truststore.certificates': `The mode \`${sslMode}\` checks no certificate. Use verify-ca or verify-full.`,
  };
}

/** Returns the part of a `Server` that concerns TLS. As in libpq, `require` with an authority is `verify-ca`. */
export function tlsOf(
  config: ConfigOf<typeof TLS_FIELDS>,
  { host, setting }: { readonly host: string; readonly setting: SslSetting },
): Pick<Server, 'sslMode' | 'tls'> {
  const options = tlsOptions(config);
  const hasAuthority = options.ca !== undefined;
  const usual = isLoopback(host) && !hasAuthority ? 'prefer' : 'verify-full';
  const sslMode = setting === 'auto' ? usual : setting === 'require' && hasAuthority ? 'verify-ca' : setting;
  return { sslMode, tls: { ...options, rejectUnauthorized: sslMode.startsWith('verify') } };
}

/** Calls `open` with TLS on or off. If the server refuses that, `allow` and `prefer` try the other. */
export async function negotiateTls<T>(server: Server, open: (server: Server) => Promise<T>): Promise<T> {
  if (!isOptional(server.sslMode)) return open(server).catch((error: Error) => Promise.reject(withTlsAdvice(error)));
  const isPreferred = server.sslMode === 'prefer';
  return open({ ...server, sslMode: isPreferred ? 'require' : 'disable' }).catch((first: Error) => {
    if (first instanceof RetriableError || (isPreferred && !TLS_REFUSED.test(first.message))) throw first;
    return open({ ...server, sslMode: isPreferred ? 'disable' : 'require' }).catch((second: Error) => {
      const isOnlyCause = second.message === first.message || HAS_NO_TLS.test(first.message);
      if (second instanceof RetriableError || isOnlyCause) throw second;
      throw new Error(`${first.message}. ${isPreferred ? 'Without' : 'With'} TLS: ${second.message}`, {
        cause: second,
      });
    });
  });
}

function withTlsAdvice(error: Error): Error {
  const advice = HAS_NO_TLS.test(error.message)
    ? 'Turn on TLS in the server. To send the login and the rows in clear text, set sslmode=disable.'
    : UNTRUSTED.test(error.message) &&
      'Put its authority into ssl.truststore.certificates, and connect by a name that its certificate has. To trust any server, set sslmode=require without an authority.';
  return advice ? new Error(`${error.message}. ${advice}`, { cause: error.cause }) : error;
}

function isOptional(sslMode: SslSetting): boolean {
  return sslMode === 'allow' || sslMode === 'prefer';
}

/** Whether an error has a code of the operating system, such as ECONNRESET. A rejected certificate has none. */
export function isNetworkError(error: Error): boolean {
  return 'code' in error && /^E(?!RR?_)[A-Z_]+$/.test(String(error.code));
}
