import { ApiService, type DescribeProxyTrustResponse } from '@moldau/proto';
import { unlessError } from '../../core/base/errors.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { type AdminOptions, callOptions } from '../calls/admin-options.ts';
import { askUpgradedBroker } from '../calls/upgraded-broker.ts';

/**
 * Asks a broker whether it takes `forwardedFor` from this machine. Returns undefined over the Kafka protocol, and for
 * brokers of an older version.
 *
 * @throws MoldauError
 */
export async function describeProxyTrust(
  source: ClientParts,
  options: AdminOptions,
): Promise<DescribeProxyTrustResponse | undefined> {
  if (source.calls.protocol === 'kafka') return undefined;
  const question = { method: ApiService.describeProxyTrust, request: {}, what: 'their trusted proxies' };
  return await unlessError('UNSUPPORTED_VERSION', askUpgradedBroker(source, question, callOptions(options)));
}
