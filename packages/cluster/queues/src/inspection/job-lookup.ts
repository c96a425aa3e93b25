import { type Offset, utf8Encode } from '@moldau/base';
import type { SharePartitionKey } from '@moldau/coordinators';
import { FoundJob } from '@moldau/proto';
import type { JobIdForm } from '@moldau/records';
import type { BrokerView } from '../broker-view.ts';
import { tickKey } from '../ids/job-records.ts';
import type { JobSearch } from '../ids/job-search.ts';
import { JobList } from './job-list.ts';
import type { InspectedPartition } from './queue-counts.ts';

/** Maximum number of the jobs with one id that are read. */
const READ_JOBS_MAX = 10;

export interface JobLookup {
  readonly key: SharePartitionKey;
  readonly id: string;
  readonly form: JobIdForm;
  readonly deadlineMs: number;
}

/** Returns the jobs of a partition that have an id of any form, newest first, with their fates. @throws RequestError */
export async function lookUpJobs(
  { broker, search }: { readonly broker: BrokerView; readonly search: JobSearch },
  view: InspectedPartition,
  { key, id, form, deadlineMs }: JobLookup,
): Promise<FoundJob[]> {
  const { state } = view;
  const read = async (offset: Offset): Promise<FoundJob[]> => {
    const job = await new JobList(broker, view, { fromOffset: offset, state: 'unspecified', limit: 1 }).single(
      key.groupId,
    );
    if (job === undefined || (form.kind !== 'position' && job.id !== id)) return [];
    const { state: fate = state.fates.of(offset), deliveryCount, dueMs } = job.unfinished ?? {};
    return [FoundJob.create({ offset, timestampMs: job.timestampMs, fate, deliveryCount, dueMs })];
  };
  const named = 'offset' in form && form.partition === key.partition ? await read(form.offset) : [];
  // Only a job that has failed can have been resent, so most default ids need no search.
  if (form.kind === 'position' || named.some(({ fate }) => fate !== 'failed' && fate !== 'finished')) return named;
  const windowStart = state.fates.confirmed?.windowStart ?? state.startOffset;
  const found: FoundJob[] = [];
  // Most callers ask for a recent job. The whole fate window is read only if there is none.
  for (const startOffset of new Set([state.startOffset, Math.max(windowStart, named[0]?.offset ?? 0)])) {
    const query = { group: utf8Encode(key.groupId), startOffset, deadlineMs };
    for (const sought of form.kind === 'tick' ? [utf8Encode(id), tickKey(form)] : [utf8Encode(id)]) {
      const candidates = await search.find(broker.ledPartition(key), { ...query, id: sought });
      for (const { offset } of candidates.slice(0, READ_JOBS_MAX)) found.push(...(await read(offset)));
    }
    if (found.length > 0) break;
  }
  return [...found, ...named].sort((left, right) => right.offset - left.offset);
}
