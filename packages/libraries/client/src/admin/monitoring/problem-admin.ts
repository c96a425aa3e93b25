import { ApiService, type DescribeProblemsRequest, type DescribeProblemsResponse } from '@moldau/proto';
import { checkObject, checkText } from '../../core/base/checks.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askAnyBroker } from '../calls/admin-calls.ts';
import type { AdminOptions } from '../calls/admin-options.ts';
import type { ClusterProblem, ClusterProblemKind, Diagnosis, ProblemFilter, ProblemSubject } from './problem-types.ts';
import { wireSubject } from './timeline-admin.ts';

export async function diagnose(source: ClientParts, filter: ProblemFilter, options: AdminOptions): Promise<Diagnosis> {
  return diagnosisOf(await askAnyBroker(source, ApiService.describeProblems, wireProblemFilter(filter), options));
}

/** @throws MoldauError INVALID_ARGUMENT */
function wireProblemFilter(filter: ProblemFilter): DescribeProblemsRequest {
  const subject = wireSubject(filter);
  const { about } = filter;
  if (about !== undefined) {
    checkObject('filter.about', about);
    checkText('filter.about.kind', about.kind);
    checkText('filter.about.name', about.name);
  }
  return { subject, about };
}

export function diagnosisOf({ problems, notes, unchecked, checked }: DescribeProblemsResponse): Diagnosis {
  return {
    problems: problems.map(fromWire),
    notes: notes.map(fromWire),
    unchecked,
    checked: checked as Diagnosis['checked'],
  };
}

function fromWire({ isWarning, record, ...each }: DescribeProblemsResponse['problems'][number]): ClusterProblem {
  return {
    ...each,
    kind: each.kind as ClusterProblemKind,
    sinceMs: each.sinceMs,
    severity: isWarning ? 'warning' : 'error',
    subject: each.subject as ProblemSubject | undefined,
    affected: each.affected as readonly ProblemSubject[],
    record: record && { ...record, offset: BigInt(record.offset) },
  };
}
