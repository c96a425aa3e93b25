import { ApiService, type BrokerInfo } from '@moldau/proto';
import { checkText } from '../../core/base/checks.ts';
import { errorFromCall, MoldauError } from '../../core/base/errors.ts';
import { backoffMs, delay, throwIfAborted } from '../../core/base/waiting.ts';
import type { CallOptions } from '../../core/cluster/broker-calls.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askMetadata, QUICK_ATTEMPT_MS } from '../calls/admin-calls.ts';
import { alterConfigs } from '../cluster/config-admin.ts';

/** Changes `share.paused`, and waits until each broker has applied that or is fenced. @throws MoldauError */
export async function setPaused(
  source: ClientParts,
  group: string,
  isPaused: boolean,
  options: CallOptions,
): Promise<void> {
  checkText('group', group);
  if (source.calls.protocol === 'kafka') {
    const message =
      'the Kafka protocol cannot pause or resume a queue: use the gRPC address of a Moldau cluster, without kafka://';
    throw new MoldauError('UNSUPPORTED_VERSION', message);
  }
  const { clock, timers, random } = source.ports;
  const { signal } = options;
  const deadlineMs = clock.nowMs() + options.timeoutMs;
  const value = isPaused ? 'true' : undefined;
  await alterConfigs(source, [{ type: 'group', name: group, setting: 'share.paused', value }], options);
  const request = { topics: [], brokersOnly: true, minMetadataOffset: source.metadata.metadataOffset };
  for (let attempts = 1; ; attempts++) {
    const timeoutMs = Math.max(1, Math.ceil(deadlineMs - clock.nowMs()));
    const limits = { timeoutMs: Math.min(timeoutMs, QUICK_ATTEMPT_MS), ...(signal && { signal }) };
    const confirm = async ({ brokerId, grpcAddress }: BrokerInfo): Promise<MoldauError | undefined> => {
      try {
        await source.connections.channel(grpcAddress).call(ApiService.metadata, request, limits);
        return undefined;
      } catch (error) {
        throwIfAborted(signal);
        const cause = errorFromCall(error);
        if (!(cause instanceof MoldauError && cause.retriable)) throw cause;
        const message = `queue ${group} is ${isPaused ? 'paused' : 'resumed'}, but broker ${brokerId} may not know it yet: ${cause.message}`;
        return new MoldauError(cause.code, message, { cause });
      }
    };
    const { brokers } = await askMetadata(source, request, { timeoutMs, signal });
    const failure = (await Promise.all(brokers.filter(({ fenced }) => !fenced).map(confirm))).find(Boolean);
    if (failure === undefined) return;
    const waitMs = backoffMs(random, attempts);
    if (clock.nowMs() + waitMs >= deadlineMs) throw failure;
    await delay(timers, waitMs, signal);
  }
}
