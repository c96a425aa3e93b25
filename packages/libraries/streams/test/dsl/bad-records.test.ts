import { describe, expect, test } from 'vitest';
import {
  type BadRecord,
  type Builder,
  bytes,
  int32,
  json,
  keyValueStore,
  type Stream,
  sessions,
  sliding,
  string,
  topic,
  tumbling,
} from '../../src/index.ts';
import { driverOf, events, feed, holds, LEFT, named, OUT, output, pair, play, RIGHT } from './scenario.ts';

function rejecting(bad: string): (value: string | null) => string | null {
  return (value) => {
    if (value === bad) throw new Error(`no ${bad}`);
    return value;
  };
}

/** A quiet topic would take the time of the other one, which a skipped record advances as a filtered one does. */
const NEVER_QUIET = { quietAfterMs: Number.POSITIVE_INFINITY };

function skipping(define: (builder: Builder) => unknown) {
  const reported: BadRecord[] = [];
  return { reported, driver: driverOf(define, { ...NEVER_QUIET, onBadRecord: (bad) => reported.push(bad) }) };
}

/** Feeds one stream to each kind of state. */
function everything(builder: Builder, input: Stream<string | null, string>): void {
  const grouped = input.groupByKey();
  const lists = {
    value: json<string[]>(),
    initial: (): string[] => [],
    add: (list: string[], value: string) => (list.push(value) ? list : null),
    merge: (list: string[], other: string[]) => [...list, ...other],
  };
  grouped.count().mapValues(String).to(OUT);
  grouped.aggregate(lists).toStream({ updates: 'latest' }).mapValues(String).to(OUT);
  for (const windows of [tumbling(10, { grace: 0 }), sliding(6, { grace: 0 }), sessions(4, { grace: 0 })]) {
    const table = grouped.windowedBy(windows).aggregate({ ...lists, store: windows.kind });
    table.suppress().mapValues(String).toStream().map(named).to(OUT);
  }
  input.outerJoin(builder.stream(RIGHT), pair, { within: 5, grace: 0 }).to(OUT);
  const last = keyValueStore('last', string(), string());
  input
    .process(
      (context) => (value, key) => {
        context.forward(key, pair(context.store(last).get('all'), value));
        context.store(last).put('all', value);
      },
      { stores: [last] },
    )
    .to(OUT);
}

describe('bad records', () => {
  test('a skipped record leaves no trace in any state', async () => {
    await holds(events, (all) => {
      const bad = all.filter(({ isRight, timestamp }) => !isRight && timestamp % 3 === 0);
      const { driver, reported } = skipping((builder) => {
        const input = builder.stream(LEFT);
        everything(builder, input);
        input.foreach((value) => {
          if (bad.some((event) => event.value === value)) throw new Error('after all other steps');
        });
      });
      const clean = driverOf((builder) => everything(builder, builder.stream(LEFT)), NEVER_QUIET);
      feed(driver, all, { hasRight: true });
      feed(
        clean,
        all.filter((event) => !bad.includes(event)),
        { hasRight: true },
      );
      expect(reported).toHaveLength(bad.length);
      expect(output(driver)).toBe(output(clean));
    });
  });

  test.each<[BadRecord['stage'], string, (builder: Builder) => unknown]>([
    [
      'deserialization',
      'left',
      (it) =>
        it
          .stream(topic('left', string(), int32()))
          .mapValues(String)
          .to(OUT),
    ],
    [
      'processing',
      'left/timestamp',
      (it) => it.stream(LEFT, { timestamp: (value) => Number(rejecting('x')(value)) }).to(OUT),
    ],
    ['processing', 'left/mapValues', (it) => it.stream(LEFT).mapValues(rejecting('x')).to(OUT)],
    [
      'processing',
      'left/peek',
      (it) =>
        it
          .stream(LEFT)
          .peek((value): unknown => Promise.resolve(value))
          .to(OUT),
    ],
    [
      'serialization',
      'out',
      (it) =>
        it
          .stream(LEFT)
          .mapValues(Number)
          .to(topic('out', string(), int32())),
    ],
    [
      'serialization',
      'sums',
      (it) =>
        it
          .stream(LEFT)
          .groupByKey()
          .aggregate({ store: 'sums', value: int32(), initial: () => 0, add: () => 0.5 })
          .mapValues(String)
          .to(OUT),
    ],
  ])('%s in %s is reported with its input', (stage, step, define) => {
    const { driver, reported } = skipping(define);
    play(driver, 'k=x');
    expect(reported).toMatchObject([{ stage, step, error: expect.any(Error), input: { topic: 'left', offset: 0n } }]);
    expect(output(driver)).toBe('');
  });

  test('an aggregate of bytes that a failed record has changed in place comes back', () => {
    const { driver } = skipping((builder) =>
      builder
        .stream(LEFT)
        .groupByKey()
        .aggregate({
          store: 'marks',
          value: bytes(),
          initial: () => new Uint8Array(3),
          add(marks, value) {
            marks[Number(value)] = 1;
            rejecting('1')(value);
            return marks;
          },
        }),
    );
    driver.pipe(
      LEFT,
      ['0', '1', '2'].map((value) => ({ key: 'k', value })),
    );
    expect(driver.store('marks')[0]?.value).toEqual(Uint8Array.of(1, 0, 1));
  });

  const closing = (builder: Builder) =>
    builder
      .stream(LEFT)
      .groupByKey()
      .windowedBy(tumbling(10, { grace: 0 }))
      .reduce(pair)
      .suppress()
      .mapValues(rejecting('x'))
      .toStream()
      .map(named)
      .to(OUT);

  test('a closed window that fails is skipped alone, and not the record that has closed it', () => {
    const { driver, reported } = skipping(closing);
    play(driver, 'a=x@1 b=y@2 c=z@10 c=w@20');
    expect(output(driver)).toBe('b[0,10]=y@2 c[10,20]=z@10');
    expect(reported).toMatchObject([{ input: undefined }]);
  });

  test('without a handler the error itself ends the task', () => {
    expect(() => play(driverOf(closing), 'a=x@1 c=z@10')).toThrow(new Error('no x'));
  });

  test('state that its codec cannot read ends the task, and blames no record', () => {
    const writeOnly = { ...string(), decode: (): string => JSON.parse('') };
    const { driver, reported } = skipping((builder) =>
      builder.stream(LEFT).withCodecs({ value: writeOnly }).toTable({ store: 'rows' }),
    );
    play(driver, 'k=a');
    driver.restart();
    expect(() => play(driver, 'k=b')).toThrow('the codec of store rows cannot read it');
    expect(reported).toEqual([]);
  });
});
