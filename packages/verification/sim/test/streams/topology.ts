/** Builds the plan of a case with the library. */
import { present } from '@moldau/base';
import {
  type Aggregations,
  type Builder,
  hopping,
  type Stream,
  sessions,
  sliding,
  streams,
  string,
  type Table,
  type Topic,
  topic,
  type Windowed,
} from '@moldau/streams';
import type { Case } from './cases.ts';
import {
  copiesOf,
  type Fold,
  keeps,
  keyOf,
  listed,
  marked,
  paired,
  type StatelessStep,
  type StreamPlan,
  type TablePlan,
  united,
  type WindowPlan,
  windowName,
  without,
} from './plan.ts';

type Texts = Stream<string | null, string>;
type Rows = Table<string, string>;

const TEXT = string();
const TEXTS = { key: TEXT, value: TEXT };

export const textTopic = (name: string): Topic<string, string> => topic(name, TEXT, TEXT);
export const OUTPUT: Topic<string, string> = textTopic('output');

export function builderOf(of: Case): Builder {
  const builder = streams();
  const steps = new Steps(builder, of);
  const { plan } = of;
  if ('records' in plan) steps.stream(plan.records).to(OUTPUT);
  else if (plan.rows.step === 'windows') steps.windows(plan.rows).toStream().selectKey(nameOf).to(OUTPUT);
  else steps.table(plan.rows).toStream().to(OUTPUT);
  return builder;
}

class Steps {
  readonly #builder: Builder;
  readonly #case: Case;
  readonly #grace: { readonly grace?: number };
  #count = 0;

  constructor(builder: Builder, of: Case) {
    this.#builder = builder;
    this.#case = of;
    this.#grace = of.setsGrace ? { grace: of.graceMs } : {};
  }

  stream(plan: StreamPlan): Texts {
    return this.#stream(plan).withCodecs(TEXTS);
  }

  table(plan: TablePlan): Rows {
    return this.#table(plan).withCodecs({ value: TEXT });
  }

  windows({ of, shape, sizeMs, advanceMs, fold }: WindowPlan): Table<Windowed<string>, string> {
    const windows =
      shape === 'hopping'
        ? hopping(sizeMs, { ...this.#grace, advance: advanceMs })
        : (shape === 'sliding' ? sliding : sessions)(sizeMs, this.#grace);
    return this.#fold(this.stream(of).groupByKey().windowedBy(windows), fold).withCodecs({ value: TEXT });
  }

  #stream(plan: StreamPlan): Texts {
    switch (plan.step) {
      case 'stream':
        return this.#builder.stream(textTopic(plan.topic), this.#optionsOf(plan.topic));
      case 'merge':
        return this.stream(plan.of).merge(this.stream(plan.other));
      case 'toStream':
        return this.table(plan.table).toStream().mapValues(String);
      case 'suppress':
        return this.windows(plan.windows).suppress().toStream().selectKey(nameOf).mapValues(String);
      case 'joinTable': {
        const [stream, table, options] = [this.stream(plan.of), this.table(plan.table), { name: this.#name() }];
        return plan.isLeft ? stream.leftJoinTable(table, paired, options) : stream.joinTable(table, paired, options);
      }
      case 'joinGlobal': {
        const [stream, table] = [this.stream(plan.of), this.#builder.globalTable(textTopic(plan.topic))];
        return plan.isLeft
          ? stream.leftJoinGlobal(table, foreignKey, paired)
          : stream.joinGlobal(table, foreignKey, paired);
      }
      case 'joinStream': {
        const options = { ...this.#grace, within: { before: plan.beforeMs, after: plan.afterMs }, name: this.#name() };
        return this.stream(plan.of)[JOINS[plan.type]](this.stream(plan.other), paired, options);
      }
      default:
        return this.#stateless(this.stream(plan.of), plan.step, plan.salt);
    }
  }

  #stateless(stream: Texts, step: StatelessStep, salt: number): Texts {
    switch (step) {
      case 'filter':
        return stream.filter((value) => keeps(value, salt));
      case 'mapValues':
        return stream.mapValues(marked);
      case 'flatMapValues':
        return stream.flatMapValues((value) => copiesOf(value, salt));
      case 'branch': {
        const [kept, rest] = stream.branch((value) => keeps(value, salt));
        return kept.merge(rest.mapValues(marked));
      }
      case 'selectKey':
        return stream.selectKey((value) => keyOf(value, salt));
      case 'map':
        return stream.map((value) => [keyOf(value, salt), marked(value)]);
      case 'flatMap':
        return stream.flatMap((value) => copiesOf(value, salt).map((copy) => [keyOf(copy, salt), copy]));
      case 'repartition':
        return stream.repartition({ name: this.#name(), partitions: 1 + (salt % 4) });
    }
  }

  #table(plan: TablePlan): Rows {
    switch (plan.step) {
      case 'table':
        return this.#builder.table(textTopic(plan.topic), this.#optionsOf(plan.topic));
      case 'toTable':
        return this.stream(plan.of).toTable({ store: this.#name() });
      case 'fold':
        return this.#fold(this.stream(plan.of).groupByKey(), plan.fold);
      case 'filterRows':
        return this.table(plan.table).filter((value) => keeps(value, plan.salt));
      case 'mapRows':
        return this.table(plan.table).mapValues(marked);
      case 'regroup': {
        const groups = this.table(plan.table).groupBy((value) => keyOf(value, plan.salt), TEXT);
        const store = this.#name();
        // A group stays when its last row has left it. A batch has no such group.
        if (plan.fold === 'count')
          return groups.count({ store }).mapValues((count) => (count === 0n ? null : `${count}`));
        return groups
          .aggregate({ store, value: TEXT, initial: () => '', add: united, subtract: without })
          .filter((set) => set !== '');
      }
      case 'joinRows':
        return this.table(plan.table)[JOINS[plan.type]](this.table(plan.other), paired);
      case 'joinForeign': {
        const [table, other, options] = [this.table(plan.table), this.table(plan.other), { value: TEXT }];
        return table[plan.isLeft ? 'leftJoinForeign' : 'joinForeign'](other, foreignKey, paired, options);
      }
    }
  }

  #fold<Key>(groups: Aggregations<string, string, Key>, fold: Fold): Table<Key, string> {
    const store = this.#name();
    if (fold === 'count') return groups.count({ store }).mapValues(String);
    if (fold === 'list') return groups.reduce(listed, { store });
    return groups.aggregate({ store, value: TEXT, initial: () => '', add: united, merge: united });
  }

  #optionsOf(name: string) {
    const { sources, inputs } = this.#case;
    const source = present(
      sources.find((each) => each.topic === name),
      name,
    );
    const times = new Map(inputs.map(({ value, timeMs }) => [value, timeMs]));
    return {
      ...(source.isDeclared && { partitioner: source.partitioner }),
      ...(source.hasTimeInValue && { timestamp: (value: string) => present(times.get(value), value) }),
    };
  }

  #name(): string {
    return `step${++this.#count}`;
  }
}

const JOINS = { inner: 'join', left: 'leftJoin', outer: 'outerJoin' } as const;

function foreignKey(value: string): string {
  return keyOf(value, 0);
}

function nameOf(_value: unknown, { key, startMs, endMs }: Windowed<string>): string {
  return windowName(key, startMs, endMs);
}
