import { CLUSTER_RESOURCE } from '@moldau/metadata';
import type { ClusterProblem, MergedReport, ProblemSubject } from '@moldau/proto';
import type { Access } from '../broker-view.ts';
import { mayDescribeReport, visibleReports } from '../reports/report-access.ts';
import type { Subject } from '../timeline/subject.ts';
import { blamingFullDisks, joined, keyOf, withoutEffects } from './one-cause.ts';

/** Returns the problems that the caller has asked for and may see, the most severe first. */
export function selectProblems(
  { problems, reports }: { readonly problems: readonly ClusterProblem[]; readonly reports: readonly MergedReport[] },
  subject: Subject,
  about: ProblemSubject | undefined,
): ClusterProblem[] {
  const { access } = subject;
  const visible = problems.flatMap((each) => visiblePart(access, each));
  const works = visibleReports(access, reports);
  const { topic, groupId } = subject.filter;
  // A failed sink connector is also shown to a caller who asks about its group or its topics.
  const related = works.flatMap(({ kind, work }) =>
    work && (topic === undefined ? work.groupId === groupId : [...work.reads, ...work.writes].includes(topic))
      ? keyOf({ kind, name: work.name })
      : [],
  );
  const ofGroup = groupId === undefined ? [] : ['group', 'queue'].map((kind) => keyOf({ kind, name: groupId }));
  const wanted = new Set([...related, ...ofGroup]);
  const isSelected = (problem: ClusterProblem): boolean =>
    subject.includesNodes ||
    [problem.subject, ...problem.affected].some((each) => wanted.has(keyOf(each))) ||
    problem.topics.some(
      ({ topic: name, partitions }) =>
        subject.includesTopic(name) &&
        (partitions.length === 0 || partitions.some((each) => subject.includesPartition(each))),
    );
  return joined(
    withoutEffects(blamingFullDisks(visible), works).filter(
      (each) => subject.includesNode(each.nodeIds) && isSelected(each) && (about === undefined || isAbout(each, about)),
    ),
  );
}

export function maySee(access: Access, { kind, name }: ProblemSubject): boolean {
  if (kind === 'group' || kind === 'queue') return access.allows('describeGroup', name);
  if (kind === 'topic') return access.allows('describeTopic', name);
  if (kind === 'transaction') return access.allows('describeTransaction', name);
  if (kind === 'connector' || kind === 'application' || kind === 'mirror') return mayDescribeReport(access, kind, name);
  return access.allows('describeCluster', CLUSTER_RESOURCE);
}

/**
 * Returns the problem without the topics that the caller may not describe, or nothing if the caller may not see it at
 * all.
 */
function visiblePart(access: Access, problem: ClusterProblem): ClusterProblem[] {
  const { subject } = problem;
  const topics = problem.topics.filter(({ topic }) => access.allows('describeTopic', topic));
  const isWhole = topics.length === problem.topics.length;
  if (subject === undefined)
    return isWhole && (topics.length > 0 || access.allows('describeCluster', CLUSTER_RESOURCE)) ? [problem] : [];
  if (!maySee(access, subject)) return [];
  if (isWhole) return [problem];
  // The problem names a topic that the caller may not see. Drop it if it is about a group, queue or transaction.
  // Otherwise only its cause names the topic, so drop the cause.
  return ['group', 'queue', 'transaction'].includes(subject.kind) ? [] : [{ ...problem, topics, cause: '' }];
}

function isAbout({ subject, affected, topics, nodeIds }: ClusterProblem, about: ProblemSubject): boolean {
  if (about.kind === 'topic') return topics.some(({ topic }) => topic === about.name);
  if (about.kind === 'broker') return nodeIds.includes(Number(about.name));
  return [subject, ...affected].some((each) => keyOf(each) === keyOf(about));
}
