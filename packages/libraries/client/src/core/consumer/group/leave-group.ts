import { isRetriable, type UnaryMethod } from '@moldau/base';
import { MoldauError } from '../../base/errors.ts';
import { backoffMs, delay } from '../../base/waiting.ts';
import { codeOf, errorOf, LEAVE_TIMEOUT_MS, type Member, type ProtocolParts } from './member-protocol.ts';

/** Time for which a leave is repeated: the default session timeout, after which the coordinator removes the member. */
const REPEAT_MS_MAX = 45_000;

/**
 * Removes a member id from its group. The request is repeated while the member goes on under another id, because the
 * old one keeps the partitions. It is not repeated for an id that may join again, which it could then remove.
 */
export async function leaveGroup<Request, Response extends { readonly errorCode: number }>(
  { coordinator, source, signal }: ProtocolParts,
  { member, memberId }: { readonly member: Member; readonly memberId: string },
  method: UnaryMethod<Request, Response>,
  request: Request,
): Promise<void> {
  const { clock, timers, random, logger } = source.ports;
  const deadlineMs = clock.nowMs() + REPEAT_MS_MAX;
  for (let attempts = 1; ; attempts++) {
    try {
      const ask = member.state === 'left' ? 'askLast' : 'ask';
      const response = await coordinator[ask](method, request, codeOf, { timeoutMs: LEAVE_TIMEOUT_MS, signal });
      const code = errorOf(response.errorCode);
      if (code === undefined || !isRetriable(code)) return;
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      logger.debug('consumer.leave_unanswered', { group: coordinator.groupId, code: error.code });
      if (!error.retriable) return;
    }
    const isOut = member.state === 'out' || member.state === 'left' || member.state === 'failed';
    if (isOut || member.memberId === memberId || clock.nowMs() >= deadlineMs) return;
    await delay(timers, backoffMs(random, attempts), signal);
  }
}
