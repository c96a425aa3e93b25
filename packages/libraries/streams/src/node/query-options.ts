import type { IncomingMessage } from 'node:http';
import { isLoopback } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { parseListenAddress } from '@moldau/host/http';

/** Too long to guess over a network. */
const TOKEN_LENGTH_MIN = 16;

/** The HTTP server of an instance: queries of state, tasks, topology and metrics. */
export interface QueryOptions {
  /** `host:port`; port 0 selects a free one. Default `127.0.0.1:0`. */
  readonly listen?: string | undefined;
  /** The host name by which other instances reach this one, or `host:port`. Default: as in `listen`. */
  readonly advertise?: string | undefined;
  /**
   * A secret of at least 16 characters that all instances share. A request with `Authorization: Bearer TOKEN` may read
   * everything. An address other than loopback needs it, and so does `authorize`.
   */
  readonly token?: string | undefined;
  /** Decides on requests without the token. `store` is set for a query. Default: they are rejected. */
  readonly authorize?:
    | ((request: IncomingMessage, store: string | undefined) => boolean | Promise<boolean>)
    | undefined;
  /**
   * Certificate with its chain, and key, as PEM. `ca` has the authorities of the other instances' certificates; default:
   * those that Node trusts. An address other than loopback needs it.
   */
  readonly tls?:
    | { readonly cert: string | Uint8Array; readonly key: string | Uint8Array; readonly ca?: string | Uint8Array }
    | undefined;
  /** Allows any address without `tls` and `token`. Default false. */
  readonly insecure?: boolean | undefined;
}

/** Returns where to listen. @throws MoldauError INVALID_ARGUMENT */
export function checkedListener(options: QueryOptions): { readonly host: string; readonly port: number } {
  const { listen = '127.0.0.1:0', advertise, token, authorize, tls, insecure } = options;
  const address = parseListenAddress(listen);
  if (address === undefined) throw invalid(`listen must be HOST:PORT, not ${listen}`);
  if (advertise !== undefined && !(/^[\w.:[\]-]+$/.test(advertise) && URL.canParse(`http://${advertise}`))) {
    throw invalid(`advertise must be HOST or HOST:PORT, not ${advertise}`);
  }
  if (token !== undefined && !(token.length >= TOKEN_LENGTH_MIN && /^[!-~]+$/.test(token))) {
    throw invalid(`token must have at least ${TOKEN_LENGTH_MIN} characters of ASCII, and no spaces`);
  }
  if (authorize !== undefined && token === undefined) {
    throw invalid('authorize needs a token, with which the instances ask one another');
  }
  if (!isLoopback(address.host) && (tls === undefined || token === undefined) && insecure !== true) {
    throw invalid(
      `listen ${listen} can be reached from other machines: set tls and token, or insecure on a network where everyone may read the state`,
    );
  }
  if (['0.0.0.0', '::'].includes(address.host) && advertise === undefined) {
    throw invalid(`listen ${listen} is no address for other instances: set advertise to the name of this machine`);
  }
  return address;
}

function invalid(message: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', `queries.${message}`);
}
