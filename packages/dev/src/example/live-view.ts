import { printable } from '@moldau/base';
import type pc from 'picocolors';
import type { NodeStatus } from '../supervisor/control.ts';

/** The colour functions of picocolors, or ones that do nothing. */
export type Colors = ReturnType<typeof pc.createColors>;

/** Everything that the view shows. */
export interface ViewState {
  /** Option for printed commands that selects this cluster: empty, or ` --data DIR`. */
  readonly dataOption: string;
  readonly nodes: readonly NodeStatus[];
  readonly acknowledgedPerSecond: number;
  readonly acknowledged: number;
  /** Number of unacknowledged prices. */
  readonly waiting: number;
  readonly partitions: readonly PartitionView[];
  readonly orders: readonly OrderView[];
  readonly orderCount: number;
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

interface OrderView {
  readonly symbol: string;
  readonly date: string;
  readonly side: 'buy' | 'sell';
  readonly quantity: number;
  readonly price: number;
}

/** Returns the lines of the screen. Stopped nodes, partitions without a leader and out-of-sync replicas are red. */
export function renderView(view: ViewState, colors: Colors): string[] {
  return [
    colors.bold('Moldau') +
      colors.dim(`   Ctrl-C stops it; in another shell: npx moldau dev kill|start 1${view.dataOption}`),
    '',
    view.nodes.map((node) => nodeCell(node, colors)).join('   '),
    '',
    `prices  ${colors.bold(String(view.acknowledgedPerSecond).padStart(6))} acknowledged/s   ${view.acknowledged} in all   ${view.waiting} waiting`,
    '',
    colors.dim('partition  leader  in sync    high watermark'),
    ...view.partitions.map((partition) => partitionLine(partition, colors)),
    '',
    colors.dim(`orders (${view.orderCount})`),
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
    `prices ${view.acknowledgedPerSecond}/s acknowledged, ${view.acknowledged} in all, ${view.waiting} waiting`,
    `leaders ${view.partitions.map(({ leader }) => leader).join(',')}`,
    `${behind} of ${view.partitions.length} partitions not fully in sync`,
    `orders ${view.orderCount}`,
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

function orderLine({ symbol, date, side, quantity, price }: OrderView, colors: Colors): string {
  const sided = side === 'buy' ? colors.green('buy ') : colors.red('sell');
  return `${printable(String(date))}  ${sided} ${String(quantity).padStart(4)} ${printable(symbol).padEnd(6)} at ${price.toFixed(2).padStart(9)}`;
}
