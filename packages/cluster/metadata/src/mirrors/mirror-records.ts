/** What the records of mirrors mean for a cluster (docs/design/mirror.md#state). */
import { listValue, RequestError, utcText } from '@moldau/base';
import type { MirrorFence, MirrorGuard, MirrorMove, MirrorRecord, MirrorTarget } from '@moldau/proto';
import { TAKEOVERS_CONFIG, takeoverValue } from '@moldau/settings';
import { topicConfigValue } from '../configs/resolve.ts';
import { type ClusterImage, mirrorKey } from '../image/cluster-image.ts';
import { isInternalTopic, MIRRORS_TOPIC } from '../topic-name.ts';
import { isInScope, matchesPattern, matchesTopicPattern } from './mirror-scope.ts';
import { itemEpochOf, movesAll } from './transitions.ts';

/** Records in a cluster. The creation of a topic looks at each. */
export const MIRRORS_MAX = 1_000;

/** Whether the peer has yet to decide about the failover. */
export function isUndecided(fence: MirrorFence | undefined): boolean {
  return fence?.state === 'closing' || fence?.state === 'closed';
}

export function closesTopic(fence: MirrorFence | undefined, topic: string): boolean {
  if (fence === undefined || isInternalTopic(topic)) return false;
  return matchesTopicPattern(fence.movedTopics, topic) || (fence.state !== 'open' && isInScope(fence.scope, topic));
}

/** Returns the mirrors whose fence names the topic, unless this cluster has since taken it over by another mirror. */
export function closingMirrors({ mirrors }: ClusterImage, topic: string): MirrorRecord[] {
  const all = [...mirrors.values()];
  const isBack = ({ generation }: MirrorFence): boolean =>
    all.some(({ target }) => target && target.term > generation && hasTakenOver(target, topic));
  return all.filter(({ fence }) => fence && closesTopic(fence, topic) && (isUndecided(fence) || !isBack(fence)));
}

/** Also true after the mirror is deleted, which keeps its generations. */
function hasTakenOver({ phase, term, takeoverGeneration, scope, movedTopics }: MirrorTarget, topic: string): boolean {
  const isWhole = phase === 'taken-over' || takeoverGeneration > term;
  return matchesTopicPattern(movedTopics, topic) || (isWhole && isInScope(scope, topic));
}

/** Returns the mirror that would copy a topic of this name into this cluster. */
export function copyingMirror(image: ClusterImage, topic: string): MirrorRecord | undefined {
  return [...image.mirrors.values()].find(
    ({ name, target }) =>
      target !== undefined &&
      isCopying(target) &&
      isInScope(target.scope, topic) &&
      !matchesTopicPattern(target.movedTopics, topic) &&
      // A command of an older version may have ended the mirror without its record.
      linksWithCopies(image).has(name),
  );
}

/** A failover of some topics leaves the others to the mirror, also while it opens them, or was interrupted there. */
function isCopying({ phase, move }: MirrorTarget): boolean {
  return phase === 'copying' || phase === 'handing-over' || (phase === 'opening' && !movesAll(move));
}

/** The result for each state of the configs, since one request may name many topics. */
const copyingLinks = new WeakMap<ClusterImage['configs'], ReadonlySet<string | undefined>>();

function linksWithCopies({ configs }: ClusterImage): ReadonlySet<string | undefined> {
  const copies = () => [...configs.values()].filter(({ values }) => values.get('mirror.state') === 'mirroring');
  const links = copyingLinks.get(configs) ?? new Set(copies().map(({ values }) => values.get('mirror.link')));
  copyingLinks.set(configs, links);
  return links;
}

/** Whether the topic is a copy. No fence applies to one: only its own mirror can make it writable. */
export function isMirrorCopy(image: ClusterImage, topic: string): boolean {
  return topicConfigValue(image, topic, 'mirror.source.topic.id') !== '';
}

/** Returns the generation of the last takeover that this cluster has announced, by the id of the other cluster. */
export function announcedTakeovers(image: ClusterImage): Map<string, number> {
  const generations = new Map<string, number>();
  const items = listValue(topicConfigValue(image, MIRRORS_TOPIC, TAKEOVERS_CONFIG.name));
  for (const { clusterId, numbers } of items.flatMap((item) => takeoverValue(item) ?? []))
    generations.set(clusterId, Math.max(numbers[0] ?? 0, generations.get(clusterId) ?? 0));
  return generations;
}

/** Refuses a step of a command that is late, or has lost a race. @throws RequestError */
export function checkMirrorGuard({ mirrors }: ClusterImage, guard: MirrorGuard | undefined): void {
  const target = guard && mirrors.get(mirrorKey(guard))?.target;
  if (guard === undefined || target === undefined) return;
  const { name, turn, itemEpoch } = guard;
  if (target.turn > turn) {
    const message = `another command has changed mirror ${name} meanwhile: see moldau mirror status ${name}`;
    throw new RequestError('POLICY_VIOLATION', message);
  }
  if (itemEpoch !== undefined && itemEpochOf(target, itemEpoch.kind).epoch > itemEpoch.epoch)
    throw new RequestError('INVALID_UPDATE_VERSION', `mirror ${name} has read its source again since this request`);
}

/**
 * Whether a mirror's write of a position comes too late, because a failover may have compared the group for the last time. The
 * expected position does not show that: the source may have been reset to it since.
 */
export function isLatePosition({ mirrors }: ClusterImage, groupId: string, guard: MirrorGuard | undefined): boolean {
  const target = guard && mirrors.get(mirrorKey(guard))?.target;
  if (guard === undefined || target === undefined || target.turn <= guard.turn) return false;
  const { phase, move, movedGroups, isComparing } = target;
  if (matchesPattern(movedGroups, groupId)) return true;
  if (phase === 'copying' || (phase === 'handing-over' && !isComparing)) return false;
  const isStep = (phase === 'handing-over' || phase === 'opening') && !movesAll(move);
  return !isStep || matchesPattern(move?.groups ?? [], groupId);
}

/** Says that the peer has taken topics over from this cluster; undefined if it has not, or if a failback has begun since. */
export function closedSourceText({
  name,
  peerClusterId,
  target,
  fence,
}: MirrorRecord): { readonly summary: string; readonly nextStep: string } | undefined {
  if (fence === undefined || (target?.term ?? 0) > fence.generation) return undefined;
  if (fence.state === 'final')
    return {
      summary: `cluster ${peerClusterId} has taken over by a failover of mirror ${name}, whose topics are read-only here since ${utcText(fence.storedMs)}`,
      nextStep: `to make this cluster its standby, run moldau mirror failback ${name} here, with that cluster as --source`,
    };
  if (fence.state !== 'open' || fence.movedTopics.length === 0) return undefined;
  return {
    summary: `cluster ${peerClusterId} has taken over some topics of mirror ${name}, which are read-only here`,
    nextStep: `see moldau mirror status ${name} there`,
  };
}

/** Time without progress after which a transition is a problem. A copier takes over well within it. */
const STALLED_MS = 30_000;

/** Returns what an operator must know about a mirror's failover, and what to do. */
export function failoverProblems(
  { name, peerClusterId, target, fence }: MirrorRecord,
  wallMs: number,
): { readonly summary: string; readonly nextStep: string }[] {
  const problems: { summary: string; nextStep: string }[] = [];
  // A time in the future must not hide the problem.
  const isStalled = (sinceMs: number): boolean => Math.abs(wallMs - sinceMs) > STALLED_MS;
  if (fence !== undefined && isUndecided(fence) && isStalled(fence.storedMs))
    problems.push({
      summary: `a failover of mirror ${name} has closed topics here, and cluster ${peerClusterId} has not ended it`,
      nextStep: `see moldau mirror status ${name} there. If that cluster has deleted the mirror or is gone for good, run moldau mirror open ${name} here`,
    });
  if (target === undefined || (target.isRunning && target.failure === '' && !isStalled(target.renewedMs)))
    return problems;
  const { phase, failure, wantedFence, isFenceDue } = target;
  if (phase === 'handing-over' || phase === 'opening' || phase === 'failing-back') {
    const isFailback = phase === 'failing-back';
    problems.push({
      summary: `the ${isFailback ? 'failback' : 'failover'} of mirror ${name} has not ended${failure && ` (${failure})`}`,
      nextStep: isFailback
        ? `run moldau mirror failback ${name} again, with the cluster that took over as --source`
        : repeatText(name, target.move),
    });
  } else if (isFenceDue && wantedFence === undefined) {
    problems.push({
      summary: `the old source of mirror ${name} accepts records, and cannot be fenced: it is Apache Kafka, or below level 18 of metadata.version`,
      nextStep: 'stop its producers, and then repeat the failover with --force --no-fence',
    });
  } else if (isFenceDue) {
    const copier = `keep moldau mirror run ${name} running, with AlterConfigs on the source's topics`;
    problems.push(
      failure === '' || wantedFence?.state === 'final'
        ? {
            summary: `the old source of mirror ${name} is not fenced yet, so it may accept records`,
            nextStep: `${copier}. If the source is gone for good, repeat the failover with --force --no-fence`,
          }
        : {
            summary: `a failover of mirror ${name} was given up, but its source may still be read-only`,
            nextStep: copier,
          },
    );
  }
  return problems;
}

/** Names all the flags of a failover. Without them, its repetition would wait for a lost source, or be another failover. */
function repeatText(name: string, move: MirrorMove | undefined): string {
  const flags = [
    ...(['topics', 'groups'] as const).map((kind) => (move?.[kind].length ? ` --${kind} ${move[kind].join()}` : '')),
    move?.isForced ? ' --force' : '',
    move?.fences === undefined ? '' : move.fences ? ' --fence' : ' --no-fence',
    move?.acceptsLoss ? ' --accept-loss' : '',
  ];
  const otherwise = move?.isForced ? '' : '. If the source is gone, add --force';
  return `run moldau mirror failover ${name}${flags.join('')} again${otherwise}`;
}
