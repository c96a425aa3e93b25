import { enforce, quoted, RequestError } from '@moldau/base';
import { CLUSTER_RESOURCE, MIRRORS_TOPIC } from '@moldau/metadata';
import type { MergedReport, SendReportsRequest, WorkReport } from '@moldau/proto';
import type { Access } from '../broker-view.ts';

/** Maximum length, as JSON, of the reports that one process sends in one request. */
const REQUEST_LENGTH_MAX = 1024 * 1024;
/** Maximum length of a name or a reason in a report. Problems and series repeat these texts. */
const TEXT_LENGTH_MAX = 1_024;
const KINDS = ['connector', 'application', 'mirror'];
const STATES = ['running', 'waiting', 'failed', 'paused'];

/**
 * Whether a caller may see the report of a connector, application or mirror, and the problems and series made from it.
 * The caller needs the same permission as for reading those facts through the other APIs.
 */
export function mayDescribeReport(access: Access, kind: string, name: string): boolean {
  if (kind === 'connector') return access.allows('describeClusterConfigs', CLUSTER_RESOURCE);
  return kind === 'mirror' ? access.allows('consume', MIRRORS_TOPIC) : access.allows('describeGroup', name);
}

export function visibleReports(access: Access, reports: readonly MergedReport[]): MergedReport[] {
  return reports.flatMap(({ work, ...report }) =>
    work && mayDescribeReport(access, report.kind, work.name) ? { ...report, work: visibleWork(access, work) } : [],
  );
}

/**
 * Checks a request with reports and its sender's rights, and returns the part that the broker keeps. @throws
 * RequestError
 */
export function admitReports(access: Access, request: SendReportsRequest): SendReportsRequest {
  const { kind, owner, reports } = request;
  enforce(kind === 'mirror' ? access.clusterRejection('writeMirrored') : access.rejection('joinGroup', owner));
  const problem = problemOf(request);
  if (problem !== undefined) throw new RequestError('INVALID_REQUEST', problem);
  return { ...request, reports: reports.map((work) => ownWork(access, work)) };
}

function problemOf(request: SendReportsRequest): string | undefined {
  const { kind, owner, instance, clientId, reports } = request;
  if (!KINDS.includes(kind)) return `there are no reports of kind ${quoted(kind)}: use ${KINDS.join(', ')}`;
  if (JSON.stringify(request).length > REQUEST_LENGTH_MAX)
    return `the reports of one instance may have at most ${REQUEST_LENGTH_MAX} characters as JSON`;
  if (kind !== 'connector' && reports.some(({ name }) => name !== owner))
    return `a report of kind ${kind} must have the name of its owner`;
  const tasks = reports.flatMap((work) => work.tasks);
  if (tasks.some(({ state }) => !STATES.includes(state))) return `the state of a task is one of ${STATES.join(', ')}`;
  const texts = [...reports.map(({ name }) => name), ...tasks.flatMap(({ id, reason }) => [id, reason])];
  if ([owner, instance, clientId, ...texts].some(({ length }) => length > TEXT_LENGTH_MAX))
    return `a name or a reason in a report may have at most ${TEXT_LENGTH_MAX} characters`;
  const counts = reports.flatMap((work) => [work.recordsIn, work.recordsOut, work.lateRecords, work.deadLetters]);
  return counts.some((count) => count < 0) ? 'the counts of a report cannot be negative' : undefined;
}

/**
 * Removes from a report the consumer group and the topics that the sender has no permission to use. Tools show a report
 * in place of its group and producer, and hide its internal topics. Without this check, a sender could hide the groups
 * and topics of others.
 */
function ownWork(access: Access, work: WorkReport): WorkReport {
  const writes = (topic: string): boolean => access.allows('produce', topic);
  return {
    ...visibleWork(access, work),
    groupId: access.allows('joinGroup', work.groupId) ? work.groupId : '',
    writes: work.writes.filter(writes),
    deadLetterTopics: work.deadLetterTopics.filter(writes),
    internalTopics: work.internalTopics.filter(writes),
  };
}

function visibleWork(access: Access, work: WorkReport): WorkReport {
  if (!access.isRestricted) return work;
  const sees = (topic: string): boolean => access.allows('describeTopic', topic);
  const shown = (topic: string): string => (sees(topic) ? topic : '');
  return {
    ...work,
    groupId: access.allows('describeGroup', work.groupId) ? work.groupId : '',
    reads: work.reads.filter(sees),
    writes: work.writes.filter(sees),
    deadLetterTopics: work.deadLetterTopics.filter(sees),
    internalTopics: work.internalTopics.filter(sees),
    steps: work.steps.map((step) => ({ ...step, source: shown(step.source), sink: shown(step.sink) })),
  };
}
