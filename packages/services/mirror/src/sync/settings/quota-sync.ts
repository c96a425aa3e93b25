import { counted } from '@moldau/base';
import { type Client, MoldauError, PartialFailureError, type QuotaAlteration } from '@moldau/client';
import { alterQuotas, partsOf, quotaEntityOf, quotaEntityParts } from '@moldau/client/parts';
import { type MirroredQuota, MirroredQuotas } from '@moldau/proto';
import { type Call, type Clusters, failureOf, mapConcurrently } from '../../cluster/call.ts';
import { checkSource } from '../../cluster/topics.ts';
import { compareAndList, type ItemList, type ItemRound, reverseList, runItemRound } from '../rounds/item-round.ts';
import { listedOnlyIn } from '../rounds/listed-items.ts';
import type { StateSync, SyncProblem, SyncRound } from '../state-sync.ts';
import { planValues, type ValuePlan } from './value-plan.ts';

const OWNED: ItemList<MirroredQuotas> = { kind: 'quotas', codec: MirroredQuotas };
const RIGHTS = 'DescribeConfigs on the source cluster, and AlterConfigs on this one';
/** Shows whether the user may change quotas. It is only validated. */
const PROBE: QuotaAlteration = { entity: { user: null }, values: { producer_byte_rate: null } };

/** Copies the quotas of clients. One that somebody has set in the target stays. */
export const QUOTA_SYNC: StateSync = {
  name: 'quotas',
  everyMs: 5_000,

  async copy(clusters, round, call) {
    if (!round.link.copiesQuotas) return [];
    const scope = { target: clusters.target, list: OWNED };
    return await runItemRound(round, scope, (attempt) => copyQuotas(clusters, attempt, call), call);
  },

  async differences(clusters, of, call) {
    const kind = 'quotas';
    if (of.link.copiesQuotas)
      return (await compareQuotas(clusters, of, call)).overridden.map((quota) => ({
        kind,
        message: `the source has the quota ${quotaText(quota)}, but this cluster has its own value`,
        remedy: 'to follow the source, remove the quota here',
      }));
    const { length } = await quotasOf(clusters.source, call);
    const remedy = `set them here, or add --quotas with moldau mirror edit, which needs ${RIGHTS}`;
    return length === 0 ? [] : [{ kind, message: `the mirror does not copy ${counted(length, 'quota')}`, remedy }];
  },

  async check({ source }, { asked }, call) {
    if (asked.copiesQuotas !== true) return;
    await quotasOf(source, call).catch((error: unknown) => {
      // `admit` deals with other failures.
      if (failureOf(error, call.signal).code === 'UNSUPPORTED_VERSION')
        throw new MoldauError(
          'INVALID_ARGUMENT',
          '--quotas cannot work: the source does not tell its quotas. Leave it out',
        );
    });
  },

  async admit({ source, target }, link, call) {
    if (!link.copiesQuotas) return link;
    try {
      await quotasOf(source, call);
      await target.admin().alterQuotas([PROBE], { ...call, validateOnly: true });
      return link;
    } catch (error) {
      const { code } = failureOf(error, call.signal);
      if (code !== 'CLUSTER_AUTHORIZATION_FAILED' && code !== 'UNSUPPORTED_VERSION') throw error;
      return { ...link, copiesQuotas: false };
    }
  },

  async removed({ source, target }, { link, oldStore }, call) {
    const listed = link.copiesQuotas ? (oldStore.get(OWNED, link.name)?.quotas ?? []) : [];
    return await listedOnlyIn({ having: target, lacking: source }, listed.map(quotaText), async (client) =>
      (await quotasOf(client, call)).map(quotaText),
    );
  },

  async reverse(_, reversal, call) {
    if (reversal.link.copiesQuotas) await reverseList(reversal, OWNED, call);
  },
};

async function copyQuotas(clusters: Clusters, round: ItemRound<MirroredQuotas>, call: Call): Promise<SyncProblem[]> {
  const compare = () => compareQuotas(clusters, round, call);
  const { set = [], removed = [] } = (await compareAndList(round, compare, (it) => it.quotas.map(quotaText))) ?? {};
  const changes = [...set.map((quota) => [quota, quota.value] as const), ...removed.map((it) => [it, null] as const)];
  if (changes.length === 0 || !(await round.mayChange())) return [];
  const guarded = await round.callToSet();
  const problems = await mapConcurrently(changes, async ([quota, value]): Promise<SyncProblem[]> => {
    try {
      const change = { entity: quotaEntityOf(quota.entity), values: { [quota.key]: value } };
      await alterQuotas(partsOf(clusters.target), [change], guarded);
      return [];
    } catch (error) {
      if (!(error instanceof PartialFailureError)) throw error;
      const why = error.outcomes[0]?.error?.message;
      return [{ topic: '', message: `the quota ${quotaText(quota)} is not copied: ${why}`, severity: 'harmless' }];
    }
  });
  return problems.flat();
}

async function compareQuotas(
  clusters: Clusters,
  { link, store }: Pick<SyncRound, 'link' | 'store'>,
  call: Call,
): Promise<ValuePlan<MirroredQuota> & MirroredQuotas> {
  await checkSource(clusters.source, link, call);
  const source = await quotasOf(clusters.source, call);
  const target = await quotasOf(clusters.target, call);
  // After the quotas: another copier records a value before it sets it.
  await store.refresh(call);
  const plan = planValues({ source, target, recorded: store.get(OWNED, link.name)?.quotas ?? [] }, keyOf);
  return { ...plan, quotas: [...plan.owned, ...plan.set] };
}

async function quotasOf(client: Client, call: Call): Promise<MirroredQuota[]> {
  return (await client.admin().describeQuotas({}, call)).flatMap(({ entity, values }) =>
    Object.entries(values).map(([key, value]) => ({ entity: quotaEntityParts('entity', entity), key, value })),
  );
}

/** For example `user "ann" producer_byte_rate=1000`. */
function quotaText(quota: MirroredQuota): string {
  return `${keyOf(quota)}=${quota.value}`;
}

function keyOf({ entity, key }: MirroredQuota): string {
  const parts = entity.map(({ type, name }) =>
    name === undefined ? `default ${type}` : `${type} ${JSON.stringify(name)}`,
  );
  return `${parts.join(' ')} ${key}`;
}
