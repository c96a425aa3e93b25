import { printable } from '@moldau/base';
import type { NodeStatus } from '@moldau/local-cluster';
import type { Order } from './topics.ts';

/** `styleText` of Node, which leaves the text as it is if stdout shows no colours. */
export type Paint = (style: 'bold' | 'dim' | 'cyan' | 'green' | 'red' | 'yellow', text: string) => string;

/** Everything that the view shows. */
export interface ViewState {
  /** Option for printed commands that selects this cluster: empty, or ` --data DIR`. */
  readonly dataOption: string;
  readonly nodes: readonly NodeStatus[];
  /** The URLs of the console and the other servers, by their names. */
  readonly services: ReadonlyMap<string, string>;
  readonly acknowledgedPerSecond: number;
  readonly acknowledged: number;
  /** The latest average of each symbol. */
  readonly averages: ReadonlyMap<string, number>;
  readonly partitions: readonly PartitionView[];
  /** Newest first. */
  readonly orders: readonly Order[];
  readonly orderCount: number;
  /** File with the orders, and its number of rows. */
  readonly database: { readonly file: string; readonly rows: number };
  /** Recent events, oldest first. */
  readonly notices: readonly string[];
}

export interface PartitionView {
  readonly partition: number;
  /** -1 if there is none. */
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** undefined if it is currently unknown. */
  readonly highWatermark: bigint | undefined;
}

/** Returns the lines of the screen. Stopped nodes, partitions without a leader and out-of-sync replicas are red. */
export function renderView(view: ViewState, paint: Paint): string[] {
  return [
    paint('bold', 'Moldau') +
      paint('dim', `   Ctrl-C stops it; in another shell: npx moldau dev kill|start 1${view.dataOption}`),
    [...view.services].map(([name, url]) => `${name} ${paint('cyan', url)}`).join('  '),
    view.nodes.map((node) => nodeCell(node, paint)).join('   '),
    '',
    `prices  ${paint('bold', String(view.acknowledgedPerSecond).padStart(6))} acknowledged/s   ${view.acknowledged} in all`,
    `averages  ${[...view.averages]
      .map(([symbol, average]) => `${printable(symbol)} ${average.toFixed(2)}`)
      .sort()
      .join('   ')}`,
    '',
    paint('dim', 'partition  leader  in sync    high watermark'),
    ...view.partitions.map((partition) => partitionLine(partition, paint)),
    '',
    paint('dim', `orders (${view.orderCount}), ${view.database.rows} rows in ${view.database.file}`),
    ...view.orders.map((order) => orderLine(order, paint)),
    '',
    ...view.notices.map((notice) => paint('yellow', notice)),
  ];
}

/** Returns the same in one line, for a pipe or a file. */
export function renderPlain(view: ViewState): string {
  const down = view.nodes.filter(({ state }) => state !== 'running').map(({ name, state }) => `${name} ${state}`);
  const behind = view.partitions.filter(({ isr, replicas }) => isr.length < replicas.length).length;
  return [
    `prices ${view.acknowledgedPerSecond}/s acknowledged, ${view.acknowledged} in all`,
    `leaders ${view.partitions.map(({ leader }) => leader).join(',')}`,
    `${behind} of ${view.partitions.length} partitions not fully in sync`,
    `orders ${view.orderCount}, ${view.database.rows} rows in SQLite`,
    ...down,
  ].join('; ');
}

function nodeCell({ name, state, pid }: NodeStatus, paint: Paint): string {
  if (state === 'running') return `${paint('green', '●')} ${name} ${paint('dim', String(pid))}`;
  return paint('red', `● ${name} ${state}`);
}

function partitionLine({ partition, leader, replicas, isr, highWatermark }: PartitionView, paint: Paint): string {
  const members = replicas.map((id) => (isr.includes(id) ? String(id) : paint('red', String(id)))).join(' ');
  const padding = ' '.repeat(Math.max(0, 9 - replicas.join(' ').length));
  const leads = leader < 0 ? paint('red', 'none'.padStart(6)) : String(leader).padStart(6);
  return `${String(partition).padStart(9)}  ${leads}  ${members}${padding}  ${String(highWatermark ?? '?').padStart(14)}`;
}

function orderLine({ strategy = '', symbol, date, side, quantity, price }: Order, paint: Paint): string {
  const sided = side === 'buy' ? paint('green', 'buy ') : paint('red', 'sell');
  return `${printable(String(date))}  ${sided} ${String(quantity).padStart(4)} ${printable(symbol).padEnd(6)} at ${price.toFixed(2).padStart(9)}  ${printable(String(strategy))}`;
}
