import { describe, expect, test } from 'vitest';
import { type Builder, string, tumbling } from '../../src/index.ts';
import {
  driverOf,
  type Event,
  events,
  feed,
  finalRows,
  holds,
  LEFT,
  named,
  OUT,
  output,
  pair,
  play,
  RIGHT,
} from './scenario.ts';

const KINDS = ['join', 'leftJoin', 'outerJoin'] as const;
const RESULTS = { value: string() };
/** The foreign key of a row is its first letter, unless that is `0`. */
const foreignKeyOf = (value: string): string | null => (value.startsWith('0') ? null : value.slice(0, 1));

describe('joins', () => {
  test.each<[string, (builder: Builder) => { to(topic: typeof OUT): void }, string, string]>([
    [
      'streams',
      (it) => it.stream(LEFT).join(it.stream(RIGHT), pair, { within: 5, grace: 0 }),
      'k=a@10 k=b@10 >k=X@8 >k=Y@16 -=c@16',
      'k=aX@10 k=bX@10',
    ],
    [
      'streams, left',
      (it) => it.stream(LEFT).leftJoin(it.stream(RIGHT), pair, { within: 5, grace: 1 }),
      'k=a@10 -=n@11 >j=X@16 >i=Y@17 k=late@1',
      '-=n_@11 k=a_@10',
    ],
    [
      'streams, outer',
      (it) => it.stream(LEFT).outerJoin(it.stream(RIGHT), pair, { within: 5, grace: 0 }),
      'k=a@1 >j=X@1 i=b@2 >i=Y@3 z=z@99',
      'i=bY@3 j=_X@1 k=a_@1',
    ],
    [
      'stream and table',
      (it) => it.stream(LEFT).joinTable(it.table(RIGHT), pair),
      'k=a@1 >k=X@2 k=b@3 >k=-@4 k=c@5',
      'k=bX@3',
    ],
    [
      'stream and table, left',
      (it) => it.stream(LEFT).selectKey(foreignKeyOf).leftJoinTable(it.table(RIGHT), pair),
      '>a=X k=a@1 k=b@2 k=0@3',
      'a=aX@1 b=b_@2 -=0_@3',
    ],
    [
      'global table',
      (it) => it.stream(LEFT).joinGlobal(it.globalTable(RIGHT), foreignKeyOf, pair),
      '>a=X k=a@1 k=b@2 k=0@3 >a=- k=a@4',
      'k=aX@1',
    ],
    [
      'global table, left',
      (it) => it.stream(LEFT).leftJoinGlobal(it.globalTable(RIGHT), foreignKeyOf, pair),
      '>a=X -=a@1 k=0@3',
      '-=aX@1 k=0_@3',
    ],
    ['tables', (it) => it.table(LEFT).join(it.table(RIGHT), pair), 'k=a@5 >k=X@2 >k=-@7 k=-@8', 'k=aX@5 k=-@7'],
    [
      'tables, left',
      (it) => it.table(LEFT).leftJoin(it.table(RIGHT), pair),
      'k=-@0 >j=Y@1 k=a@5 >k=X@2 >k=-@7 k=-@8',
      'k=a_@5 k=aX@5 k=a_@7 k=-@8',
    ],
    [
      'tables, outer',
      (it) => it.table(LEFT).outerJoin(it.table(RIGHT), pair),
      '>k=X@2 k=a@1 >k=-@7 k=-@8',
      'k=_X@2 k=aX@2 k=a_@7 k=-@8',
    ],
    [
      'foreign key',
      (it) => it.table(LEFT).joinForeign(it.table(RIGHT), foreignKeyOf, pair, RESULTS),
      'k=a@1 j=a@2 >a=X@3 k=b@4 >a=Y@5 j=0@6',
      'j=aX@3 k=aX@3 k=-@4 j=aY@5 j=-@6',
    ],
    [
      'foreign key, left',
      (it) => it.table(LEFT).leftJoinForeign(it.table(RIGHT), foreignKeyOf, pair, RESULTS),
      'k=a@1 >a=X@3 k=0@4 >a=Y@5 k=-@6',
      'k=a_@1 k=aX@3 k=0_@4 k=-@6',
    ],
  ])('%s: each update with its timestamp', (_name, define, input, expected) => {
    const driver = driverOf((builder) => define(builder).to(OUT));
    play(driver, input);
    expect(output(driver)).toBe(expected);
  });

  test.each(KINDS)('%s of streams equals a model', async (kind) => {
    await holds(events, (all) => {
      const options = { within: { before: 2, after: 7 }, grace: 30 };
      const driver = driverOf((builder) => builder.stream(LEFT)[kind](builder.stream(RIGHT), pair, options).to(OUT));
      feed(driver, all, { hasRight: true });
      play(driver, 'end=x@9999');
      const matches = (left: Event, right: Event): boolean =>
        !left.isRight &&
        right.isRight &&
        left.key === right.key &&
        right.timestamp >= left.timestamp - 2 &&
        right.timestamp <= left.timestamp + 7;
      const expected = all.flatMap((event) => {
        const partners = all.filter((other) => matches(event, other) || matches(other, event));
        if (event.isRight) return partners.length === 0 && kind === 'outerJoin' ? [pair(null, event.value)] : [];
        if (partners.length === 0 && kind !== 'join') return [pair(event.value, null)];
        return partners.map((partner) => pair(event.value, partner.value));
      });
      expect(
        driver
          .read(OUT)
          .map(({ value }) => value)
          .sort(),
      ).toEqual(expected.sort());
    });
  });

  test.each([...KINDS, 'joinForeign', 'leftJoinForeign'] as const)(
    '%s of tables equals a model, and so does a count of it',
    async (kind) => {
      await holds(events, (all) => {
        const isForeign = kind === 'joinForeign' || kind === 'leftJoinForeign';
        const driver = driverOf(
          (builder) => {
            const [left, right] = [builder.table(LEFT), builder.table(RIGHT)];
            const joined = isForeign ? left[kind](right, foreignKeyOf, pair, RESULTS) : left[kind](right, pair);
            joined.to(OUT);
            joined.groupBy(() => 'all', string()).count({ store: 'size' });
          },
          { partitions: 3 },
        );
        const rows = { left: new Map<string, string>(), right: new Map<string, string>() };
        for (const { isRight, key, value: unique, timestamp, restartsAfter } of all) {
          const value = timestamp % 5 === 0 ? null : `${'ac0x'[timestamp % 4]}${unique}`;
          driver.pipe(isRight ? RIGHT : LEFT, { key, value, timestamp });
          if (value === null) rows[isRight ? 'right' : 'left'].delete(key);
          else rows[isRight ? 'right' : 'left'].set(key, value);
          if (restartsAfter) driver.restart();
        }
        const expected = ['a', 'ab', 'c'].flatMap((key) => {
          const left = rows.left.get(key) ?? null;
          const right = rows.right.get(isForeign ? (foreignKeyOf(left ?? '0') ?? '') : key) ?? null;
          const isThere = kind === 'outerJoin' ? (left ?? right) : left && (right ?? kind.startsWith('left'));
          return isThere ? [[key, pair(left, right)]] : [];
        });
        expect(finalRows(driver)).toEqual(Object.fromEntries(expected));
        expect(driver.store('size')[0]?.value ?? 0n).toBe(BigInt(expected.length));
      });
    },
  );

  test('a response for a foreign key that the row has left is ignored', () => {
    const driver = driverOf((builder) => {
      // Both updates of the row are processed before the first response comes.
      const left = builder
        .stream(LEFT)
        .flatMapValues((value) => value.split(','))
        .withCodecs({ value: string() })
        .toTable();
      left.joinForeign(builder.table(RIGHT), foreignKeyOf, pair, RESULTS).to(OUT);
    });
    play(driver, '>a=X >b=Y k=a,b k=a,c');
    expect(output(driver)).toBe('k=bY@0 k=-@0');
  });

  test('windowed tables are joined window by window', () => {
    const driver = driverOf((builder) => {
      const [left, right] = [LEFT, RIGHT].map((from) =>
        builder
          .stream(from)
          .groupByKey()
          .windowedBy(tumbling(10, { grace: 0 }))
          .reduce(pair),
      );
      if (left && right)
        left.join(right, pair).withCodecs({ value: string() }).suppress().toStream().map(named).to(OUT);
    });
    play(driver, 'k=a@1 >k=X@2 k=b@3 k=c@11 >k=Y@12');
    expect(output(driver)).toBe('k[0,10]=abX@3');
  });
});
