import {
  checkCount,
  enforce,
  errorNumber,
  NO_ERROR,
  RequestError,
  type RpcHandler,
  type Timers,
  unaryHandler,
} from '@moldau/base';
import {
  ApiService,
  type DeleteRecordsItem,
  DeleteRecordsResult,
  type ListOffsetsItem,
  ListOffsetsResult,
} from '@moldau/proto';
import type { Access } from '../access/authorization/access.ts';
import { deleteRecords } from '../requests/admin/delete-records.ts';
import { withAudit } from '../requests/forwarding/forward.ts';
import { leaderInstead } from '../requests/leadership.ts';
import { inTurns } from '../requests/limits/in-turns.ts';
import { countRecords } from '../requests/reading/count-records.ts';
import { findOffset, type OffsetSearch } from '../requests/reading/list-offsets.ts';
import type { RequestContext } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';
import { describeProducers } from '../requests/transactions/describe-producers.ts';
import { abortInPartition } from '../requests/transactions/transaction-markers.ts';

/**
 * Maximum number of items in one request. Offsets are searched one after the other, and each may read the disk; each
 * deletion waits.
 */
const ITEMS_MAX = 10_000;

export function offsetHandlers({ requests: context, authorizer }: Services, timers: Timers): RpcHandler[] {
  return [
    unaryHandler(ApiService.listOffsets, async ({ items, readCommitted }, call) => {
      const access = authorizer.admit(call);
      checkCount(items.length, ITEMS_MAX, 'offsets');
      const search = { isCommittedOnly: readCommitted, startedMs: context.clock.nowMs(), timeoutMs: 0 };
      const find = (item: ListOffsetsItem) => listOffset(context, access, item, search);
      return { results: await inTurns({ clock: context.clock, timers }, items, find) };
    }),
    unaryHandler(ApiService.deleteRecords, async ({ items, ...wait }, call) => {
      const access = authorizer.admit(call);
      checkCount(items.length, ITEMS_MAX, 'partitions');
      return { results: await Promise.all(items.map((item) => deleteBelow(context, access, item, wait))) };
    }),
    unaryHandler(ApiService.countRecords, async ({ partitions }, call) => {
      const access = authorizer.admit(call);
      checkCount(partitions.length, ITEMS_MAX, 'partitions');
      const startedMs = context.clock.nowMs();
      return {
        counts: await inTurns({ clock: context.clock, timers }, partitions, (at) =>
          countRecords(context, access, at, startedMs),
        ),
      };
    }),
    unaryHandler(ApiService.abortInPartition, async (request, call) => {
      const access = authorizer.admit(call);
      enforce(access.clusterRejection('writeMarkers'));
      const resource = `producer ${request.producer?.producerId} in ${request.topicId}/${request.partition}`;
      await withAudit(
        access,
        () => abortInPartition(context, request),
        () => [{ action: 'writeMarkers', resource }],
      );
      return {};
    }),
    unaryHandler(ApiService.describeProducers, ({ topicId, partition }, call) => {
      const access = authorizer.admit(call);
      try {
        const producers = describeProducers(context, access, { topicId, partition });
        return Promise.resolve({ errorCode: NO_ERROR, producers });
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        return Promise.resolve({ errorCode: errorNumber(error.code), producers: [] });
      }
    }),
  ];
}

async function listOffset(
  context: RequestContext,
  access: Access,
  item: ListOffsetsItem,
  search: OffsetSearch,
): Promise<ListOffsetsResult> {
  try {
    return ListOffsetsResult.create(await findOffset(context, access, item, search));
  } catch (error) {
    return ListOffsetsResult.create({ ...rejection(context, item, error), offset: -1, timestamp: -1, leaderEpoch: -1 });
  }
}

async function deleteBelow(
  context: RequestContext,
  access: Access,
  item: DeleteRecordsItem,
  { timeoutMs, skipsBucket }: { readonly timeoutMs: number; readonly skipsBucket: boolean },
): Promise<DeleteRecordsResult> {
  try {
    return DeleteRecordsResult.create({
      logStartOffset: await deleteRecords(context, access, item, timeoutMs, { skipsBucket }),
    });
  } catch (error) {
    return DeleteRecordsResult.create({ ...rejection(context, item, error), logStartOffset: -1 });
  }
}

/** @throws the error itself, unless it is a RequestError */
function rejection(
  context: RequestContext,
  item: ListOffsetsItem | DeleteRecordsItem,
  error: unknown,
): Pick<ListOffsetsResult, 'errorCode' | 'message' | 'currentLeader'> {
  if (!(error instanceof RequestError)) throw error;
  const { code, message } = error;
  return { errorCode: errorNumber(code), message, currentLeader: leaderInstead(context, code, item) };
}
