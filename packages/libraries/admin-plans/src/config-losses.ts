/** What the brokers delete after a change of configs, judged by the configs in force before and after it. */
import { bytesText, counted, DAY_MS, HOUR_MS, listValue, withoutUnit } from '@moldau/base';
import { BACKUP, KEPT_OFFSETS_CONFIG, TIERING } from '@moldau/settings';

/** A config with its new value; undefined for its default. */
export type ConfigChange = readonly [name: string, value: string | undefined];
type InForce = readonly { readonly name: string; readonly value: string }[];

/** Each returns undefined for a value that is not known, such as a default. */
export interface Transition {
  readonly before: (name: string) => string | undefined;
  readonly after: (name: string) => string | undefined;
}

interface Lost {
  /** How records of the topic go. `history`: only what was deleted or replaced, or lies in a backup. */
  readonly by: 'retention' | 'compaction' | 'tombstones' | 'bucket' | 'default' | 'history';
  readonly what: string;
}

export interface ConfigLoss {
  readonly by: readonly Lost['by'][];
  readonly text: string;
}

interface Limit {
  readonly by: Lost['by'];
  /** The cleanup policy without which it has no effect. */
  readonly policy?: string;
  readonly what: (limit: number) => string;
}

const older = (what: string) => (ms: number) => `${what} that are older than ${exactDuration(ms)}`;
const AGE: Limit = { by: 'retention', policy: 'delete', what: older('records') };
const SIZE: Limit = {
  by: 'retention',
  policy: 'delete',
  what: (bytes) => `the oldest records of each partition beyond ${exactSize(bytes)}`,
};
const TOMBSTONES: Limit = { by: 'tombstones', policy: 'compact', what: older('tombstones') };
const REPLACED: Limit = { by: 'history', policy: 'compact', what: older('replaced records') };
const DELETED: Limit = { by: 'history', what: (ms) => `the records of a deleted topic after ${exactDuration(ms)}` };

/** What goes under each limit. A lower `local.retention.*` loses nothing, because the bucket has those records. */
const LIMITS: ReadonlyMap<string, Limit> = new Map([
  ['retention.ms', AGE],
  ['log.retention.ms', AGE],
  ['retention.bytes', SIZE],
  ['log.retention.bytes', SIZE],
  ['delete.retention.ms', TOMBSTONES],
  ['log.cleaner.delete.retention.ms', TOMBSTONES],
  ['min.compaction.lag.ms', REPLACED],
  ['log.cleaner.min.compaction.lag.ms', REPLACED],
  ['undelete.retention.ms', DELETED],
  ['log.undelete.retention.ms', DELETED],
  ['backup.retention.ms', { by: 'history', what: older('restore points') }],
]);
const POLICIES = ['cleanup.policy', 'log.cleanup.policy'];
const NO_UPLOADS = 'remote.log.copy.disable';

/** Returns a sentence for each change after which the brokers keep less than with the values in force. */
export function configLosses(inForce: InForce, changes: readonly ConfigChange[]): string[] {
  return lossesOf(transitionOf(inForce, changes), changes).map(({ text }) => text);
}

export function transitionOf(inForce: InForce, changes: readonly ConfigChange[]): Transition {
  const before = (name: string) => inForce.find((each) => each.name === name)?.value;
  const wanted = new Map(changes.map(([name, value]) => [name, value && withoutUnit({ name, value: value.trim() })]));
  return { before, after: (name) => (wanted.has(name) ? wanted.get(name) : before(name)) };
}

/** Where a value is not known, it expects the worst. */
export function lossesOf(transition: Transition, changes: readonly ConfigChange[]): ConfigLoss[] {
  return changes.flatMap(([name, given]) => {
    const lost = lostBy(name, transition);
    if (lost.length === 0) return [];
    const what = lost.map((each) => each.what).join(', and ');
    const isUnknown = given === undefined && (LIMITS.has(name) || POLICIES.includes(name));
    const cause = given === undefined ? `without ${name}` : `with ${name}=${given}`;
    const text = isUnknown
      ? `if the default of ${name} keeps less, the brokers delete ${what}`
      : `${cause}, the brokers may delete ${what}`;
    return [{ by: lost.map(({ by }) => by), text: `${text}. This cannot be undone` }];
  });
}

function lostBy(name: string, transition: Transition): Lost[] {
  const limit = LIMITS.get(name);
  if (limit !== undefined) return lostByLimit(name, limit, transition);
  if (POLICIES.includes(name)) return lostByPolicy(name, transition);
  const { before, after } = transition;
  const isOn = (flag: string): boolean => after(flag)?.toLowerCase() === 'true';
  const isTurnedOff = before(name) !== 'false' && !isOn(name);
  if (name === TIERING && isTurnedOff)
    return [
      { by: 'bucket', what: 'the records that are only in the bucket, and all that an undelete would bring back' },
    ];
  if (name === BACKUP && isTurnedOff) return [{ by: 'history', what: 'even the newest restore point when it expires' }];
  if (name === NO_UPLOADS && before(name) !== 'true' && isOn(name) && after(TIERING) !== 'false')
    return [{ by: 'history', what: 'later records together with the topic, since no undelete or backup has them' }];
  if (name === KEPT_OFFSETS_CONFIG.name && before(name) && !after(name))
    return [{ by: 'history', what: 'the early records that its source has deleted' }];
  return [];
}

function lostByLimit(name: string, { by, policy, what }: Limit, { before, after }: Transition): Lost[] {
  // The sentence on a policy that is added names its limits.
  const policies = [before('cleanup.policy'), after('cleanup.policy')];
  if (policy !== undefined && policies.some((each) => each !== undefined && !listValue(each).includes(policy)))
    return [];
  const wanted = after(name);
  if (wanted === undefined) return [{ by, what: 'the rest' }];
  return limitOf(wanted) < limitOf(before(name) ?? '') ? [{ by, what: what(Number(wanted)) }] : [];
}

function lostByPolicy(name: string, { before, after }: Transition): Lost[] {
  const wanted = after(name);
  if (wanted === undefined) return [{ by: 'default', what: 'the rest' }];
  const isAdded = (policy: string): boolean =>
    listValue(wanted).includes(policy) && !listValue(before(name) ?? '').includes(policy);
  const beyond = (limit: string, { what }: Limit): string[] => {
    const value = after(limit);
    if (value === undefined) return ['the records beyond the retention'];
    return Number.isFinite(limitOf(value)) ? [what(Number(value))] : [];
  };
  const expired = new Set(
    isAdded('delete') ? [...beyond('retention.ms', AGE), ...beyond('retention.bytes', SIZE)] : [],
  );
  const lost = Array.from(expired, (what): Lost => ({ by: 'retention', what }));
  return isAdded('compact') ? [...lost, { by: 'compaction', what: 'all but the last record of each key' }] : lost;
}

/** A negative, a huge or an unknown limit keeps everything. */
function limitOf(value: string): number {
  return /^\s*\+?\d{1,15}\s*$/.test(value) ? Number(value) : Number.POSITIVE_INFINITY;
}

/** `2 min 30 s`. A limit that is rounded up would promise records that are deleted. */
function exactDuration(ms: number): string {
  const days = Math.floor(ms / DAY_MS);
  const rest = [
    [(ms % DAY_MS) / HOUR_MS, 'h'],
    [(ms % HOUR_MS) / 60_000, 'min'],
    [(ms % 60_000) / 1000, 's'],
    [ms % 1000, 'ms'],
  ] as const;
  const parts = rest.filter(([amount]) => amount >= 1).map(([amount, unit]) => `${Math.floor(amount)} ${unit}`);
  return [...(days > 0 ? [counted(days, 'day')] : []), ...parts].join(' ') || '0 ms';
}

function exactSize(bytes: number): string {
  const text = bytesText(bytes);
  const isExact = withoutUnit({ name: 'retention.bytes', value: text.replace(' ', '') }) === String(bytes);
  return isExact ? text : counted(bytes, 'byte');
}
