import {
  enforce,
  errorNumber,
  RecentlyUsed,
  RequestError,
  type RpcHandler,
  shortened,
  unaryHandler,
} from '@moldau/base';
import { coordinatorKey, type SharePartitionKey } from '@moldau/coordinators';
import { allowsExpiredJobs, topicById } from '@moldau/metadata';
import {
  type AlterJobRequest,
  AlterJobResponse,
  ListJobsResponse,
  PurgeJobsResponse,
  ShareApiService,
} from '@moldau/proto';
import type { Queues } from '@moldau/queues';
import type { Access } from '../access/authorization/access.ts';
import { leaderInstead } from '../requests/leadership.ts';
import type { RequestContext } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';

const LISTED_JOBS_MAX = 1000;
const FURTHER_JOBS_MAX = 1000;
const REQUEST_ID_LENGTH_MAX = 64;
/** The changes whose answers are kept for retries, and the characters of their names. A further job counts as 20. */
const REMEMBERED = { entriesMax: 10_000, sizeMax: 2_000_000 };
const ACTIONS = { cancel: 'cancelJob', expire: 'cancelJob', run: 'runJob' } as const;

/** Handlers that list the jobs of a share group, and cancel or run one. */
export function jobHandlers({ authorizer, requests }: Services, share: Queues): RpcHandler[] {
  const answers = new RecentlyUsed<string, Promise<AlterJobResponse>>(REMEMBERED);
  return [
    unaryHandler(ShareApiService.listJobs, async ({ fromOffset, state, limit, ...key }, call) => {
      admit(authorizer.admit(call), 'listJobs', key);
      if (fromOffset < 0 || limit < 1 || limit > LISTED_JOBS_MAX)
        throw new RequestError('INVALID_REQUEST', `give an offset from 0 on, and a limit from 1 to ${LISTED_JOBS_MAX}`);
      try {
        return ListJobsResponse.create(await share.listJobs(key, { fromOffset, state, limit }));
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        return ListJobsResponse.create(errorFields(requests, error, key));
      }
    }),
    unaryHandler(ShareApiService.purgeJobs, async ({ fromOffset: first, endOffset: end, ...key }, call) => {
      const access = authorizer.admit(call);
      admit(access, 'purgeQueue', key);
      if (first < 0 || end < first) throw new RequestError('INVALID_REQUEST', 'give a range of offsets from 0 on');
      const topic = topicById(requests.image(), key.topicId)?.name ?? shortened(key.topicId);
      const resource = `offsets [${first}, ${end}) of group ${shortened(key.groupId)} in ${topic}-${key.partition}`;
      try {
        const nextOffset = await share.purgeJobs(key, access, { first, end });
        access.changed('purgeQueue', resource, undefined);
        return PurgeJobsResponse.create({ nextOffset });
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        access.changed('purgeQueue', resource, error.code);
        return PurgeJobsResponse.create(errorFields(requests, error, key));
      }
    }),
    unaryHandler(ShareApiService.alterJob, async (request, call) => {
      const { offset, furtherOffsets, change, requestId } = request;
      if (furtherOffsets.length > FURTHER_JOBS_MAX || furtherOffsets.some((each) => each < 0))
        throw new RequestError('INVALID_REQUEST', `give at most ${FURTHER_JOBS_MAX} further offsets, from 0 on`);
      if (offset < 0 || change === 'unspecified' || requestId.length > REQUEST_ID_LENGTH_MAX) {
        const message = `give a change, an offset from 0 on, and a request id of at most ${REQUEST_ID_LENGTH_MAX} characters`;
        throw new RequestError('INVALID_REQUEST', message);
      }
      const access = authorizer.admit(call);
      admit(access, ACTIONS[change], request);
      // Without the earlier answer, the retry of a cancellation would find its job finished.
      const name = `${requestId} ${change} ${offset} ${coordinatorKey(request)}`;
      const answer = answers.get(name) ?? alter({ requests, share, access }, { ...request, change });
      if (requestId !== '') answers.set(name, answer, name.length + 20 * furtherOffsets.length);
      const response = await answer;
      if (![response, ...response.further].some(isChanged)) answers.delete(name);
      return response;
    }),
  ];
}

/** Makes the change, and audits it. */
async function alter(
  { requests, share, access }: { readonly requests: RequestContext; readonly share: Queues; readonly access: Access },
  {
    groupId,
    topicId,
    partition,
    offset,
    furtherOffsets,
    change,
  }: AlterJobRequest & { readonly change: keyof typeof ACTIONS },
): Promise<AlterJobResponse> {
  const key = { groupId, topicId, partition };
  const topic = topicById(requests.image(), topicId)?.name ?? shortened(topicId);
  const others = furtherOffsets.length === 0 ? '' : ` and ${furtherOffsets.length} more`;
  const resource = `job @${partition}:${offset}${others} of group ${shortened(groupId)} in topic ${topic}`;
  try {
    const action = change === 'expire' && !allowsExpiredJobs(requests.image().features) ? 'cancel' : change;
    const results = await share.alterJobs(key, access, [offset, ...furtherOffsets], action);
    access.changed(ACTIONS[change], resource, results.some(isChanged) ? undefined : 'INVALID_RECORD_STATE');
    return AlterJobResponse.create({
      ...results[0],
      further: results.slice(1),
      freesIds: share.freesIds(key),
    });
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    access.changed(ACTIONS[change], resource, error.code);
    return AlterJobResponse.create(errorFields(requests, error, key));
  }
}

function isChanged({ outcome }: Pick<AlterJobResponse, 'outcome'>): boolean {
  return outcome === 'changed';
}

/** @throws RequestError */
function admit(
  access: Access,
  action: 'listJobs' | 'cancelJob' | 'purgeQueue' | 'runJob',
  key: SharePartitionKey,
): void {
  enforce(access.rejection(action, key.groupId) ?? access.topicIdRejection('consume', key.topicId));
}

function errorFields(requests: RequestContext, { code, message }: RequestError, key: SharePartitionKey) {
  return { errorCode: errorNumber(code), message, currentLeader: leaderInstead(requests, code, key) };
}
