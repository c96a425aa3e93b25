import { ApiService, type DescribeProxyTrustResponse } from '@moldau/proto';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askAnyBroker } from '../calls/admin-calls.ts';
import type { AdminOptions } from '../calls/admin-options.ts';

/**
 * Asks a broker whether it takes `forwardedFor` from this machine. Returns undefined over the Kafka protocol.
 *
 * @throws MoldauError
 */
export async function describeProxyTrust(
  source: ClientParts,
  options: AdminOptions,
): Promise<DescribeProxyTrustResponse | undefined> {
  if (source.calls.protocol === 'kafka') return undefined;
  return await askAnyBroker(source, ApiService.describeProxyTrust, {}, options);
}
