/**
 * The configs with which a planned failover stops groups in its source. A value is a list of names, or prefixes followed by
 * `*`. Each begins with `+` for groups that are stopped, or `-` for exceptions.
 */

import { topicConfigValue } from '../configs/resolve.ts';
import type { ClusterImage } from '../image/cluster-image.ts';
import { closingMirrors, isMirrorCopy } from './mirror-records.ts';
import { matchesPattern } from './mirror-scope.ts';

export type GroupKind = 'groups' | 'queues';

export function closedGroupsValue(of: {
  readonly closed: readonly string[];
  readonly open: readonly string[];
}): string {
  return [...of.closed.map((each) => `+${escaped(each)}`), ...of.open.map((each) => `-${escaped(each)}`)].join(',');
}

/**
 * Returns the values in force, of the config and of fences, with spaces between them. There are none unless the topic is
 * stopped, so opening a topic opens it for groups too.
 */
export function closedGroups(image: ClusterImage, topic: string, kind: GroupKind): string {
  if (topicConfigValue(image, topic, 'mirror.state') !== 'stopped') return '';
  const ofFences = (isMirrorCopy(image, topic) ? [] : closingMirrors(image, topic)).flatMap(({ fence }) => {
    if (!fence?.scope?.groups.length || fence.state === 'open') return [];
    const { groups, excludedGroups, copiesQueues } = fence.scope;
    const isClosed = kind === 'queues' ? copiesQueues : fence.state !== 'closing';
    return isClosed ? closedGroupsValue({ closed: groups, open: excludedGroups }) : [];
  });
  return [topicConfigValue(image, topic, `mirror.closed.${kind}`), ...ofFences].join(' ').trim();
}

/** @param values of {@link closedGroups} */
export function closesGroup(values: string, groupId: string): boolean {
  if (values === '') return false;
  return values
    .split(' ')
    .map((value) => value.split(','))
    .some((items) => matchesPattern(items, `+${escaped(groupId)}`) && !matchesPattern(items, `-${escaped(groupId)}`));
}

function escaped(name: string): string {
  return name.replace(/[%,\s]/g, encodeURIComponent);
}
