import { type AbortSignalLike, quoted, utf8DecodeLossy, utf8Encode } from '@moldau/base';
import { ShareApiService } from '@moldau/proto';
import { JOB_ID, jobIdProblem } from '@moldau/records';
import { checkText } from '../base/checks.ts';
import { MoldauError } from '../base/errors.ts';
import { within } from '../base/waiting.ts';
import type { Message } from '../records/record.ts';
import type { ClientParts } from './client-parts.ts';
import { askLeaders } from './leader-calls.ts';

type JobPosition = Pick<Message, 'partition' | 'offset'>;

const POSITION = /^@(\d{1,9}):(\d{1,15})$/;

/** Returns the id that the sender gave the job, or else `@PARTITION:OFFSET`. */
export function jobIdOf({ partition, offset, headers }: Pick<Message, 'partition' | 'offset' | 'headers'>): string {
  const id = headers.findLast(({ name }) => name === JOB_ID)?.value ?? undefined;
  return id === undefined || jobIdProblem(id) !== undefined ? `@${partition}:${offset}` : utf8DecodeLossy(id);
}

/** Checks an id that a sender gives a job. @throws MoldauError INVALID_ARGUMENT */
export function checkJobId(id: string): void {
  checkText('the id of a job', id);
  const problem = jobIdProblem(utf8Encode(id));
  if (problem !== undefined) throw new MoldauError('INVALID_ARGUMENT', problem);
}

/**
 * Returns the jobs of a group with this id, newest first: all that are unfinished or within the window of ids, and
 * perhaps older ones. `@PARTITION:OFFSET` is returned as it is, whether or not a job is there.
 *
 * @throws MoldauError INVALID_ARGUMENT, UNSUPPORTED_VERSION, and those of {@link askLeaders}
 */
export async function findJob(
  source: ClientParts,
  { topic, group, id }: { readonly topic: string; readonly group: string; readonly id: string },
  { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal?: AbortSignalLike | undefined },
): Promise<JobPosition[]> {
  checkText('the id of a job', id);
  if (id.startsWith('@')) return [positionOf(id)];
  checkJobId(id);
  const { metadata, ports } = source;
  const deadlineMs = ports.clock.nowMs() + timeoutMs;
  const limits = () => ({ timeoutMs: Math.ceil(deadlineMs - ports.clock.nowMs()), signal });
  // The job may be in a partition that was added since the last look.
  const late = () => new MoldauError('TIMED_OUT', `no metadata of topic ${topic} within ${timeoutMs} ms`, { topic });
  if (metadata.topic(topic) !== undefined) {
    const refreshed = metadata.patiently(() => metadata.refresh(), limits());
    await within(ports.timers, refreshed, { ...limits(), late });
  }
  const { partitionCount, topicId } = await metadata.awaitTopic(topic, limits());
  const queries = Array.from({ length: partitionCount }, (_, partition) => ({ topic, partition }));
  const found = await askLeaders(source, queries, {
    ...limits(),
    what: 'jobs',
    call: async (channel, asked, callMs) => {
      const request = { groupId: group, topicId, id, partitions: asked.map(({ partition }) => partition) };
      return (await channel.call(ShareApiService.findJob, request, { timeoutMs: callMs })).results;
    },
  });
  return [...found]
    .flatMap(([{ partition }, { jobs }]) => {
      // Within a partition the offsets decide, also after a clock was set back.
      let timeMs = Infinity;
      return jobs.map(({ offset, timestampMs }) => {
        timeMs = Math.min(timeMs, timestampMs);
        return { partition, offset, timeMs };
      });
    })
    .sort((one, other) => other.timeMs - one.timeMs)
    .map(({ partition, offset }) => ({ partition, offset: BigInt(offset) }));
}

function positionOf(id: string): JobPosition {
  const [, partition, offset] = POSITION.exec(id) ?? [];
  if (offset !== undefined) return { partition: Number(partition), offset: BigInt(offset) };
  throw new MoldauError('INVALID_ARGUMENT', `an id that begins with @ must be @PARTITION:OFFSET, not ${quoted(id)}`);
}
