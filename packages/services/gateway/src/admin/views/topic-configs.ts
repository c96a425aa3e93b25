import type { Call } from '@moldau/admin-plans';
import { type Admin, type Client, type ConfigDescription, PartialFailureError } from '@moldau/client';
import type { Gaps } from './gaps.ts';

/** Topics whose configs one call reads. Each has some kB of configs with their documentation. */
const TOPICS_PER_CALL = 100;
/** A list is loaded every few seconds, and configs rarely change. */
const POLICY_AGE_MS_MAX = 30_000;

interface Policy {
  readonly cleanup_policy: string | null;
  readonly retention_ms: number | null;
  readonly atMs: number;
}

const policies = new WeakMap<Client, ReadonlyMap<string, Policy>>();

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

/** Returns how the topics clean up. With `isAll`, recent responses are used again. */
export async function cleanupPolicies(
  client: Client,
  names: readonly string[],
  { gaps, isAll }: { readonly gaps: Gaps; readonly isAll: boolean },
): Promise<ReadonlyMap<string, Policy>> {
  const atMs = performance.now();
  const earlier = isAll ? policies.get(client) : undefined;
  const known = new Map<string, Policy>();
  for (const name of names) {
    const policy = earlier?.get(name);
    if (policy !== undefined && atMs - policy.atMs < POLICY_AGE_MS_MAX) known.set(name, policy);
  }
  const asked = names.filter((name) => !known.has(name));
  const described = await gaps.optional('configs', readableConfigs(client.admin(), asked, gaps.call));
  for (const { name, entries } of described ?? []) {
    const value = (setting: string): string | undefined => entries.find((entry) => entry.name === setting)?.value;
    const retention = value('retention.ms');
    const cleanup_policy = value('cleanup.policy') ?? null;
    known.set(name, { cleanup_policy, retention_ms: retention ? Number(retention) : null, atMs });
  }
  if (isAll) policies.set(client, known);
  return known;
}

/** Drops the cached policies of a login after a change, so that its next list shows the change. */
export function forgetPolicies(client: Client): void {
  policies.delete(client);
}
