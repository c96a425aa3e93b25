/**
 * The source's side of a failover. A fence names patterns, and the controller keeps their topics at `mirror.state=stopped`:
 * it sets that with the fence, refuses to unset it, and creates no writable topic under a closed pattern.
 */
import { RequestError } from '@moldau/base';
import {
  announcedTakeovers,
  type ClusterImage,
  closesTopic,
  closingMirrors,
  copyingMirror,
  isInScope,
  isMirrorCopy,
  isUndecided,
  matchesPattern,
  mirrorKey,
  topicConfigValue,
  topicMirrorState,
  unmatchedPattern,
} from '@moldau/metadata';
import type { ConfigChange, MetadataRecord, MirrorFence, MirrorRecord } from '@moldau/proto';
import { FAILOVER_POINT_CONFIG, takeoverValue } from '@moldau/settings';

/** A new record, and the topics that it closes and opens. */
export interface MirrorChange {
  readonly record: MirrorRecord;
  readonly closed?: readonly string[];
  readonly opened?: readonly string[];
}

/** Follows a decision of the target, unless a later one is known. @throws RequestError */
export function followFence(image: ClusterImage, old: MirrorRecord, wanted: MirrorFence): MirrorChange {
  if (wanted.state === 'unspecified' || !wanted.scope?.topics.length)
    throw new RequestError('INVALID_REQUEST', 'A fence needs a state and topics.');
  if (old.fence !== undefined && isOutdated(wanted, old.fence)) return { record: old };
  // A mirror that was deleted and made again knows nothing of the earlier one's topics, so they stay closed.
  const before = old.fence?.term === wanted.term ? old.fence : undefined;
  const asked = withoutMoved({ ...wanted, openedTopics: [] }, before?.openedTopics ?? []);
  const { writable, stopped } = closedTopics(image, asked);
  if (!isUndecided(asked) && hasTakenBack(image, old, { generation: asked.generation, topics: writable }))
    return { record: { ...old, fence: { ...asked, state: 'open', movedTopics: [], keptTopics: [] } } };
  const wasMoved = new Set(before?.movedTopics);
  const kept = new Set(before?.keptTopics);
  const held = before && isUndecided(before) ? closedTopics(image, before).stopped : [];
  const own = new Set(held.filter((topic) => !kept.has(topic) && !wasMoved.has(topic)));
  const keptTopics = isUndecided(asked) ? stopped.filter((topic) => !own.has(topic) && !wasMoved.has(topic)) : [];
  for (const topic of keptTopics) {
    const [rival] = otherMirrors(image, old, topic);
    if (rival === undefined) continue;
    const message = `topic ${topic} is closed for mirror ${rival.name} of cluster ${rival.peerClusterId}, so two clusters would accept its records`;
    throw new RequestError('POLICY_VIOLATION', message);
  }
  return {
    record: { ...old, fence: { ...asked, keptTopics } },
    // A topic of an earlier step may have come back by another mirror.
    closed: writable.filter((topic) => !wasMoved.has(topic)),
    opened: [...own].filter((topic) => !closesTopic(asked, topic) && otherMirrors(image, old, topic).length === 0),
  };
}

/** Opens some topics, or all with the patterns. The generation stays, so the same decision does not close them again. */
export function liftFence(image: ClusterImage, old: MirrorRecord, patterns: readonly string[]): MirrorChange {
  const { fence, target, name } = old;
  if (fence === undefined) return { record: old };
  // The fence excludes the topics that a step has closed by their config, below level 18.
  const wide = { ...fence, scope: fence.scope && { ...fence.scope, excludedTopics: [] } };
  const stopped = new Set([...closedTopics(image, fence).stopped, ...closedTopics(image, wide, name).unfenced]);
  const free = [...stopped].filter((topic) => otherMirrors(image, old, topic).length === 0);
  const isFailingBack = target?.phase === 'failing-back';
  if (patterns.length === 0) {
    const ended = isFailingBack
      ? ({ ...target, phase: 'unspecified', turn: target.turn + 1, isRunning: false } as const)
      : target;
    const lifted = { ...withoutMoved(fence, fence.movedTopics), state: 'open', keptTopics: [] } as const;
    return { record: { ...old, target: ended, fence: lifted }, opened: free };
  }
  if (isUndecided(fence) || isFailingBack)
    throw new RequestError('POLICY_VIOLATION', `mirror ${name} is failing over or back: wait, or open all its topics`);
  const unknown = unmatchedPattern(patterns, free);
  if (unknown !== undefined)
    throw new RequestError('INVALID_REQUEST', `no topic ${unknown} is closed by mirror ${name} alone`);
  const opened = free.filter((topic) => matchesPattern(patterns, topic));
  const scope = fence.scope && { ...fence.scope, excludedTopics: [...fence.scope.excludedTopics, ...opened] };
  return { record: { ...old, fence: { ...withoutMoved(fence, opened), scope } }, opened };
}

function withoutMoved(fence: MirrorFence, opened: readonly string[]): MirrorFence {
  const isOpened = (topic: string): boolean => matchesPattern(opened, topic);
  return {
    ...fence,
    movedTopics: fence.movedTopics.filter((topic) => !isOpened(topic)),
    openedTopics: [...fence.openedTopics, ...fence.movedTopics.filter(isOpened)],
  };
}

/** Whether a failback was given up by a command that has not made all its topics writable. */
export function hasAbandonedCopies(image: ClusterImage, { name, target }: MirrorRecord): boolean {
  const isOwn = (topic: string): boolean =>
    isInScope(target?.scope, topic) &&
    isMirrorCopy(image, topic) &&
    topicConfigValue(image, topic, 'mirror.link') === name;
  return target?.phase === 'unspecified' && [...image.topics.values()].some((topic) => isOwn(topic.name));
}

export function hasFence({ fence }: MirrorRecord): boolean {
  return fence !== undefined && (fence.state !== 'open' || fence.movedTopics.length > 0);
}

/** Returns the topics that the fence names, without copies. `unfenced`: stopped for this link, but in no stored fence. */
export function closedTopics(
  image: ClusterImage,
  fence: MirrorFence,
  link?: string,
): Readonly<Record<'writable' | 'stopped' | 'unfenced', readonly string[]>> {
  const names = [...image.topics.values()].map(({ name }) => name).filter((name) => closesTopic(fence, name));
  const stopped = names.filter((name) => topicMirrorState(image, name) === 'stopped' && !isMirrorCopy(image, name));
  return {
    writable: names.filter((name) => topicMirrorState(image, name) === 'none'),
    stopped,
    unfenced: stopped.filter(
      (name) => topicConfigValue(image, name, 'mirror.link') === link && closingMirrors(image, name).length === 0,
    ),
  };
}

export function fenceConfigs(
  image: ClusterImage,
  { record, closed = [], opened = [] }: MirrorChange,
): MetadataRecord[] {
  const config = (resourceName: string, name: string, value?: string): MetadataRecord => ({
    record: { kind: 'config', value: { resourceType: 'topic', resourceName, name, value } },
  });
  return [
    // A copy that was opened by hand still names its source.
    ...closed.filter((topic) => isMirrorCopy(image, topic)).map((topic) => config(topic, 'mirror.source.topic.id')),
    ...closed.flatMap((topic) => [config(topic, 'mirror.state', 'stopped'), config(topic, 'mirror.link', record.name)]),
    ...opened.flatMap((topic) => [config(topic, 'mirror.state'), config(topic, 'mirror.link')]),
  ];
}

/** Returns why a writable topic of this name cannot be created. Programs may have stayed behind in an old source. */
export function newTopicProblem(image: ClusterImage, topic: string): RequestError | undefined {
  const mirror = copyingMirror(image, topic);
  if (!mirror?.target?.takeoverGeneration) return fenceProblem(image, topic);
  const message = `Cluster ${mirror.peerClusterId} has taken over the names of mirror ${mirror.name}: create ${topic} there. For a topic of this cluster alone, first run moldau mirror edit ${mirror.name} --exclude-topics.`;
  return new RequestError('POLICY_VIOLATION', message);
}

function fenceProblem(image: ClusterImage, topic: string): RequestError | undefined {
  const [mirror] = closingMirrors(image, topic);
  if (mirror === undefined) return undefined;
  const reason = isUndecided(mirror.fence) ? 'has deleted the mirror or is gone for good' : 'is gone for good';
  const message = `Topic ${topic} is closed here by a failover of mirror ${mirror.name}. Use cluster ${mirror.peerClusterId}. If that ${reason}, run moldau mirror open ${mirror.name} here.`;
  return new RequestError('POLICY_VIOLATION', message);
}

/** Returns why a change of configs must not make the topic writable. */
export function openingProblem(
  { before, after }: Readonly<Record<'before' | 'after', ClusterImage>>,
  topic: string,
): RequestError | undefined {
  if (topicMirrorState(before, topic) === 'none' || topicMirrorState(after, topic) !== 'none') return undefined;
  const isFailingBack = closingMirrors(before, topic).some(({ target }) => target?.phase === 'failing-back');
  return isMirrorCopy(before, topic) && !isFailingBack ? undefined : fenceProblem(before, topic);
}

/** Whoever closes topics by their config relies on that. So an abort must leave them closed. */
export function keptByConfigs({ mirrors }: ClusterImage, changes: readonly ConfigChange[]): MetadataRecord[] {
  const stopped = changes.flatMap((it) =>
    it.name === 'mirror.state' && it.value === 'stopped' ? it.resourceName : [],
  );
  return [...mirrors.values()].flatMap(({ fence, ...rest }): MetadataRecord[] => {
    const added = isUndecided(fence) ? stopped.filter((topic) => closesTopic(fence, topic)) : [];
    if (fence === undefined || added.length === 0) return [];
    const keptTopics = [...new Set([...fence.keptTopics, ...added])];
    return [{ record: { kind: 'mirror', value: { ...rest, fence: { ...fence, keptTopics } } } }];
  });
}

/**
 * Anyone who may close one topic can store a fence under any name. So the generation of another term counts only if its
 * fence names all these topics, which took the rights to them.
 */
function isOutdated({ generation, term, scope }: MirrorFence, stored: MirrorFence): boolean {
  const isNamed = (pattern: string): boolean => matchesPattern(stored.scope?.topics ?? [], pattern);
  return generation <= stored.generation && (term === stored.term || (scope?.topics ?? []).every(isNamed));
}

function otherMirrors(image: ClusterImage, own: MirrorRecord, topic: string): MirrorRecord[] {
  return closingMirrors(image, topic).filter((each) => mirrorKey(each) !== mirrorKey(own));
}

/** Whether the topics have come back since that generation: by another mirror, or by commands of an older version. */
function hasTakenBack(
  image: ClusterImage,
  { peerClusterId }: MirrorRecord,
  { generation, topics }: { readonly generation: number; readonly topics: readonly string[] },
): boolean {
  const isFromPeer = (topic: string): boolean =>
    takeoverValue(topicConfigValue(image, topic, FAILOVER_POINT_CONFIG.name))?.clusterId === peerClusterId;
  return (announcedTakeovers(image).get(peerClusterId) ?? 0) > generation && topics.some(isFromPeer);
}
