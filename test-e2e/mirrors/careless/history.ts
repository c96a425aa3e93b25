/** What happened in one seed. It comes from the brokers' logs and metadata, and not from the code of mirrors. */

export const SIDES = ['east', 'west'] as const;
export type Side = (typeof SIDES)[number];

/** Virtual time. What has not ended has an infinite end. */
export interface Span {
  readonly startMs: number;
  endMs: number;
}

/** The time in which one replica has a record. A saved record has a stay in another topic. */
export interface Stay extends Span {
  readonly side: Side;
  readonly topic: string;
  /** Whether it has ended because the start of the log has passed it. */
  isExpired?: boolean;
}

/** A record that a leader has accepted from a producer. */
export interface Write {
  readonly side: Side;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly atMs: number;
  readonly isTransactional: boolean;
  /** In a transaction: whether its commit was acknowledged. */
  isAcknowledged: boolean;
  readonly stays: Stay[];
}

export interface Command extends Span {
  readonly side: Side;
  /** The words after `moldau`. */
  readonly line: string;
  /** Undefined if it was killed, or still runs. */
  code: number | undefined;
  out: string;
  err: string;
}

/** The only right of a user: to read one topic. It is never granted again after its revocation. */
export interface Right {
  readonly user: string;
  readonly topic: string;
  readonly allowed: (Span & { readonly side: Side })[];
  revoked?: Span & { readonly side: Side };
}

/** The state after an operator has followed all advice. */
interface Ending {
  /** The side whose mirror `status` and `check` find healthy. */
  readonly standby: Side | undefined;
  /** From this time on, each partition of each side was sent one record. */
  readonly probedMs: number;
  readonly partitions: readonly { readonly side: Side; readonly topic: string; readonly partition: number }[];
}

export interface History {
  /** In the order of time, as the commands are. */
  readonly writes: Write[];
  /** Markers of transactions and failovers. They take up offsets, and are never acknowledged. */
  readonly markers: Write[];
  readonly commands: Command[];
  readonly rights: Right[];
  /** The times in which the sites could not reach each other, or a broker its controller. */
  readonly cuts: Span[];
  /** The times in which a copier into this side was running, and not frozen. */
  readonly copiers: (Span & { readonly side: Side })[];
  ending?: Ending;
}

export function emptyHistory(): History {
  return { writes: [], markers: [], commands: [], rights: [], cuts: [], copiers: [] };
}

export function otherSide(side: Side): Side {
  return side === 'east' ? 'west' : 'east';
}

/** Whether the mirror selects the topic after every edit. */
export function isAlwaysMirrored(topic: string): boolean {
  return topic.startsWith('app.');
}

export function includes({ startMs, endMs }: Span, atMs: number): boolean {
  return startMs <= atMs && (atMs < endMs || endMs === Infinity);
}

export function overlap(left: Span, right: Span): boolean {
  return left.startMs <= right.endMs && right.startMs <= left.endMs;
}

/** Whether a side has the record in its own topic. */
export function holds(side: Side, write: Write, atMs: number): boolean {
  return write.stays.some((stay) => stay.side === side && stay.topic === write.topic && includes(stay, atMs));
}

/** Whether a side has the record in its own topic, or had it until the start of its log passed it. */
export function hasGot(side: Side, write: Write, atMs: number): boolean {
  return (
    holds(side, write, atMs) || write.stays.some((stay) => stay.side === side && stay.isExpired && stay.startMs <= atMs)
  );
}

/** Returns the commands `mirror VERB`, without dry runs. */
export function commandsOf({ commands }: History, verb: string): Command[] {
  return commands.filter(({ line }) => line.startsWith(`mirror ${verb} `) && !line.includes('--dry-run'));
}

/** Whether a failback has reversed the mirror. With exit code 3 it also names differences. */
export function hasReversed({ code }: Command): boolean {
  return code === 0 || code === 3;
}

export function isForced({ line }: Command): boolean {
  return line.includes('--force');
}

/** Whether a failover or a drill is about this topic. */
export function concerns({ line }: Command, topic: string): boolean {
  return /--topics (\S+)/.exec(line)?.[1]?.split(',').includes(topic) ?? true;
}

/** Returns the rows of the printed table, by the headers of their columns. */
export function rowsOf({ out }: Command): Partial<Record<string, string>>[] {
  const [headers = [], ...rows] = out
    .trim()
    .split('\n')
    .map((line) => line.trim().split(/ {2,}/));
  return rows.map((cells) => Object.fromEntries(headers.map((header, index) => [header, cells[index]])));
}

export function writeText({ side, topic, partition, offset, atMs }: Write): string {
  return `${topic}/${partition}@${offset} (${side}, ${Math.round(atMs)} ms)`;
}

export function commandText({ side, line, startMs, endMs }: Command): string {
  return `"${line}" (${side}, ${Math.round(startMs)} to ${Math.round(endMs)} ms)`;
}
