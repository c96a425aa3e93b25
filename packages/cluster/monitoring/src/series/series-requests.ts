import {
  checkCount,
  enforce,
  quoted,
  RequestError,
  SERIES_MEASURES,
  SERIES_SCOPES,
  type SeriesFilter,
  type SeriesMeasure,
  type SeriesScope,
  unreachable,
} from '@moldau/base';
import type { DescribeSeriesRequest, SeriesName } from '@moldau/proto';
import type { Access } from '../broker-view.ts';
import { mayDescribeReport } from '../reports/report-access.ts';
import type { SeriesReader } from './select-series.ts';
import { isScope } from './series-store.ts';

/** Maximum number of values that one request for series reads: 2 MB, or the whole hour of about 460 topics. */
const VALUES_MAX = 500_000;
/** Maximum number of names in one request for series. */
const NAMES_MAX = 10_000;

/** Checks a request for series, and returns its filter. @throws RequestError */
export function filterOf({ scope, names, measures, sinceMs, steps, total }: DescribeSeriesRequest): SeriesFilter {
  if (!isScope(scope))
    throw new RequestError('INVALID_REQUEST', `there is no scope ${quoted(scope)}: use ${SERIES_SCOPES.join(', ')}`);
  checkCount(names.length, NAMES_MAX, 'names');
  const known: readonly SeriesMeasure[] = SERIES_MEASURES[scope];
  const unknown = measures.find((measure) => !known.some((each) => each === measure));
  if (unknown !== undefined)
    throw new RequestError(
      'INVALID_REQUEST',
      `the scope ${scope} has no measure ${quoted(unknown)}: use ${known.join(', ')}`,
    );
  return {
    scope,
    names,
    measures: known.filter((each) => measures.length === 0 || measures.includes(each)),
    sinceMs,
    steps: steps || undefined,
    total,
  };
}

/** Returns what a caller may read: the history of everything that it may describe now. @throws RequestError */
export function readerOf(access: Access, scope: SeriesScope): SeriesReader {
  return { sees: visibility(access, scope), valuesMax: VALUES_MAX };
}

function visibility(access: Access, scope: SeriesScope): (name: SeriesName) => boolean {
  switch (scope) {
    case 'cluster':
    case 'broker':
    case 'disk':
      enforce(access.clusterRejection('describeCluster'));
      return () => true;
    case 'topic':
      return ({ name }) => access.allows('describeTopic', name);
    case 'producer':
      return ({ topic }) => access.allows('describeTopic', topic);
    case 'group':
    case 'queue':
      return ({ name, topic }) =>
        access.allows('describeGroupOffsets', name) && access.allows('describeTopicOffsets', topic);
    case 'connector':
    case 'application':
    case 'mirror':
      return ({ name }) => mayDescribeReport(access, scope, name);
    default:
      return unreachable(scope);
  }
}
