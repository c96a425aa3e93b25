import { type ErrorCode, errorNumber, present, type UnaryMethod } from '@moldau/base';
import type { Client, PartitionName } from '@moldau/client';
import { askLeaders, delay, MIRROR_GUARD, partsOf } from '@moldau/client/parts';
import {
  ApiService,
  type AppendMirroredRequest,
  MirrorApiService,
  type MirroredPartition,
  type MirroredResult,
  type ProducerInfo,
  type TruncateMirroredRequest,
} from '@moldau/proto';
import type { MirrorState } from '@moldau/settings';
import { type Call, withDeadline } from './call.ts';

/** A partition of the target. */
export interface CopyPartition extends PartitionName {
  readonly topicId: string;
}

/** How far a copy lacks tombstones, markers and finished jobs of its source. */
export type Purges = Pick<AppendMirroredRequest, 'purgeOffset' | 'lossOffset'>;

export type AppendOptions = Partial<Pick<AppendMirroredRequest, 'isStopped'> & Purges>;

/** Timeout of one attempt. A leader that does not respond within it may have been replaced. */
const ATTEMPT_MS = 5_000;
/** Time between questions to a leader that has not received a change of the configs yet. */
const RECHECK_MS = 20;

export function describeMirrored(target: Client, at: CopyPartition, call: Call): Promise<MirroredResult> {
  return askLeader(target, MirrorApiService.describeMirrored, at, call);
}

/** Asks a broker for a topic by its id, because a list lacks deleted and hidden topics alike. @throws MoldauError */
export async function isIdRejected(target: Client, topicId: string, code: ErrorCode, call: Call): Promise<boolean> {
  const { errorCode } = await partsOf(target).calls.any(
    (channel, limits) =>
      channel.call(MirrorApiService.describeMirrored, { topicId, partition: 0, guard: undefined }, limits),
    call,
  );
  return errorCode === errorNumber(code);
}

/** Describes the partition when its leader acts on this state. @throws MoldauError */
export function describeInState(
  target: Client,
  at: CopyPartition,
  state: MirrorState,
  call: Call,
): Promise<MirroredResult> {
  return withDeadline(target, call, async (signal) => {
    for (;;) {
      const result = await describeMirrored(target, at, { ...call, signal });
      if (result.state === state) return result;
      await delay(partsOf(target).ports.timers, RECHECK_MS, signal);
    }
  });
}

/** Removes the records of a copy from `offset` on. Resolves when a leader serves without them. @throws MoldauError */
export function truncateMirrored(
  target: Client,
  at: CopyPartition,
  tail: Pick<TruncateMirroredRequest, 'offset' | 'expectedEnd'> & { readonly isMirroring?: boolean },
  call: Call,
): Promise<void> {
  const request = { isMirroring: false, ...at, ...tail };
  return withDeadline(target, call, async (signal) => {
    for (;;) {
      const { endOffset } = await askLeader(target, MirrorApiService.truncateMirrored, request, { ...call, signal });
      if (endOffset <= tail.offset) return;
      await delay(partsOf(target).ports.timers, RECHECK_MS, signal);
    }
  });
}

/** @throws MoldauError INVALID_RECORD_STATE if the log ends elsewhere, also because of an earlier attempt of this call */
export function appendMirrored(
  target: Client,
  at: CopyPartition,
  append: Pick<AppendMirroredRequest, 'expectedEnd' | 'records' | 'logStartOffset'> & AppendOptions,
  call: Call,
): Promise<MirroredResult> {
  return askLeader(
    target,
    MirrorApiService.appendMirrored,
    { isStopped: false, purgeOffset: 0, lossOffset: 0, ...at, ...append },
    call,
  );
}

export function promoteMirrored(target: Client, at: CopyPartition, call: Call): Promise<MirroredResult> {
  return askLeader(target, MirrorApiService.promoteMirrored, at, call);
}

export async function describeProducers(
  target: Client,
  at: CopyPartition,
  call: Call,
): Promise<readonly ProducerInfo[]> {
  return (await askLeader(target, ApiService.describeProducers, at, call)).producers;
}

async function askLeader<Request extends MirroredPartition, Result extends { readonly errorCode: number }>(
  target: Client,
  method: UnaryMethod<Request, Result>,
  request: Request & PartitionName,
  call: Call,
): Promise<Result> {
  const results = await askLeaders(partsOf(target), [request], {
    ...call,
    what: `answer for ${request.topic}/${request.partition}`,
    call: async (channel) => [
      {
        message: '',
        currentLeader: undefined,
        ...(await channel.call(method, { ...request, guard: call[MIRROR_GUARD] }, { timeoutMs: ATTEMPT_MS })),
      },
    ],
  });
  return present(results.get(request), 'the result');
}
