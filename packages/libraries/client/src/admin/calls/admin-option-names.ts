/** The names of the admin's arguments that have optional fields. A misspelt one would have the effect of its default. */

import type { KnownOptions, SeriesFilter } from '@moldau/base';
import type { ProblemFilter } from '../monitoring/problem-types.ts';
import type { EventFilter, SubjectFilter } from '../monitoring/timeline-types.ts';
import type { JobFilter } from '../queues/job-types.ts';
import type { AccessCheck, Acl } from '../security/acl-types.ts';
import type { NewPassword } from '../security/user-admin.ts';
import type { NewTopicSpec, PartitionGrowth } from './admin-types.ts';

export const NEW_TOPIC_OPTIONS: KnownOptions<keyof NewTopicSpec> = {
  names: { name: true, partitions: true, replicationFactor: true, assignments: true, configs: true },
  renamed: { topic: 'name', numPartitions: 'partitions', replicaAssignment: 'assignments', configEntries: 'configs' },
};

export const GROWTH_OPTIONS: KnownOptions<keyof PartitionGrowth> = {
  names: { name: true, partitions: true, assignments: true },
  renamed: { topic: 'name', count: 'partitions' },
};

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

export const JOB_FILTER_OPTIONS: KnownOptions<keyof JobFilter> = {
  names: { group: true, topic: true, state: true, limit: true, after: true },
};

export const PASSWORD_OPTIONS: KnownOptions<keyof NewPassword> = {
  names: { name: true, password: true, mechanisms: true, iterations: true },
};

export const ACCESS_OPTIONS: KnownOptions<keyof AccessCheck> = {
  names: { principal: true, operation: true, resourceType: true, resourceName: true, host: true },
};

export const ACL_OPTIONS: KnownOptions<keyof Acl> = {
  names: { ...ACCESS_OPTIONS.names, patternType: true, permission: true },
  renamed: { permissionType: 'permission', resourcePatternType: 'patternType' },
};
