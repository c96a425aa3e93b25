import { type SeriesFilter, seriesSetOf } from '@moldau/base';
import { SampledRow } from '@moldau/proto';
import { expect, test } from 'vitest';
import { selectSeries } from '../../src/series/select-series.ts';
import { ROWS_MAX, SeriesStore, STEPS_KEPT } from '../../src/series/series-store.ts';
import { StepSum } from '../../src/series/step-sum.ts';
import { idOf, topicImage } from './topic-image.ts';

const image = topicImage(2);
const row = (scope: string, name: string, cells: number[], more: Partial<SampledRow> = {}) =>
  SampledRow.create({ scope, name, cells, part: idOf(0), ...more });
const many = <T>(length: number, make: (at: number) => T): T[] => Array.from({ length }, (_, at) => make(at));

function storeWithSteps() {
  const store = new SeriesStore(1, { wallMs: 0, monotonicMs: 0 });
  const read = (filter: SeriesFilter, hidden = 'none') =>
    seriesSetOf(selectSeries(store, image, filter, { sees: ({ topic }) => topic !== hidden, valuesMax: 1_000 }));
  const step = (...samples: SampledRow[][]): void => {
    const sum = new StepSum();
    for (const [id, rows] of samples.entries()) sum.add(id, { sequence: 2, rows, dropped: [], queueShards: 0 });
    sum.appendTo(store, { wallMs: store.end.wallMs + 1, monotonicMs: store.end.wallMs + 1 }, image);
  };
  return {
    store,
    step,
    read,
    values: (filter: SeriesFilter, hidden?: string) => read(filter, hidden).series.map(({ values }) => values),
  };
}

test('series store: endless client ids displace silent ones, whose past then is unknown', () => {
  const { store, step, read, values } = storeWithSteps();
  const steady = row('producer', 'steady', [1]);
  step([steady, row('producer', 'rare', [7])]);
  step([...many(ROWS_MAX.producer, (at) => row('producer', `random-${at}`, [1])), steady]);
  expect([store.rows.size, store.droppedRows]).toEqual([ROWS_MAX.producer, 2]);
  expect(read({ scope: 'producer', names: ['steady'] }).hasDropped).toBe(true);
  expect(read({ scope: 'topic' }).hasDropped).toBe(false);
  step([steady, row('producer', 'rare', [7])]);
  expect(values({ scope: 'producer', names: ['rare', 'steady'] })).toEqual([
    [undefined, undefined, 7],
    [1, 1, 1],
  ]);
  expect(() => read({ scope: 'producer' })).toThrow('more than 1000: ask for fewer');
});

test('series store: abandoned groups give way to one that reads, and not to each other', () => {
  const { step, values } = storeWithSteps();
  const abandoned = many(ROWS_MAX.group, (at) => row('group', `old-${at}`, [1], { isIdle: true }));
  step(abandoned);
  for (const lag of [5, 6])
    step([...abandoned, row('group', 'idle', [1], { isIdle: true }), row('group', 'new', [lag])]);
  expect(values({ scope: 'group', names: ['idle', 'new'], measures: ['lag'] })).toEqual([[undefined, 5, 6]]);
});

test('series store: a row ends with its last value', () => {
  const { store, step } = storeWithSteps();
  step([row('group', 'deleted', [1])]);
  many(STEPS_KEPT - 1, () => step([]));
  expect(store.rows.size).toBe(1);
  step([]);
  expect([store.rows.size, store.steps.size]).toEqual([0, STEPS_KEPT]);
});

test('series store: a total has the visible topics that the group read then, and is marked if one is unknown', () => {
  const { step, read, values } = storeWithSteps();
  const first = row('group', 'g', [1, 30]);
  // From the old coordinator and the new one.
  step([first], [first]);
  for (const cells of [[2, 20], []]) step([first, row('group', 'g', cells, { part: idOf(1) })]);
  const filter = { scope: 'group', total: true, measures: ['lag', 'lagSeconds'] } as const;
  expect(values(filter)).toEqual([
    [1, 3, undefined],
    [30, 30, undefined],
  ]);
  expect(read(filter).series[0]?.atLeast).toEqual(new Map([[2, 1]]));
  expect(values(filter, 't1')[0]).toEqual([1, 1, 1]);
});

test('series store: scopes and measures of a later version are ignored', () => {
  const { step, values } = storeWithSteps();
  step([row('later', '', [1]), row('producer', 'p', [1, 2])]);
  expect(values({ scope: 'producer' })).toEqual([[1]]);
});
