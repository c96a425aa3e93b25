import type { Call } from '@moldau/admin-plans';
import { hasPlumbingSuffix, plumbingOwner } from '@moldau/base';
import { type Admin, type Client, type ConfigDescription, PartialFailureError } from '@moldau/client';
import type { Gaps } from './gaps.ts';

/** Topics whose configs one call reads. Each has some kB of configs with their documentation. */
const TOPICS_PER_CALL = 100;
/** A list is loaded every few seconds, and configs rarely change. */
const POLICY_AGE_MS_MAX = 30_000;

interface Policy {
  readonly 'cleanup.policy': string | undefined;
  readonly 'retention.ms': string | undefined;
  readonly 'segment.bytes': string | undefined;
  readonly 'key.index': string;
  readonly isTiered: boolean;
  readonly atMs: number;
}

const policies = new WeakMap<Client, Map<string, Policy>>();

/** Returns the configs of those topics whose configs the caller may describe. @throws MoldauError */
export async function readableConfigs(admin: Admin, names: readonly string[], call: Call) {
  const found: ConfigDescription[] = [];
  const describe = async (some: readonly string[]): Promise<void> => {
    try {
      const targets = some.map((name) => ({ type: 'topic' as const, name }));
      if (targets.length > 0) found.push(...(await admin.describeConfigs(targets, call)));
    } catch (failure) {
      if (!(failure instanceof PartialFailureError)) throw failure;
      await describe(some.filter((_, at) => failure.outcomes[at]?.error === undefined));
    }
  };
  for (let at = 0; at < names.length; at += TOPICS_PER_CALL) await describe(names.slice(at, at + TOPICS_PER_CALL));
  return found;
}

/** Returns how these topics clean up, and perhaps others. With `isAll`, recent responses are used again. */
export async function cleanupPolicies(
  client: Client,
  names: readonly string[],
  { gaps, isAll }: { readonly gaps: Gaps; readonly isAll: boolean },
): Promise<ReadonlyMap<string, Policy>> {
  const atMs = performance.now();
  const recent = policies.get(client) ?? new Map<string, Policy>();
  policies.set(client, recent);
  for (const [name, policy] of recent) if (atMs - policy.atMs >= POLICY_AGE_MS_MAX) recent.delete(name);
  const known = new Map(isAll ? recent : []);
  const asked = names.filter((name) => !known.has(name));
  const lacks = ['cleanup_policy', 'retention_ms', 'key_index', 'is_plumbing'];
  const described = await gaps.optional('configs', readableConfigs(client.admin(), asked, gaps.call), lacks);
  for (const { name, entries } of described ?? []) {
    const value = (setting: string): string | undefined => entries.find((entry) => entry.name === setting)?.value;
    const policy = {
      'cleanup.policy': value('cleanup.policy'),
      'retention.ms': value('retention.ms'),
      'segment.bytes': value('segment.bytes'),
      'key.index': value('key.index') ?? 'none',
      isTiered: value('remote.storage.enable') === 'true',
      atMs,
    };
    known.set(name, policy);
    recent.set(name, policy);
  }
  return known;
}

/** Returns whether a topic is internal or plumbing; null if that depends on configs which are unknown. */
export function plumbingTest(known: ReadonlyMap<string, Policy>): (topic: string) => boolean | null {
  return (topic) => {
    if (plumbingOwner(topic, (name, config) => known.get(name)?.[config]) !== undefined) return true;
    return hasPlumbingSuffix(topic) && !known.has(topic) ? null : false;
  };
}

/** Returns the internal and plumbing topics among all. It reads the configs of only those whose names suggest it. */
export async function plumbingTopics(client: Client, all: readonly string[], gaps: Gaps): Promise<ReadonlySet<string>> {
  const known = await cleanupPolicies(client, all.filter(hasPlumbingSuffix), { gaps, isAll: true });
  return new Set(all.filter(plumbingTest(known)));
}

/** Drops the cached policies of a login after a change, so that its next list shows the change. */
export function forgetPolicies(client: Client): void {
  policies.delete(client);
}
