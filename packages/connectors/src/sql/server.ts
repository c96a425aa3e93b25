/** How the connectors reach a database server. */

import { type ConfigField, field } from '@moldau/connect';

export type SslMode = 'disable' | 'require' | 'verify-ca' | 'verify-full';

export interface Server {
  readonly host: string;
  readonly port: number;
  readonly database: string;
  readonly user: string;
  readonly password: string;
  /** Certificates and key are PEM, or empty. */
  readonly tls: { readonly mode: SslMode; readonly ca: string; readonly cert: string; readonly key: string };
  readonly queryTimeoutMs: number;
}

/** A server that does not complete a login in this time counts as lost. */
export const CONNECT_TIMEOUT_MS = 10_000;

const group = 'Connection';

/** Settings that have one name in the SQL connectors and another in change capture. */
export const SERVER_FIELDS: {
  readonly sslMode: ConfigField<SslMode>;
  readonly queryTimeoutMs: ConfigField<number>;
} & Readonly<Record<'password' | 'ca' | 'cert' | 'key', ConfigField<string>>> = {
  password: field.password({ doc: 'Password of the user.', default: '', group }),
  sslMode: field.choice(['disable', 'require', 'verify-ca', 'verify-full'], {
    doc: "`require` encrypts with TLS. `verify-ca` also checks who signed the server's certificate, and `verify-full` also its name.",
    default: 'disable',
    group,
  }),
  ca: field.string({ doc: 'Certificates to trust, as PEM text. Default: those of Node.js.', default: '', group }),
  cert: field.string({ doc: 'Certificate of the client, as PEM text.', default: '', group }),
  key: field.password({ doc: 'Private key of the client, as PEM text.', default: '', group }),
  queryTimeoutMs: field.int({
    doc: 'Time after which a server that does not answer counts as lost, in ms.',
    default: 300_000,
    min: 1,
    group,
  }),
};

/** Returns what is wrong with the mode of TLS. */
export function checkTls({ mode, ca, cert, key }: Server['tls']): string | undefined {
  if (mode === 'disable' && ca + cert + key !== '') return 'Certificates are set, but TLS is disabled.';
  if (mode === 'require' && ca !== '') return '`require` checks no certificate. Use verify-ca or verify-full.';
  return undefined;
}

/** Returns the options of TLS that both drivers share. */
export function tlsOptions({ mode, ca, cert, key }: Server['tls']): {
  rejectUnauthorized: boolean;
  ca?: string;
  cert?: string;
  key?: string;
} {
  return { rejectUnauthorized: mode !== 'require', ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) };
}

/** Whether an error has a code of the operating system, such as ECONNRESET. A refused certificate has none. */
export function isNetworkError(error: Error): boolean {
  return 'code' in error && /^E(?!RR?_)[A-Z_]+$/.test(String(error.code));
}
