import { kindOf } from '@moldau/base';
import { checkText } from '../base/checks.ts';
import { MoldauError } from '../base/errors.ts';
import { type Bootstrap, parseBootstrap } from './bootstrap.ts';

/** The move of a client to the cluster that has taken over. */
export interface Failover {
  readonly fromClusterId: string;
  /** The same as `fromClusterId` if the client has missed a failover and the one back. */
  readonly toClusterId: string;
  /** The option that has the addresses of the new cluster. */
  readonly to: 'bootstrap' | 'standby';
}

/** Options with which a client follows a failover to a second cluster. */
export interface StandbyOptions {
  /**
   * gRPC addresses of some brokers of a cluster that mirrors the one of `bootstrap`. The client moves there when that
   * cluster says that it has taken over, and back in the same way. It uses the same TLS settings and login for both.
   */
  readonly standby?: readonly string[] | undefined;
  /**
   * Id of the cluster of `bootstrap`. A client needs it only to start while that cluster is down, with a standby that also
   * mirrors other clusters.
   */
  readonly bootstrapClusterId?: string | undefined;
  /** Called after each move. Its error is logged. */
  readonly onFailover?: ((failover: Failover) => unknown) | undefined;
}

/** Returns the addresses of the standby; undefined without one. @throws MoldauError INVALID_ARGUMENT */
export function standbyAddresses(
  bootstrap: Bootstrap,
  options: Omit<StandbyOptions, 'standby'> & { readonly standby?: unknown },
): readonly string[] | undefined {
  const { standby, bootstrapClusterId, onFailover } = options;
  const invalid = (message: string): MoldauError => new MoldauError('INVALID_ARGUMENT', message);
  if (standby === undefined) {
    if (onFailover === undefined && bootstrapClusterId === undefined) return undefined;
    throw invalid('onFailover and bootstrapClusterId need the option standby');
  }
  if (bootstrapClusterId !== undefined) checkText('bootstrapClusterId', bootstrapClusterId);
  if (onFailover !== undefined && typeof onFailover !== 'function')
    throw invalid(`onFailover must be a function, not ${kindOf(onFailover)}`);
  const { protocol, addresses } = parseBootstrap(standby, 'standby');
  if (protocol === 'kafka' || bootstrap.protocol === 'kafka')
    throw invalid('standby does not work with kafka:// addresses: name gRPC listeners of two Moldau clusters');
  return addresses;
}
