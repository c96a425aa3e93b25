/**
 * The configs with which a planned failover stops groups in its source. A value is a list of names, or prefixes followed by
 * `*`. Each begins with `+` for groups that are stopped, or `-` for exceptions.
 */
import type { ClusterImage } from '../image/cluster-image.ts';
import { topicConfigValue } from './resolve.ts';

export type GroupKind = 'groups' | 'queues';

export function closedGroupsValue(of: {
  readonly closed: readonly string[];
  readonly open: readonly string[];
}): string {
  return [...of.closed.map((each) => `+${escaped(each)}`), ...of.open.map((each) => `-${escaped(each)}`)].join(',');
}

/** Returns the value in force. It is empty unless the topic is stopped, so opening a topic opens it for groups too. */
export function closedGroups(image: ClusterImage, topic: string, kind: GroupKind): string {
  const isStopped = topicConfigValue(image, topic, 'mirror.state') === 'stopped';
  return isStopped ? topicConfigValue(image, topic, `mirror.closed.${kind}`) : '';
}

/** @param value of {@link closedGroups} */
export function closesGroup(value: string, groupId: string): boolean {
  if (value === '') return false;
  const names = (name: string): boolean =>
    value.split(',').some((each) => (each.endsWith('*') ? name.startsWith(each.slice(0, -1)) : name === each));
  return names(`+${escaped(groupId)}`) && !names(`-${escaped(groupId)}`);
}

function escaped(name: string): string {
  return name.replace(/[%,\s]/g, encodeURIComponent);
}
