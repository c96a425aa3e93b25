/** Topologies with repartitions, and their results as plain maps compute them. */
import {
  type Builder,
  type Stream,
  sessions,
  sliding,
  string,
  type Table,
  tumbling,
  type Windowed,
  type Windows,
} from '../../src/index.ts';
import { LEFT, named, OUT, pair, RIGHT } from '../dsl/scenario.ts';

/** Returns a whole number below `end`. */
export type Draw = (end: number) => number;

/** Returns the generator of Park and Miller. */
export function drawing(seed: number): Draw {
  let state = (seed * 1_000_003) % 2_147_483_647;
  return (end) => {
    state = (state * 48_271) % 2_147_483_647;
    return Math.floor((state / 2_147_483_647) * end);
  };
}

/** Its value is its group and its number, such as `a17`. */
export interface Input {
  readonly topic: string;
  readonly partition: number;
  readonly value: string;
  readonly timestamp: number;
}

export interface Case {
  readonly isJoin?: true;
  /** Whether its input has records that are out of order in their partition. */
  readonly hasDisorder?: true;
  define(builder: Builder): void;
  /** Returns the lines `key=value` of the output. */
  expected(inputs: readonly Input[]): string[];
}

/** The value of a record whose time closes all windows. No topology passes it on. */
export const END = 'end';
/** Near enough for a single record to move the time. */
export const END_MS = 50_000;

const groupOf = (value: string): string => value.slice(0, 1);
const read = (builder: Builder, from = LEFT) =>
  builder.stream(from, { partitioner: 'custom' }).filter((value) => value !== END);
const count = <K>(stream: Stream<K, string>, windows: Windows) =>
  stream.groupBy(groupOf, string()).windowedBy(windows).count({ store: 'counts' }).suppress();
const write = (table: Table<Windowed<string>, bigint>): void => table.mapValues(String).toStream().map(named).to(OUT);

function tumbled(inputs: readonly Input[], sizeMs: number, keyOf = groupOf): string[] {
  const windows = inputs.map(({ value, timestamp }) => {
    const startMs = timestamp - (timestamp % sizeMs);
    return `${keyOf(value)}[${startMs},${startMs + sizeMs}]`;
  });
  return [...new Set(windows)].map((window) => `${window}=${windows.filter((each) => each === window).length}`);
}

/** Returns the records whose window of 10 ms, with a grace of 2 ms, is open by the records before them in their partition. */
export function timely(inputs: readonly Input[]): Input[] {
  return inputs.filter(({ partition, timestamp }, index) => {
    const closesMs = timestamp - (timestamp % 10) + 12;
    return inputs.slice(0, index).every((before) => before.partition !== partition || before.timestamp < closesMs);
  });
}

/** Sums the final counts of all groups in longer windows. */
function rollUp(counts: Table<Windowed<string>, bigint>): void {
  write(
    counts
      .toStream()
      .groupBy(() => 'all', string())
      .windowedBy(tumbling(20, { grace: 0 }))
      .reduce((sum, each) => (sum ?? 0n) + (each ?? 0n), { store: 'sums' })
      .suppress()
      .mapValues((sum) => sum ?? 0n),
  );
}

export const CASES: Readonly<Record<string, Case>> = {
  tumbling: {
    define: (it) => write(count(read(it), tumbling(10, { grace: 0 }))),
    expected: (inputs) => tumbled(inputs, 10),
  },
  'late records': {
    hasDisorder: true,
    define: (it) => write(count(read(it).repartition({ name: 'first' }), tumbling(10, { grace: 2 }))),
    expected: (inputs) => tumbled(timely(inputs), 10),
  },
  'a filter that empties a feeder': {
    define: (it) => {
      const others = read(it).process<string | null, string>((context) => (value, key) => {
        if (context.partition !== 0) context.forward(key, value);
      });
      write(count(others, tumbling(10, { grace: 0 })));
    },
    expected: (inputs) =>
      tumbled(
        inputs.filter(({ partition }) => partition !== 0),
        10,
      ),
  },
  'suppressed windows in a chain': {
    define: (it) => rollUp(count(read(it), tumbling(10, { grace: 0 }))),
    expected: (inputs) => tumbled(inputs, 20, () => 'all'),
  },
  'suppressed windows before a repartition': {
    define: (it) =>
      rollUp(
        read(it)
          .groupByKey()
          .windowedBy(tumbling(10, { grace: 0 }))
          .count()
          .suppress(),
      ),
    expected: (inputs) => tumbled(inputs, 20, () => 'all'),
  },
  'updates that wait for a commit': {
    define: (it) => {
      const rows = read(it).selectKey(String).withCodecs({ key: string() }).toTable().toStream({ updates: 'latest' });
      write(
        count(
          rows.filter((value) => value !== null),
          tumbling(10, { grace: 0 }),
        ),
      );
    },
    expected: (inputs) => tumbled(inputs, 10),
  },
  merge: {
    isJoin: true,
    define: (it) => write(count(read(it).merge(read(it, RIGHT)), tumbling(10, { grace: 0 }))),
    expected: (inputs) => tumbled(inputs, 10),
  },
  sessions: {
    define: (it) => write(count(read(it), sessions(4, { grace: 0 }))),
    expected(inputs) {
      const runs: { group: string; times: number[] }[] = [];
      for (const { value, timestamp } of inputs.toSorted((a, b) => a.timestamp - b.timestamp)) {
        const run = runs.find(({ group, times }) => group === groupOf(value) && timestamp - Math.max(...times) <= 4);
        if (run) run.times.push(timestamp);
        else runs.push({ group: groupOf(value), times: [timestamp] });
      }
      return runs.map(({ group, times }) => `${group}[${times[0]},${times.at(-1)}]=${times.length}`);
    },
  },
  sliding: {
    define: (it) => write(count(read(it), sliding(8, { grace: 0 }))),
    expected(inputs) {
      const lines = inputs.flatMap(({ value, timestamp }) =>
        [Math.max(0, timestamp - 8), timestamp + 1].flatMap((start) => {
          const inside = inputs.filter(
            (it) => groupOf(it.value) === groupOf(value) && it.timestamp >= start && it.timestamp <= start + 8,
          );
          return inside.length > 0 ? `${groupOf(value)}[${start},${start + 8}]=${inside.length}` : [];
        }),
      );
      return [...new Set(lines)];
    },
  },
  'outer join': {
    isJoin: true,
    define: (it) => {
      const byGroup = (from: typeof LEFT) => read(it, from).selectKey(groupOf).withCodecs({ key: string() });
      byGroup(LEFT)
        .outerJoin(byGroup(RIGHT), pair, { within: { before: 0, after: 3 }, grace: 0 })
        .to(OUT);
    },
    expected(inputs) {
      const matches = (left: Input, right: Input): boolean =>
        left.topic === LEFT.name &&
        right.topic === RIGHT.name &&
        groupOf(left.value) === groupOf(right.value) &&
        right.timestamp >= left.timestamp &&
        right.timestamp <= left.timestamp + 3;
      return inputs.flatMap((input) => {
        const partners = inputs.filter((other) => matches(input, other) || matches(other, input));
        const line = (text: string): string => `${groupOf(input.value)}=${text}`;
        if (input.topic === RIGHT.name) return partners.length === 0 ? line(pair(null, input.value)) : [];
        if (partners.length === 0) return line(pair(input.value, null));
        return partners.map((partner) => line(pair(input.value, partner.value)));
      });
    },
  },
};

/** Returns records in the order of time, unless the case has disorder. Some partitions get few, or none. */
export function inputsOf({ isJoin, hasDisorder }: Case, draw: Draw, partitionCount: number): Input[] {
  let nowMs = 0;
  return Array.from({ length: 60 }, (_, index) => {
    nowMs += draw(4);
    return {
      topic: isJoin && draw(2) === 0 ? RIGHT.name : LEFT.name,
      partition: draw(1 + draw(partitionCount)),
      value: `${'abc'[draw(3)]}${index}`,
      timestamp: hasDisorder && draw(4) === 0 ? Math.max(0, nowMs - draw(25)) : nowMs,
    };
  });
}
