import { decodeCells, INT32_MAX, type SeriesFilter, type SeriesSet, seriesSetOf } from '@moldau/base';
import { ApiService } from '@moldau/proto';
import { checkList, checkObject, checkText } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askAnyBroker } from '../calls/admin-calls.ts';
import type { AdminOptions } from '../calls/admin-options.ts';

/** @throws MoldauError */
export async function describeSeries(
  source: ClientParts,
  filter: SeriesFilter,
  options: AdminOptions,
): Promise<SeriesSet> {
  checkObject('filter', filter);
  const { scope, names = [], measures = [], sinceMs = 0, steps = INT32_MAX, total = false } = filter;
  checkText('filter.scope', scope);
  for (const [name, list] of Object.entries({ names, measures })) {
    checkList(`filter.${name}`, list);
    for (const each of list) checkText(`an item of filter.${name}`, each);
  }
  if (!Number.isSafeInteger(sinceMs))
    throw new MoldauError('INVALID_ARGUMENT', 'filter.sinceMs must be a whole number');
  if (!Number.isInteger(steps) || steps < 1)
    throw new MoldauError('INVALID_ARGUMENT', 'filter.steps must be a whole number from 1');
  const request = { scope, names, measures, sinceMs, steps: Math.min(steps, INT32_MAX), total };
  const response = await askAnyBroker(source, ApiService.describeSeries, request, options);
  return seriesSetOf({ ...response, cells: decodeCells(response.cells) });
}
