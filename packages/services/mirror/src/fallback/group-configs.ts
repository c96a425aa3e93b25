import { closedGroupsValue, type GroupKind } from '@moldau/metadata';
import type { MirrorLink } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { configOf, isAnyCopy, isOfMoldau, setConfigs, sourceTopics, withConfigs } from '../cluster/topics.ts';

interface GroupFence {
  readonly link: MirrorLink;
  /** The kinds that are stopped. The others go on. */
  readonly closed: readonly GroupKind[];
  readonly note: (text: string) => void;
}

const KINDS = ['groups', 'queues'] as const;

/** Sets which groups a Moldau source stops in its closed topics. A failure is only noted: the last round finds it. */
export async function fenceGroups({ source }: Clusters, { link, closed, note }: GroupFence, call: Call): Promise<void> {
  const value = closedGroupsValue({ closed: link.groups, open: [...link.excludedGroups, ...link.movedGroups] });
  const wanted = KINDS.map((kind) => {
    const isClosed = closed.includes(kind) && link.groups.length > 0 && (kind === 'groups' || link.copiesQueues);
    return [`mirror.closed.${kind}`, isClosed ? value : undefined] as const;
  });
  try {
    const changed = (await withConfigs(source, await sourceTopics(source, link, call), call))
      .filter((topic) => isOfMoldau(topic) && !isAnyCopy(topic))
      .filter((topic) => ['', link.name].includes(configOf(topic, 'mirror.link')))
      .filter((topic) => wanted.some(([name, text = '']) => configOf(topic, name) !== text));
    await setConfigs(source, changed, () => Object.fromEntries(wanted), call);
  } catch (error) {
    const { message } = failureOf(error, call.signal);
    note(
      closed.length > 0
        ? `the source does not stop its ${closed.join(' and ')} (${message}): stop their programs yourself`
        : `the source may still stop groups in its read-only topics (${message}): run moldau topic config unset TOPIC mirror.closed.groups mirror.closed.queues there`,
    );
  }
}
