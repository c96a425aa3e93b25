import { describe, expect, test } from 'vitest';
import { streams, string, tumbling } from '../../src/index.ts';
import { decodeMetadata, encodeMetadata } from '../../src/runtime/offset-metadata.ts';
import { tagOf } from '../../src/task/time-report.ts';
import { Marks } from '../../src/time/marks.ts';
import { TimeBoard } from '../../src/time/time-board.ts';
import { LEFT, pair, RIGHT } from '../dsl/scenario.ts';

const THROUGH = 'counts-repartition';
const at = (timeMs: number): string => `streamTimeMs=${timeMs} timeMs=${timeMs} to.${tagOf(THROUGH)}=${timeMs}`;
type Row = readonly [committed: number | undefined, end: number, metadata: string];

/** Returns a board for the feeders of one partition with 10 records. */
function boardOf() {
  const builder = streams();
  builder.stream(LEFT).groupBy(String, string()).windowedBy(tumbling(10)).count({ store: 'counts' });
  const board = new TimeBoard(builder.build().time, { quietAfterMs: 100, backlogAfterMs: 10 });
  const sightingOf = (source: string, partition: number, [committed, end, metadata]: Row) => {
    const report = decodeMetadata(metadata);
    return {
      source,
      partition,
      report,
      end: BigInt(end),
      committed: committed === undefined ? undefined : BigInt(committed),
    };
  };
  return {
    board,
    look(nowMs: number, ...feeders: Row[]): void {
      const reader = sightingOf(THROUGH, 0, [0, 10, 'streamTimeMs=70']);
      const sightings = feeders.map((row, partition) => sightingOf(LEFT.name, partition, row));
      board.observe([...sightings, reader], { nowMs, wallMs: nowMs, horizonMs: 1_000 });
    },
    carried: (position = 10n) => board.markAt(THROUGH, 0, position)?.timeMs,
    lent: (partition: number) => board.markAt(LEFT.name, partition, 99n)?.timeMs,
  };
}

describe('time board', () => {
  test('the least progress holds from the end on, and a feeder without a commit has none', () => {
    const { look, carried } = boardOf();
    look(0, [1, 1, at(50)], [undefined, 0, '']);
    look(500, [1, 1, at(50)], [undefined, 0, '']);
    expect(carried()).toBe(-1);
    look(501, [1, 1, at(50)], [1, 1, at(30)]);
    expect([carried(9n), carried()]).toEqual([undefined, 30]);
  });

  test('a commit without progress holds the time, until its task commits again', () => {
    const { look, carried } = boardOf();
    look(0, [1, 1, at(90)], [1, 1, 'streamTimeMs=20']);
    expect(carried()).toBe(-1);
    look(100, [1, 1, at(90)], [1, 1, at(20)]);
    expect(carried()).toBe(20);
  });

  test('a quiet partition gets the least time of the others, once they have had it for a while', () => {
    const { look, lent } = boardOf();
    look(0, [0, 0, at(-1)], [1, 1, at(10)], [1, 1, at(10)]);
    look(200, [0, 0, at(-1)], [2, 2, at(900)], [2, 2, at(40)]);
    expect(lent(0)).toBe(10);
    look(300, [0, 0, at(10)], [3, 3, at(900)], [3, 3, at(50)]);
    expect(lent(0)).toBe(50);
    look(400, [0, 0, at(50)], [3, 3, at(900)], [3, 3, at(50)]);
    expect([lent(0), lent(2)]).toEqual([900, 900]);
  });

  test('a partition with unread records is not quiet, and neither is any after an outage', () => {
    const { look, lent, board } = boardOf();
    look(0, [0, 1, at(-1)], [0, 0, at(-1)], [1, 1, at(10)]);
    board.interrupt(150);
    look(200, [0, 1, at(-1)], [0, 0, at(-1)], [1, 1, at(10)]);
    expect(lent(1)).toBeUndefined();
    look(300, [0, 1, at(-1)], [0, 0, at(-1)], [1, 1, at(10)]);
    expect([lent(0), lent(1)]).toEqual([undefined, -1]);
  });

  test('tasks wait only for others that have a backlog, however old the time of a live one is', () => {
    const { look, board } = boardOf();
    look(0, [5, 10, at(10)], [5, 10, at(900)]);
    expect([0, 1].map((partition) => board.slowestMs([LEFT.name], partition))).toEqual([900, 10]);
    look(10, [10, 12, at(11)], [5, 10, at(900)]);
    expect(board.slowestMs([LEFT.name], 1)).toBe(Number.POSITIVE_INFINITY);
  });

  test('a reader that lags keeps a bounded number of marks, spread over its lag', () => {
    const marks = new Marks();
    for (let offset = 0; offset <= 10_000; offset++) marks.add({ offset: BigInt(offset), timeMs: offset });
    const times = Array.from({ length: 10_001 }, (_, offset) => marks.at(BigInt(offset))?.timeMs ?? -1);
    expect(new Set(times).size).toBe(128);
    expect(times.every((timeMs, offset) => timeMs <= offset && timeMs > offset - 250)).toBe(true);
  });
});

test('time plan: a topology without a step that waits follows no time', () => {
  const builder = streams();
  const stream = builder.stream(LEFT);
  stream.groupBy(String, string()).count({ store: 'all' });
  stream.groupByKey().windowedBy(tumbling(10)).count();
  const table = builder.table(RIGHT);
  table.joinForeign(stream.toTable(), String, pair, { value: string() });
  expect(builder.build().time.followed).toEqual(new Set());
});

test('offset metadata: a sample of its stored text', () => {
  const text = 'streamTimeMs=1700 timeMs=-1 setBackMs=3 to.1x9f=1500 late=2 no-key=1 moldau.addresses=1';
  const metadata = {
    streamTimeMs: 1_700,
    timeMs: -1,
    setBackMs: 3,
    progress: new Map([['1x9f', 1_500]]),
    positions: new Map(),
    dropped: new Map([['late', 2] as const, ['no-key', 1] as const]),
  };
  expect(encodeMetadata(metadata)).toBe(text);
  expect(decodeMetadata(`${text} later=7 other=x`)).toEqual(metadata);
  expect(/^streamTimeMs=(\d{1,16})\b/.exec(text)?.[1]).toBe('1700');
  expect(decodeMetadata('a note with timeMs=5')).toMatchObject({ streamTimeMs: -1, timeMs: undefined });
  expect(tagOf(THROUGH)).toBe('i7d3la');
});

test('offset metadata: it has positions, and the history of the source of a table', () => {
  const text =
    'streamTimeMs=5 at.1x9f=7 cleanOffset=50 currentAtMs=1000 missedDeletionsAtMs=2000 accepted=1 moldau.addresses=1';
  expect(decodeMetadata(text)).toMatchObject({ cleanOffset: 50, currentAtMs: 1_000, missedDeletionsAtMs: 2_000 });
  expect(encodeMetadata(decodeMetadata(text))).toBe(text);
});

test('offset metadata: it has a jump that is in doubt', () => {
  const text = 'streamTimeMs=5 jumpMs=90000 witnesses=7 commonMs=80000 secondMs=85000 moldau.addresses=1';
  expect(decodeMetadata(text)).toMatchObject({
    jumpMs: 90_000,
    secondMs: 85_000,
    witnesses: { count: 7, commonMs: 80_000 },
  });
  expect(encodeMetadata(decodeMetadata(text))).toBe(text);
});
