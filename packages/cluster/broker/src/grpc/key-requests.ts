import {
  checkCount,
  enforce,
  errorNumber,
  present,
  RequestError,
  type RpcHandler,
  sleep,
  unaryHandler,
} from '@moldau/base';
import { type LedRead, READS_MAX } from '@moldau/keys';
import { KeyApiService, type KeyRead, KeyReadResult } from '@moldau/proto';
import type { Access } from '../access/authorization/access.ts';
import type { QuotaClient } from '../access/quotas/client-limit.ts';
import { epochFault, type LedPartition, leaderInstead, ledPartition } from '../requests/leadership.ts';
import type { RequestContext } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';

/** Longest wait of a call for its client's quota. The client then asks again. */
const QUOTA_WAIT_MS_MAX = 500;
/** What a read counts for the quota beyond the bytes of its records. */
const READ_BYTES = 64;

export function readKeysHandler(services: Services): RpcHandler {
  const { authorizer, requests, quotas } = services;
  return unaryHandler(KeyApiService.readKeys, async ({ reads }, call) => {
    checkCount(reads.length, READS_MAX, 'reads');
    const access = authorizer.admit(call);
    const overQuota = await awaitQuota(services, call);
    const checked = reads.map((read) => overQuota ?? ledRead(requests, access, read));
    const led = checked.filter((each): each is Checked => !(each instanceof RequestError));
    const answers = (await requests.keys().read(led)).values();
    let bytes = 0;
    const results = reads.map((read, at) => {
      const each = checked[at];
      const answer = each instanceof RequestError ? each : present(answers.next().value, 'an answer');
      if (answer instanceof RequestError) {
        const currentLeader = leaderInstead(requests, answer.code, read);
        return KeyReadResult.create({ errorCode: errorNumber(answer.code), message: answer.message, currentLeader });
      }
      bytes += answer.records.reduce((sum, { value }) => sum + value.length, READ_BYTES);
      return answer;
    });
    quotas.charge('consumer_byte_rate', call, bytes);
    return { results };
  });
}

type Checked = LedRead & { readonly partition: LedPartition };

function ledRead(requests: RequestContext, access: Access, read: KeyRead): Checked | RequestError {
  try {
    enforce(access.topicIdRejection('consume', read.topicId));
    const partition = ledPartition(requests, read);
    enforce(epochFault(read.leaderEpoch, partition.leaderEpoch));
    return { ...read, partition };
  } catch (error) {
    if (error instanceof RequestError) return error;
    throw error;
  }
}

/** Returns an error if the client is still over its quota after a while. */
async function awaitQuota({ quotas, requests }: Services, client: QuotaClient): Promise<RequestError | undefined> {
  const delayMs = quotas.delayMs('consumer_byte_rate', client);
  if (delayMs === 0) return undefined;
  quotas.throttled('consumer_byte_rate', client, delayMs);
  await sleep(requests.timers, Math.min(delayMs, QUOTA_WAIT_MS_MAX));
  if (delayMs <= QUOTA_WAIT_MS_MAX) return undefined;
  return new RequestError('REQUEST_TIMED_OUT', 'the client is over its quota consumer_byte_rate');
}
