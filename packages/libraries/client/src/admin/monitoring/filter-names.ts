/** The names of the fields of filters. A misspelt field would have the effect of its default. */

import type { KnownOptions, SeriesFilter } from '@moldau/base';
import type { ProblemFilter } from './problem-types.ts';
import type { EventFilter, SubjectFilter } from './timeline-types.ts';

const SUBJECT_OPTIONS: KnownOptions<keyof SubjectFilter> = {
  names: { topic: true, partition: true, groupId: true, nodeId: true },
  renamed: { group: 'groupId', brokerId: 'nodeId' },
};

export const PROBLEM_OPTIONS: KnownOptions<keyof ProblemFilter> = {
  ...SUBJECT_OPTIONS,
  names: { ...SUBJECT_OPTIONS.names, about: true },
};

export const EVENT_OPTIONS: KnownOptions<keyof EventFilter> = {
  ...SUBJECT_OPTIONS,
  names: { ...SUBJECT_OPTIONS.names, kinds: true, sinceMs: true, untilMs: true, after: true, limit: true },
};

export const SERIES_OPTIONS: KnownOptions<keyof SeriesFilter> = {
  names: { scope: true, names: true, measures: true, sinceMs: true, steps: true, total: true },
  renamed: { name: 'names' },
};
