import {
  getOrCreate,
  joinCells,
  RequestError,
  SERIES_MEASURES,
  type SeriesCells,
  type SeriesFilter,
  type SeriesMeasure,
  type SeriesScope,
} from '@moldau/base';
import { type ClusterImage, topicById } from '@moldau/metadata';
import type { SeriesName } from '@moldau/proto';
import { cellIndex, hasTopic, NO_ROW, rowKey, type SeriesStore } from './series-store.ts';

/** The series that a caller may see, and how many values it may get. */
export interface SeriesReader {
  readonly sees: (name: SeriesName) => boolean;
  readonly valuesMax: number;
}

interface NamedRing extends SeriesName {
  readonly ring: Float32Array;
}

/** Returns the selected series, sorted by name and topic. @throws RequestError if they have too many values */
export function selectSeries(
  store: SeriesStore,
  image: ClusterImage,
  filter: SeriesFilter,
  reader: SeriesReader,
): SeriesCells {
  const { scope } = filter;
  const all: readonly SeriesMeasure[] = SERIES_MEASURES[scope];
  const measures = all.filter((measure) => filter.measures?.includes(measure) ?? true);
  const steps = stepCount(store, filter);
  const wanted = filter.names?.length ? new Set(filter.names) : undefined;
  const rows = [...namedRings(store, image, scope)].filter(
    (row) => (wanted?.has(row.name) ?? true) && reader.sees(row),
  );
  const count = rows.length * measures.length * steps;
  if (count > reader.valuesMax) {
    const advice = 'ask for fewer names, measures or steps';
    throw new RequestError(
      'INVALID_REQUEST',
      `the series have ${count} values, more than ${reader.valuesMax}: ${advice}`,
    );
  }
  const indexes = measures.flatMap((measure) =>
    Array.from({ length: steps }, (_, step) => cellIndex(all.indexOf(measure), store.newest - steps + 1 + step)),
  );
  const joined = new Map<string, SeriesName & { readonly rings: Float32Array[] }>();
  for (const { name, topic: part, ring } of rows) {
    const topic = filter.total === true ? '' : part;
    getOrCreate(joined, `${name}\0${topic}`, () => ({ name, topic, rings: [] })).rings.push(ring);
  }
  const found = [...joined]
    .filter(([, { rings }]) => rings.some((ring) => indexes.some((index) => Number.isFinite(ring[index]))))
    .sort(([left], [right]) => (left < right ? -1 : 1))
    .map(([, each]) => each);
  const cells = new Float32Array(found.length * indexes.length);
  let at = 0;
  for (const { rings } of found) {
    for (const measure of measures) {
      for (let step = 0; step < steps; step++, at++)
        cells[at] = totalCell(measure, rings, indexes[at % indexes.length] ?? 0);
    }
  }
  const newest = store.steps.get(store.newest);
  return {
    stepMs: store.stepMs,
    steps,
    endMs: store.end.wallMs,
    measures,
    names: found.map(({ name, topic }) => ({ name, topic })),
    cells,
    missing: newest?.missing ?? [],
    hasDropped: newest?.dropped.includes(scope) ?? false,
  };
}

function stepCount({ steps, newest, end, stepMs }: SeriesStore, filter: SeriesFilter): number {
  const kept = newest + 1 - Math.min(...steps.keys());
  const since = Math.floor((end.wallMs - (filter.sinceMs ?? 0)) / stepMs) + 1;
  return Math.max(0, Math.min(kept, since, filter.steps ?? kept));
}

function* namedRings(store: SeriesStore, image: ClusterImage, scope: SeriesScope): Iterable<NamedRing> {
  if (scope === 'topic') {
    const idle = store.emptyRing(scope);
    for (const { name, topicId } of image.topics.values())
      yield { name, topic: '', ring: store.rows.get(rowKey({ scope, name: '', part: topicId }))?.ring ?? idle };
    return;
  }
  for (const row of store.rows.values()) {
    if (row.scope !== scope) continue;
    const topic = hasTopic(scope) ? topicById(image, row.part)?.name : row.part;
    if (topic !== undefined) yield { name: row.name, topic, ring: row.ring };
  }
}

function totalCell(measure: SeriesMeasure, rings: readonly Float32Array[], index: number): number {
  let total: number | undefined;
  for (const ring of rings) {
    const cell = ring[index] ?? NO_ROW;
    if (cell !== NO_ROW) total = joinCells(measure, total ?? 0, cell);
  }
  return total ?? Number.NaN;
}
