import { ApiService } from '@moldau/proto';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askAnyBroker } from '../calls/admin-calls.ts';
import type { AdminOptions } from '../calls/admin-options.ts';
import { reportListOf } from './report-list.ts';
import type { ReportList } from './report-types.ts';

export async function describeReports(source: ClientParts, options: AdminOptions): Promise<ReportList> {
  return reportListOf(await askAnyBroker(source, ApiService.describeReports, {}, options));
}
