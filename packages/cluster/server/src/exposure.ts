import { isLoopback } from '@moldau/base';
import type { Faults } from '@moldau/settings';
import { formatAddress } from './address.ts';
import { allListeners, hasTls, type Listeners } from './listeners.ts';
import type { ListenerTls, TlsConfig } from './tls/tls-config.ts';

/**
 * Adds a fault for each listener that other machines can use without TLS or without authentication.
 *
 * @param config undefined if it has faults, which leaves only the listeners without TLS to check
 */
export function checkExposure(listeners: Listeners, config: TlsConfig | undefined, faults: Faults): void {
  for (const listener of allListeners(listeners)) {
    if (isLoopback(listener.listen.host) || (config === undefined && hasTls(listener))) continue;
    const tls = config?.listeners.find((each) => each.listener === listener);
    // These two serve only the principals that their settings name.
    const isClosed = listener === listeners.admin || listener === listeners.roles.get('controller');
    const danger = dangerOf(tls, isClosed);
    if (danger === undefined) continue;
    faults.add(
      `${formatAddress(listener.listen)} can be reached from other machines, and the listener ${listener.name} ${danger}. ` +
        'Lock it (moldau security init), listen on 127.0.0.1, or set insecure.listeners=true on a network where everyone may have full access',
    );
  }
}

function dangerOf(tls: ListenerTls | undefined, isClosed: boolean): string | undefined {
  if (tls === undefined) return 'has no TLS';
  if (tls.isOptional) return 'is in ssl.optional.listeners';
  const authenticates = isClosed || tls.listener.protocol === 'SASL_SSL' || tls.clientAuth === 'required';
  return authenticates ? undefined : 'has neither SASL nor ssl.client.auth=required';
}
