import { ApiService } from '@moldau/proto';
import type { ClientParts } from '../cluster/client-parts.ts';
import { reportListOf } from '../reports/report-list.ts';
import type { ReportList } from '../reports/report-types.ts';
import { askAnyBroker } from './admin-calls.ts';
import type { AdminOptions } from './admin-options.ts';

export async function describeReports(source: ClientParts, options: AdminOptions): Promise<ReportList> {
  return reportListOf(await askAnyBroker(source, ApiService.describeReports, {}, options));
}
