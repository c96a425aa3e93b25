/** What happened in one seed. It comes from programs and the brokers' logs and metadata, and not from the code of mirrors. */

export const SIDES = ['east', 'west'] as const;
export type Side = (typeof SIDES)[number];

/** The topics of a busy seed. Operators never name them, so only a failover of the whole mirror moves them. */
export const TOPICS = {
  jobs: 'app.jobs',
  schemas: 'app.schemas',
  entries: 'app.entries',
  balances: 'app.balances',
} as const;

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
  /** Only for a marker. */
  readonly isAbort?: boolean;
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

/** An ACL that lets a user read one topic, or a password. It is never granted again after its revocation. */
export interface Right {
  readonly user: string;
  /** The right counts on the side that accepts records in this topic. */
  readonly topic: string;
  readonly allowed: (Span & { readonly side: Side })[];
  revoked?: Span & { readonly side: Side };
}

/** A password of a SCRAM user. A new password revokes it, and so does the deletion of the user. */
export interface Password extends Right {
  /** No other password has the same number, so it tells which one a cluster has. */
  readonly iterations: number;
  granted?: Span & { readonly side: Side };
  /** When somebody began to revoke it, with whatever outcome. */
  doubtedMs?: number;
}

/** Something that a program has done, while its client used this side. */
export interface Act {
  readonly side: Side;
  readonly atMs: number;
}

/** A record that a member of the group or a worker has got. */
export interface Delivery extends Act {
  readonly topic: string;
  readonly value: string;
  /** When its commit was confirmed, or its handler has returned. */
  doneMs?: number;
}

/** A transaction with a debit and a credit. */
export interface Transfer extends Act {
  readonly id: number;
  isAcknowledged: boolean;
}

/** One half of a transfer. */
export interface Entry {
  readonly transfer: number;
  readonly account: string;
  readonly amount: number;
}

/** What the stream application knows of an account. */
export interface Balance {
  readonly sum: number;
  /** Those that it has added, as often as it has. */
  readonly transfers: readonly number[];
}

/** A schema to which a registry has given an id. */
interface Registration extends Act {
  readonly id: number;
  readonly schema: string;
}

/** What clients read in the source in the end, with `read_committed`. */
export interface Audit {
  /** Values of the topics that the group reads. */
  readonly records: string[];
  readonly jobs: string[];
  readonly entries: Entry[];
  readonly balances: Map<string, Balance>;
  /** What the registry of each side has under each id that was given out. */
  readonly schemas: Record<Side, Map<number, string>>;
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
  readonly passwords: Password[];
  readonly reads: Delivery[];
  readonly jobRuns: Delivery[];
  readonly transfers: Transfer[];
  readonly registrations: Registration[];
  /** Each time that the stream application has refused to start. */
  readonly refusals: (Act & { readonly message: string })[];
  /** When the machine of the group's member and the worker was killed. */
  readonly programKills: number[];
  /** The times in which a link between machines was cut, or a node was down. */
  readonly cuts: Span[];
  /** The times in which a copier into this side was running, and not frozen. */
  readonly copiers: (Span & { readonly side: Side })[];
  ending?: Ending;
  audit?: Audit;
}

export function emptyHistory(): History {
  return {
    ...{ writes: [], markers: [], commands: [], rights: [], passwords: [], cuts: [], copiers: [] },
    ...{ reads: [], jobRuns: [], transfers: [], registrations: [], refusals: [], programKills: [] },
  };
}

export function emptyAudit(): Audit {
  return { records: [], jobs: [], entries: [], balances: new Map(), schemas: { east: new Map(), west: new Map() } };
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

export function deliveryText({ value, side, atMs }: Delivery): string {
  return `${value} (${side}, ${Math.round(atMs)} ms)`;
}

export function transferText({ id, side, atMs }: Transfer): string {
  return `transfer ${id} (${side}, ${Math.round(atMs)} ms)`;
}
