import { printable } from '@moldau/base';
import type { NodeStatus } from '@moldau/local-cluster';
import type pc from 'picocolors';
import type { Order } from './topics.ts';

/** The colour functions of picocolors, or ones that do nothing. */
export type Colors = ReturnType<typeof pc.createColors>;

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
export function renderView(view: ViewState, colors: Colors): string[] {
  return [
    colors.bold('Moldau') +
      colors.dim(`   Ctrl-C stops it; in another shell: npx moldau dev kill|start 1${view.dataOption}`),
    [...view.services].map(([name, url]) => `${name} ${colors.cyan(url)}`).join('  '),
    view.nodes.map((node) => nodeCell(node, colors)).join('   '),
    '',
    `prices  ${colors.bold(String(view.acknowledgedPerSecond).padStart(6))} acknowledged/s   ${view.acknowledged} in all`,
    `averages  ${[...view.averages]
      .map(([symbol, average]) => `${printable(symbol)} ${average.toFixed(2)}`)
      .sort()
      .join('   ')}`,
    '',
    colors.dim('partition  leader  in sync    high watermark'),
    ...view.partitions.map((partition) => partitionLine(partition, colors)),
    '',
    colors.dim(`orders (${view.orderCount}), ${view.database.rows} rows in ${view.database.file}`),
    ...view.orders.map((order) => orderLine(order, colors)),
    '',
    ...view.notices.map((notice) => colors.yellow(notice)),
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

function nodeCell({ name, state, pid }: NodeStatus, colors: Colors): string {
  if (state === 'running') return `${colors.green('●')} ${name} ${colors.dim(String(pid))}`;
  return colors.red(`● ${name} ${state}`);
}

function partitionLine({ partition, leader, replicas, isr, highWatermark }: PartitionView, colors: Colors): string {
  const members = replicas.map((id) => (isr.includes(id) ? String(id) : colors.red(String(id)))).join(' ');
  const padding = ' '.repeat(Math.max(0, 9 - replicas.join(' ').length));
  const leads = leader < 0 ? colors.red('none'.padStart(6)) : String(leader).padStart(6);
  return `${String(partition).padStart(9)}  ${leads}  ${members}${padding}  ${String(highWatermark ?? '?').padStart(14)}`;
}

function orderLine({ strategy = '', symbol, date, side, quantity, price }: Order, colors: Colors): string {
  const sided = side === 'buy' ? colors.green('buy ') : colors.red('sell');
  return `${printable(String(date))}  ${sided} ${String(quantity).padStart(4)} ${printable(symbol).padEnd(6)} at ${price.toFixed(2).padStart(9)}  ${printable(String(strategy))}`;
}
