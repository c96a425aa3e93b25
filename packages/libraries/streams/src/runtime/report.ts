import { DiskError } from '@moldau/base';
import { MoldauError, type OwnReport } from '@moldau/client';
import type { TopicRef } from '../task/topic-ref.ts';
import { TopologyError } from '../topology-error.ts';
import { BadRecordError, failedStep } from './bad-records.ts';
import type { Context } from './context.ts';
import type { ApplicationState, TaskStatus } from './status.ts';

type Tasks = OwnReport['tasks'];

/** Returns what an instance tells the brokers. */
export function reportOf(
  { settings, plan: { topology, names, letterTopic }, counters }: Context,
  tasks: Tasks,
): OwnReport {
  const lateRecords = [...counters.dropped.values()].reduce((sum, counts) => sum + (counts.get('late') ?? 0), 0);
  const hasLetterTopic = settings.deadLetterTopic !== undefined || lateRecords + counters.deadLetters > 0;
  const parts = [...topology.subtopologies, ...topology.globals];
  const sources = parts.flatMap((part) => part.sources);
  const outer = (refs: readonly TopicRef[]): string[] => refs.filter((it) => !it.isInternal).map(({ name }) => name);
  return {
    name: settings.applicationId,
    groupId: settings.applicationId,
    reads: outer(sources),
    writes: outer(parts.flatMap(({ sinks }) => sinks)),
    deadLetterTopics: hasLetterTopic ? [letterTopic.name] : [],
    internalTopics: [
      names.manifest,
      ...sources.filter(({ isInternal }) => isInternal).map((ref) => names.of(ref)),
      ...topology.subtopologies.flatMap(({ stores }) => stores.map(({ name }) => names.changelog(name))),
    ],
    tasks,
    recordsIn: counters.processed,
    recordsOut: counters.results,
    lateRecords,
    deadLetters: counters.deadLetters,
    steps: (topology.outline ?? []).map(({ source, sink, ...step }) => {
      return { ...step, source: source ? names.of(source) : '', sink: sink ? names.of(sink) : '' };
    }),
  };
}

export function activeTasks(state: ApplicationState, statuses: readonly TaskStatus[]): Tasks {
  const tasks = statuses.flatMap(({ id, state }): Tasks => {
    if (state === 'restoring') return [{ id, state: 'waiting', reason: 'it is restoring its state' }];
    return state === 'running' ? [{ id, state, reason: '' }] : [];
  });
  if (state !== 'rebalancing') return tasks;
  return [...tasks, { id: 'assignment', state: 'waiting', reason: 'the instances are dividing the tasks' }];
}

/** Errors of the user's code may quote a record, which readers of reports have no right to see. They are left out. */
export function failedTasks(error: unknown): Tasks {
  const isOwn = error instanceof MoldauError || error instanceof DiskError || error instanceof TopologyError;
  const what = error instanceof BadRecordError ? failedStep(error.record) : 'an error has stopped the instance';
  return [{ id: 'instance', state: 'failed', reason: isOwn ? error.message : `${what}; its log has the error` }];
}
