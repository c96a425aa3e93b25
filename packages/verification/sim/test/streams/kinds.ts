/** The kinds of topologies. Topics `a` and `b` are streams, `t` and `u` tables, and `g` is a global table. */
import { present } from '@moldau/base';
import type { SimRandom } from '@moldau/sim-host';
import { pick } from '../../src/pick.ts';
import type { Fold, JoinType, Plan, StatelessStep, StreamPlan, TablePlan, WindowPlan } from './plan.ts';

/** Draws the parts of a plan. */
export class Parts {
  readonly #random: SimRandom;
  readonly #unitMs: number;
  readonly #isOneToOne: boolean;
  /** Whether a result may depend on the order among partitions. */
  readonly hasOrder: boolean;

  /** @param of `isOneToOne`: no step multiplies records, so that a dead letter stands for a whole input */
  constructor(random: SimRandom, of: { unitMs: number; isOneToOne: boolean; hasOrder: boolean }) {
    this.#random = random;
    this.#unitMs = of.unitMs;
    this.#isOneToOne = of.isOneToOne;
    this.hasOrder = of.hasOrder;
  }

  one<const T>(...choices: T[]): T {
    return present(pick(this.#random, choices), 'a choice');
  }

  step(of: StreamPlan, ...steps: StatelessStep[]): StreamPlan {
    const step = this.one(...steps.filter((each) => !(this.#isOneToOne && each.startsWith('flat'))));
    return { step, of, salt: this.salt() };
  }

  salt(): number {
    return this.#random.uint32() % 100;
  }

  /** Returns a stream with the keys of its source. */
  stream(topic = 'a'): StreamPlan {
    const source = { step: 'stream', topic } as const;
    return this.one(source, this.step(source, 'filter', 'mapValues', 'flatMapValues', 'branch'));
  }

  rekeyed(of = this.stream()): StreamPlan {
    return this.step(of, 'selectKey', 'map', 'flatMap');
  }

  twiceRekeyed(): StreamPlan {
    const first = this.step({ step: 'stream', topic: 'a' }, 'selectKey', 'map');
    return this.step(this.step(first, 'repartition'), 'selectKey', 'map');
  }

  anyStream(topic = 'a'): StreamPlan {
    return this.one(this.stream(topic), this.rekeyed(this.stream(topic)));
  }

  table(topic = 't'): TablePlan {
    const table = { step: 'table', topic } as const;
    return this.one<TablePlan>(table, { step: this.one('filterRows', 'mapRows'), table, salt: this.salt() });
  }

  fold(): Fold {
    return this.one('count', 'set', this.hasOrder ? 'list' : 'set');
  }

  folded(of: StreamPlan, fold = this.fold()): TablePlan {
    return { step: 'fold', of, fold };
  }

  regrouped(table: TablePlan): TablePlan {
    return { step: 'regroup', table, fold: this.one('count', 'set'), salt: this.salt() };
  }

  windows(shape: WindowPlan['shape'] | 'tumbling', of = this.anyStream(), fold = this.fold()): WindowPlan {
    const sizeMs = this.one(6, 12) * this.#unitMs;
    const advanceMs = shape === 'hopping' ? sizeMs / this.one(2, 3) : sizeMs;
    // Sessions merge, which has no order.
    const merging = shape === 'sessions' && fold === 'list' ? 'set' : fold;
    return { step: 'windows', of, shape: shape === 'tumbling' ? 'hopping' : shape, sizeMs, advanceMs, fold: merging };
  }

  joinTable(of: StreamPlan, table = this.table()): StreamPlan {
    return { step: 'joinTable', of, table, isLeft: this.one(true, false) };
  }

  foreign(): TablePlan {
    return { step: 'joinForeign', table: this.table(), other: this.table('u'), isLeft: this.one(true, false) };
  }

  joinStream(type: JoinType): StreamPlan {
    const [beforeMs, afterMs] = [this.one(0, 3, 8) * this.#unitMs, this.one(3, 8) * this.#unitMs];
    return { step: 'joinStream', of: this.anyStream('a'), other: this.anyStream('b'), type, beforeMs, afterMs };
  }
}

export interface Kind {
  readonly name: string;
  readonly draw: (parts: Parts) => Plan;
  /** Whether its results always depend on the order among partitions, which skewed producers leave open. */
  readonly needsOrder?: true;
  /** Whether it has the results of the batch all the same if only its streams are skewed. */
  readonly hasRecentRows?: true;
  /** Whether a late record may be a result of several inputs. */
  readonly mixesInputs?: true;
}

const suppressed = (windows: WindowPlan): Plan => ({ records: { step: 'suppress', windows } });

export const KINDS: readonly Kind[] = [
  {
    name: 'stateless steps',
    draw: (p) => ({ records: p.step({ step: 'merge', of: p.rekeyed(), other: p.stream('b') }, 'repartition', 'map') }),
  },
  { name: 'aggregation', draw: (p) => ({ rows: p.folded(p.stream(), p.one('count', 'list', 'set')) }) },
  { name: 'aggregation by a new key', draw: (p) => ({ rows: p.folded(p.rekeyed(), p.one('count', 'set')) }) },
  { name: 'ordered fold by a new key', needsOrder: true, draw: (p) => ({ rows: p.folded(p.rekeyed(), 'list') }) },
  {
    name: 'updates of merged streams',
    needsOrder: true,
    draw: (p) => ({
      records: { step: 'toStream', table: p.folded({ step: 'merge', of: p.anyStream(), other: p.stream('b') }) },
    }),
  },
  { name: 'last value by a new key', needsOrder: true, draw: (p) => ({ rows: { step: 'toTable', of: p.rekeyed() } }) },
  {
    name: 'fold after two repartitions',
    draw: (p) => ({ rows: p.folded(p.twiceRekeyed(), p.hasOrder ? 'list' : 'set') }),
  },
  { name: 'table', draw: (p) => ({ rows: p.table() }) },
  { name: 'aggregation of a table', draw: (p) => ({ rows: p.regrouped(p.table()) }) },
  { name: 'aggregation of an aggregation', draw: (p) => ({ rows: p.regrouped(p.folded(p.rekeyed(), 'count')) }) },
  { name: 'tumbling windows', draw: (p) => ({ rows: p.windows('tumbling') }) },
  { name: 'hopping windows', draw: (p) => ({ rows: p.windows('hopping') }) },
  { name: 'sliding windows', draw: (p) => ({ rows: p.windows('sliding') }) },
  { name: 'sessions', draw: (p) => ({ rows: p.windows('sessions') }) },
  { name: 'suppressed fixed windows', draw: (p) => suppressed(p.windows(p.one('tumbling', 'hopping'))) },
  { name: 'suppressed moving windows', draw: (p) => suppressed(p.windows(p.one('sliding', 'sessions'))) },
  { name: 'windows after two repartitions', draw: (p) => suppressed(p.windows('tumbling', p.twiceRekeyed())) },
  { name: 'stream with table', draw: (p) => ({ records: p.joinTable(p.stream()) }) },
  { name: 'rekeyed stream with table', draw: (p) => ({ records: p.joinTable(p.one(p.rekeyed(), p.twiceRekeyed())) }) },
  {
    name: 'stream with computed table',
    needsOrder: true,
    hasRecentRows: true,
    draw: (p) => ({ records: p.joinTable(p.anyStream(), p.one(p.folded(p.anyStream('b'), 'count'), p.foreign())) }),
  },
  {
    name: 'windows of a stream with table',
    mixesInputs: true,
    draw: (p) => ({ rows: p.windows('tumbling', p.step(p.joinTable(p.anyStream()), 'selectKey'), 'set') }),
  },
  {
    name: 'stream with global table',
    draw: (p) => ({ records: { step: 'joinGlobal', of: p.anyStream(), topic: 'g', isLeft: p.one(true, false) } }),
  },
  { name: 'inner join of streams', draw: (p) => ({ records: p.joinStream('inner') }) },
  { name: 'left or outer join of streams', draw: (p) => ({ records: p.joinStream(p.one('left', 'outer')) }) },
  {
    name: 'windows of joined streams',
    mixesInputs: true,
    draw: (p) => ({
      rows: p.windows('tumbling', p.step(p.joinStream(p.one('inner', 'left', 'outer')), 'selectKey', 'filter'), 'set'),
    }),
  },
  {
    name: 'join of tables',
    draw: (p) => ({
      rows: { step: 'joinRows', table: p.table(), other: p.table('u'), type: p.one('inner', 'left', 'outer') },
    }),
  },
  {
    name: 'join by foreign key',
    draw: (p) => ({ rows: p.foreign() }),
  },
];
