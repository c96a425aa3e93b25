import type { Client, MoldauError } from '@moldau/client';
import { alterConfigs, partsOf } from '@moldau/client/parts';
import { type MirrorDifference, type MirroredGroupConfig, MirroredGroupConfigs } from '@moldau/proto';
import { type Call, type Clusters, failureOf, mapConcurrently } from '../../cluster/call.ts';
import { copiesGroup } from '../../cluster/link-scope.ts';
import { someNames } from '../../cluster/some-names.ts';
import { type ConfiguredTopic, declaredQueues, sourceTopics, withConfigs } from '../../cluster/topics.ts';
import { groupIdsOf, sourceQueues } from '../queues/queue-states.ts';
import { compareAndList, type ItemList, type ItemRound, reverseList, runItemRound } from '../rounds/item-round.ts';
import { listedOnlyIn } from '../rounds/listed-items.ts';
import { isOvertaken } from '../rounds/undisturbed-round.ts';
import type { StateSync, SyncRound } from '../state-sync.ts';
import { planValues } from './value-plan.ts';

const OWNED: ItemList<MirroredGroupConfigs> = { kind: 'group-configs', codec: MirroredGroupConfigs };
const NAME = 'configs of groups';

/** Copies the configs that are set on groups and queues. One that somebody has set in the target stays. */
export const GROUP_CONFIG_SYNC: StateSync = {
  name: NAME,
  everyMs: 5_000,

  async copy(clusters, round, call) {
    const { link, handover } = round;
    if (!link.copiesQueues || link.groups.length === 0) return [];
    const scope = { target: clusters.target, list: OWNED };
    const omissions = await runItemRound(round, scope, (attempt) => copyConfigs(clusters, attempt, call), call);
    // Outside a failover they are differences: a mirror without these rights has no problem.
    return described(omissions.filter(({ groupId }) => handover?.movesGroup(groupId))).map(({ message, remedy }) => ({
      topic: '',
      message: `${message}; ${remedy}`,
      severity: 'harmless',
    }));
  },

  async differences(clusters, of, call) {
    const originals = await withConfigs(clusters.source, await sourceTopics(clusters.source, of.link, call), call);
    const { changes, omissions } = await compare(clusters, of, originals, call);
    const rejected = of.link.copiesQueues
      ? await apply(clusters.target, changes, { ...call, validateOnly: true })
      : changes.map(({ groupId }) => ({ groupId, why: 'the mirror lacks --queues' }));
    return described([...omissions, ...rejected]);
  },

  async removed({ source, target }, { link, oldStore }, call) {
    const configs = link.copiesQueues ? (oldStore.get(OWNED, link.name)?.configs ?? []) : [];
    const groupIds = [...new Set(configs.map(({ groupId }) => groupId))].filter((id) => copiesGroup(link, id));
    const textOf = ({ groupId, name, value }: MirroredGroupConfig): string => `${name}=${value} of ${groupId}`;
    return await listedOnlyIn({ having: target, lacking: source }, configs.map(textOf), async (client) =>
      (await mapConcurrently(groupIds, (groupId) => configsOf(client, groupId, call))).flat().map(textOf),
    );
  },

  async reverse(_, reversal, call) {
    if (reversal.link.copiesQueues) await reverseList(reversal, OWNED, call);
  },
};

/** Without a value, the config is removed. */
type Change = Omit<MirroredGroupConfig, 'value'> & { readonly value: string | undefined };

/** Why a config of a group is not copied. */
interface Omission {
  readonly groupId: string;
  readonly why: string;
}

interface Comparison {
  readonly changes: Change[];
  readonly configs: MirroredGroupConfig[];
  readonly omissions: Omission[];
}

async function copyConfigs(
  clusters: Clusters,
  round: ItemRound<MirroredGroupConfigs>,
  call: Call,
): Promise<Omission[]> {
  const read = () => compare(clusters, round, round.copies, call);
  const { changes = [], omissions = [] } = (await compareAndList(round, read, keysOf)) ?? {};
  if (changes.length === 0 || !(await round.mayChange())) return omissions;
  return [...omissions, ...(await apply(clusters.target, changes, await round.callToSet()))];
}

/** @param topics name the declared queues, which have configs before they have a worker or a state */
async function compare(
  clusters: Clusters,
  { link, store, handover }: Pick<SyncRound, 'link' | 'store' | 'handover'>,
  topics: readonly ConfiguredTopic[],
  call: Call,
): Promise<Comparison> {
  const { source, target } = clusters;
  const originals = await sourceTopics(source, link, call, () => handover !== undefined);
  const { offers, queues } = await sourceQueues(clusters, originals, call);
  // Kafka 3 has no configs of groups.
  const listed = offers === 'no-queues' ? [] : await source.admin().listGroups(call);
  const recorded = () => store.get(OWNED, link.name)?.configs ?? [];
  const known = new Set(recorded().map(({ groupId }) => groupId));
  const groupIds = [
    ...listed.map(({ groupId }) => groupId),
    ...groupIdsOf(queues),
    ...declaredQueues(topics),
    ...known,
  ];
  const omissions: Omission[] = [];
  const answers = await mapConcurrently(
    [...new Set(groupIds)].filter((id) => id !== '' && copiesGroup(link, id)),
    async (groupId) => {
      try {
        const wanted = await configsOf(source, groupId, call);
        if (wanted.length === 0 && !known.has(groupId)) return [];
        return [{ groupId, wanted, existing: await configsOf(target, groupId, call) }];
      } catch (error) {
        omissions.push(omissionOf(groupId, failureOf(error, call.signal)));
        return [];
      }
    },
  );
  const found = answers.flat();
  // After the configs: another copier records a value before it sets it.
  if (found.length > 0) await store.refresh(call);
  const wanted = found.flatMap((it) => it.wanted);
  // The copy of a declaration sets configs too, and those are the link's.
  const declared = new Set(declaredQueues(topics));
  const ofQueues = wanted.filter(({ groupId }) => declared.has(groupId));
  const { set, removed, owned, overridden } = planValues(
    { source: wanted, target: found.flatMap((it) => it.existing), recorded: [...recorded(), ...ofQueues] },
    ({ groupId, name }) => JSON.stringify([groupId, name]),
  );
  for (const { groupId, name } of overridden) omissions.push({ groupId, why: `this cluster has its own ${name}` });
  const compared = new Set(found.map(({ groupId }) => groupId));
  return {
    changes: [...set, ...removed.map((config) => ({ ...config, value: undefined }))],
    configs: [...owned, ...recorded().filter(({ groupId }) => !compared.has(groupId)), ...set],
    omissions,
  };
}

async function apply(
  target: Client,
  changes: readonly Change[],
  call: Call & { validateOnly?: true },
): Promise<Omission[]> {
  const omissions: Omission[] = [];
  await mapConcurrently(changes, async ({ groupId, name, value }) => {
    try {
      await alterConfigs(partsOf(target), [{ type: 'group', name: groupId, setting: name, value }], call);
    } catch (error) {
      omissions.push(omissionOf(groupId, failureOf(error, call.signal)));
    }
  });
  return omissions;
}

function described(omissions: readonly Omission[]): MirrorDifference[] {
  return [...Map.groupBy(omissions, ({ why }) => why)].map(([why, same]) => ({
    kind: NAME,
    message: `configs of ${someNames([...new Set(same.map(({ groupId }) => groupId))].sort())} are not copied: ${why}`,
    remedy: 'compare and set them with moldau group config',
  }));
}

/** @throws the error if it may pass, so that a planned failover does not go on without the config */
function omissionOf(groupId: string, error: MoldauError): Omission {
  if (error.retriable || isOvertaken(error)) throw error;
  const rights = 'the mirror needs DescribeConfigs on the groups in the source, and AlterConfigs on them here';
  return { groupId, why: error.code === 'GROUP_AUTHORIZATION_FAILED' ? rights : error.message };
}

async function configsOf(client: Client, groupId: string, call: Call): Promise<MirroredGroupConfig[]> {
  const [found] = await client.admin().describeConfigs([{ type: 'group', name: groupId }], call);
  return (
    found?.entries.flatMap(({ source, name, value }) => (source === 'group' ? { groupId, name, value } : [])) ?? []
  );
}

function keysOf({ configs }: MirroredGroupConfigs): string[] {
  return configs.map(({ groupId, name, value }) => JSON.stringify([groupId, name, value]));
}
