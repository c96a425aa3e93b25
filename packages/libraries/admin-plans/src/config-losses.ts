/** What the brokers delete after a change of configs. */
import { bytesText, durationText, listValue, withoutUnit } from '@moldau/base';
import { type Admin, type ConfigTarget, MoldauError } from '@moldau/client';
import { type Call, unlessRejected } from './call.ts';

/** A config with its new value; undefined for its default. */
type ConfigChange = readonly [name: string, value: string | undefined];

const older = (what: string) => (ms: number) => `${what} that are older than ${durationText(ms)}`;
const RECORDS = older('records');
const BEYOND = (bytes: number): string => `the oldest records of each partition beyond ${bytesText(bytes)}`;
const TOMBSTONES = older('tombstones');
const DELETED_TOPICS = (ms: number): string => `the records of a deleted topic after ${durationText(ms)}`;

/** What goes under each limit. A lower `local.retention.*` loses nothing, because the bucket has those records. */
const LIMITS: ReadonlyMap<string, (limit: number) => string> = new Map([
  ['retention.ms', RECORDS],
  ['log.retention.ms', RECORDS],
  ['retention.bytes', BEYOND],
  ['log.retention.bytes', BEYOND],
  ['delete.retention.ms', TOMBSTONES],
  ['log.cleaner.delete.retention.ms', TOMBSTONES],
  ['undelete.retention.ms', DELETED_TOPICS],
  ['log.undelete.retention.ms', DELETED_TOPICS],
  ['backup.retention.ms', older('restore points')],
]);
const POLICIES = ['cleanup.policy', 'log.cleanup.policy'];
const CLEANED: ReadonlyMap<string, string> = new Map([
  ['delete', 'the records beyond the retention'],
  ['compact', 'all but the last record of each key'],
]);

/** Like {@link configLosses}, with the values that are in force now. Where they cannot be read, it expects the worst. */
export async function planConfigLosses(
  admin: Admin,
  target: ConfigTarget,
  changes: readonly ConfigChange[],
  call: Call,
): Promise<string[]> {
  if (configLosses([], changes).length === 0) return [];
  const described = await unlessRejected(call, admin.describeConfigs([target], call));
  return configLosses(described instanceof MoldauError ? [] : (described[0]?.entries ?? []), changes);
}

/** Returns a sentence for each change after which the brokers keep less than with the values in force. */
export function configLosses(
  inForce: readonly { readonly name: string; readonly value: string }[],
  changes: readonly ConfigChange[],
): string[] {
  return changes.flatMap(([name, given]) => {
    if (!LIMITS.has(name) && !POLICIES.includes(name)) return [];
    if (given === undefined)
      return `if the default of ${name} keeps less, the brokers delete the rest. This cannot be undone`;
    const lost = lostBy(name, {
      old: inForce.find((each) => each.name === name)?.value,
      wanted: withoutUnit({ name, value: given }),
    });
    return lost.length === 0
      ? []
      : `with ${name}=${given}, the brokers may delete ${lost.join(', and ')}. This cannot be undone`;
  });
}

function lostBy(
  name: string,
  { old, wanted }: { readonly old: string | undefined; readonly wanted: string },
): string[] {
  const textOf = LIMITS.get(name);
  if (textOf === undefined) {
    const added = listValue(wanted).filter((policy) => !listValue(old ?? '').includes(policy));
    return added.flatMap((policy) => CLEANED.get(policy) ?? []);
  }
  return limitOf(wanted) < limitOf(old ?? '') ? [textOf(Number(wanted))] : [];
}

/** A negative, a huge or an unknown limit keeps everything. */
function limitOf(value: string): number {
  return /^\s*\+?\d{1,15}\s*$/.test(value) ? Number(value) : Number.POSITIVE_INFINITY;
}
