import type { DescribeReportsResponse } from '@moldau/proto';
import type { Report, ReportList } from './report-types.ts';

export function reportListOf({ reports, gap }: DescribeReportsResponse): ReportList {
  // The broker has checked the kinds and the states.
  return { reports: reports.map(({ work, ...report }) => ({ ...report, ...work }) as Report), gap: gap || undefined };
}
