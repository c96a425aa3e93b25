import {
  type Builder,
  type Codec,
  float64,
  hopping,
  int64,
  sessions,
  sessionWindowed,
  sliding,
  string,
  type Table,
  type Topic,
  topic,
  tumbling,
  type Windowed,
  windowed,
} from '@moldau/streams';

export type Side = 'left' | 'right';

/** A topology that StreamsCases.java has under the same name. */
export interface Case {
  /**
   * What is determined by the input on a cluster. `updates`: the records of each output partition, in order. After a
   * repartition topic the order depends on timing, so only the last record of each key is: `rows`, or without its
   * timestamp `values`. `pairs`: all records, but those without a partner in any order, because Kafka Streams may send
   * them some records after their window has closed.
   */
  readonly determined: 'updates' | 'rows' | 'values' | 'pairs';
  /** Whether it reads the right side too. */
  readonly isJoin?: true;
  /** Whether its input stays within the grace. Kafka Streams counts a later record in some of its results, and not in others. */
  readonly isTimely?: boolean;
  /** Whether its input is in the order of time. Otherwise Kafka Streams joins the newest row, and not that of the time. */
  readonly isInOrder?: true;
  add(steps: Steps): void;
}

export const GRACE_MS = 30;
const NEAR = { within: 50, grace: GRACE_MS };
const TOTAL = {
  initial: () => '0 0',
  add: (total: string, value: string | null) => plus(total, value),
  value: string(),
};
const pair = (left: string | null, right: string | null): string => `${left}+${right}`;
const updates = (add: Case['add']): Case => ({ determined: 'updates', add });
const join = (add: Case['add']): Case => ({ determined: 'updates', isJoin: true, add });
const tableJoin = (add: Case['add']): Case => ({ ...join(add), isInOrder: true });
const outerJoin = (add: Case['add']): Case => ({ determined: 'pairs', isJoin: true, isTimely: true, add });

export const CASES: Readonly<Record<string, Case>> = {
  'word-count': {
    determined: 'rows',
    add: (it) =>
      it
        .stream('left')
        .flatMapValues((value) => value?.split(' ') ?? [])
        .groupBy((word) => word, string())
        .count()
        .to(it.output(string(), int64())),
  },
  reduce: updates((it) =>
    it
      .stream('left')
      .groupByKey()
      .reduce((all, value) => `${all?.[0]}${value}`)
      .to(it.texts),
  ),
  ...averages('tumbling', windowed(string()), (it) =>
    it
      .grouped()
      .windowedBy(tumbling(100, { grace: GRACE_MS }))
      .aggregate(TOTAL),
  ),
  ...averages('hopping', windowed(string()), (it) =>
    it
      .grouped()
      .windowedBy(hopping(100, { advance: 40, grace: GRACE_MS }))
      .aggregate(TOTAL),
  ),
  ...averages('sliding', windowed(string()), (it) =>
    it
      .grouped()
      .windowedBy(sliding(100, { grace: GRACE_MS }))
      .aggregate(TOTAL),
  ),
  ...averages('session', sessionWindowed(string()), (it) =>
    it
      .grouped()
      .windowedBy(sessions(40, { grace: GRACE_MS }))
      .aggregate({ ...TOTAL, merge: merged }),
  ),
  'table-filter': updates((it) =>
    it
      .table('left')
      .filter((value) => amount(value) > 30)
      .mapValues(letter)
      .to(it.texts),
  ),
  'table-aggregate': {
    determined: 'rows',
    add: (it) =>
      it
        .table('left')
        .groupBy(letter, string())
        .aggregate({
          initial: () => '0',
          add: (sum, value) => String(Number(sum) + amount(value)),
          subtract: (sum, value) => String(Number(sum) - amount(value)),
          value: string(),
        })
        .to(it.texts),
  },
  'stream-stream-inner': {
    ...join((it) => it.stream('left').join(it.stream('right'), pair, NEAR).to(it.texts)),
    isTimely: true,
  },
  'stream-stream-left': outerJoin((it) => it.stream('left').leftJoin(it.stream('right'), pair, NEAR).to(it.texts)),
  'stream-stream-outer': outerJoin((it) => it.stream('left').outerJoin(it.stream('right'), pair, NEAR).to(it.texts)),
  'stream-stream-uneven': outerJoin((it) =>
    it
      .stream('left')
      .outerJoin(it.stream('right'), pair, { within: { before: 20, after: 60 }, grace: GRACE_MS })
      .to(it.texts),
  ),
  'stream-table-inner': tableJoin((it) => it.stream('left').joinTable(it.table('right'), pair).to(it.texts)),
  'stream-table-left': tableJoin((it) => it.stream('left').leftJoinTable(it.table('right'), pair).to(it.texts)),
  'global-inner': join((it) => it.stream('left').joinGlobal(it.global(), reference, pair).to(it.texts)),
  'global-left': join((it) => it.stream('left').leftJoinGlobal(it.global(), reference, pair).to(it.texts)),
  'table-table-inner': join((it) => it.table('left').join(it.table('right'), pair).to(it.texts)),
  'table-table-left': join((it) => it.table('left').leftJoin(it.table('right'), pair).to(it.texts)),
  'table-table-outer': join((it) => it.table('left').outerJoin(it.table('right'), pair).to(it.texts)),
  'foreign-key-inner': {
    determined: 'values',
    isJoin: true,
    add: (it) => it.table('left').joinForeign(it.table('right'), reference, pair, { value: string() }).to(it.texts),
  },
  'foreign-key-left': {
    determined: 'values',
    isJoin: true,
    add: (it) => it.table('left').leftJoinForeign(it.table('right'), reference, pair, { value: string() }).to(it.texts),
  },
};

/** The sources and the sink of a case, which reads NAME-left and NAME-right, and writes NAME-moldau. */
export class Steps {
  readonly texts: Topic<string, string>;
  readonly #builder: Builder;
  readonly #name: string;

  constructor(builder: Builder, name: string) {
    this.#builder = builder;
    this.#name = name;
    this.texts = this.output(string(), string());
  }

  input(side: Side): Topic<string, string> {
    return topic(`${this.#name}-${side}`, string(), string());
  }

  output<K, V>(key: Codec<K>, value: Codec<V>): Topic<K, V> {
    return topic(`${this.#name}-moldau`, key, value);
  }

  /** A stream of Kafka Streams has its tombstones. */
  stream(side: Side) {
    return this.#builder.stream(this.input(side), { tombstones: true });
  }

  grouped() {
    return this.stream('left').groupByKey();
  }

  table(side: Side) {
    return this.#builder.table(this.input(side));
  }

  global() {
    return this.#builder.globalTable(this.input('right'));
  }
}

/** Returns a case with all updates of the averages, and one with the last update of each window. */
function averages(
  name: string,
  keys: Codec<Windowed<string>>,
  totalsOf: (steps: Steps) => Table<Windowed<string>, string>,
): Record<string, Case> {
  const write = (it: Steps, totals: Table<Windowed<string>, string>): void =>
    totals.mapValues((total) => amount(total) / Number(letter(total))).to(it.output(keys, float64()));
  const isTimely = name !== 'tumbling';
  return {
    [name]: { ...updates((it) => write(it, totalsOf(it))), isTimely },
    [`${name}-suppressed`]: { ...updates((it) => write(it, totalsOf(it).suppress())), isTimely },
  };
}

function letter(value: string): string {
  return value.slice(0, value.indexOf(' '));
}

function amount(value: string): number {
  return Number(value.slice(value.indexOf(' ')));
}

function reference(value: string | null): string | null {
  return value === null || letter(value) === 'x' ? null : letter(value);
}

/** A total is the text `COUNT SUM`. */
function plus(total: string, value: string | null): string {
  return merged(total, `1 ${value === null ? 0 : amount(value)}`);
}

function merged(one: string, other: string): string {
  return `${Number(letter(one)) + Number(letter(other))} ${amount(one) + amount(other)}`;
}
