import { type AbortSignalLike, utf8Encode } from '@moldau/base';
import { type FoundJob, ShareApiService } from '@moldau/proto';
import { type JobIdForm, jobIdProblem, parseJobId } from '@moldau/records';
import { checkText } from '../base/checks.ts';
import { MoldauError } from '../base/errors.ts';
import { within } from '../base/waiting.ts';
import type { ClientParts } from './client-parts.ts';
import { askLeaders } from './leader-calls.ts';

/** Checks an id that a sender gives a job. @throws MoldauError INVALID_ARGUMENT */
export function checkJobId(id: string): void {
  checkText('the id of a job', id);
  const problem = jobIdProblem(utf8Encode(id));
  if (problem !== undefined) throw new MoldauError('INVALID_ARGUMENT', problem);
}

/** Returns the form of an id by which a caller names a job. @throws MoldauError INVALID_ARGUMENT */
export function formOfJobId(id: string): JobIdForm {
  checkText('the id of a job', id);
  const form = parseJobId(id);
  if (typeof form === 'string') throw new MoldauError('INVALID_ARGUMENT', form);
  return form;
}

/**
 * Asks the leaders for the jobs of a group with this id, newest first: all that are unfinished or within the window of
 * ids, and perhaps older ones.
 *
 * @throws MoldauError INVALID_ARGUMENT, UNSUPPORTED_VERSION, and those of {@link askLeaders}
 */
export async function searchJobs(
  source: ClientParts,
  { topic, group, id, withFates }: Readonly<Record<'topic' | 'group' | 'id', string>> & { readonly withFates: boolean },
  { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal?: AbortSignalLike | undefined },
): Promise<(FoundJob & { readonly partition: number })[]> {
  const form = formOfJobId(id);
  const { metadata, ports } = source;
  const deadlineMs = ports.clock.nowMs() + timeoutMs;
  const limits = () => ({ timeoutMs: Math.ceil(deadlineMs - ports.clock.nowMs()), signal });
  // The job may be in a partition that was added since the last look.
  const late = () =>
    new MoldauError('TIMED_OUT', `no metadata of topic ${topic} within ${Math.ceil(timeoutMs)} ms`, { topic });
  const known = metadata.topic(topic);
  if (known !== undefined && !('partition' in form && form.partition < known.partitionCount)) {
    const refreshed = metadata.patiently(() => metadata.refresh(), limits());
    await within(ports.timers, refreshed, { ...limits(), late });
  }
  const { partitionCount, topicId } = await metadata.awaitTopic(topic, limits());
  const all = Array.from({ length: partitionCount }, (_, partition) => ({ topic, partition }));
  const queries = 'partition' in form ? all.slice(form.partition, form.partition + 1) : all;
  const found = await askLeaders(source, queries, {
    ...limits(),
    what: 'jobs',
    call: async (channel, asked, callMs) => {
      const request = { groupId: group, topicId, id, withFates, partitions: asked.map(({ partition }) => partition) };
      return (await channel.call(ShareApiService.findJob, request, { timeoutMs: callMs })).results;
    },
  });
  return [...found]
    .flatMap(([{ partition }, { jobs }]) => {
      // Within a partition the offsets decide, also after a clock was set back.
      let timestampMs = Infinity;
      return jobs.map((job) => {
        timestampMs = Math.min(timestampMs, job.timestampMs);
        return { ...job, partition, timestampMs };
      });
    })
    .sort((one, other) => other.timestampMs - one.timestampMs);
}
