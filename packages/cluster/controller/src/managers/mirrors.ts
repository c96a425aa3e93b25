/** Changes the record of a mirror, and in the same batch the configs by which leaders close its topics. */
import { RequestError, unreachable } from '@moldau/base';
import {
  afterTransition,
  announcedTakeovers,
  type ClusterImage,
  heapBytesOf,
  isInScope,
  MIRRORS_MAX,
  mirrorKey,
  NO_MIRROR_TARGET,
} from '@moldau/metadata';
import {
  type AlterMirrorRequest,
  type AlterMirrorResponse,
  type MetadataRecord,
  MirrorFence,
  MirrorRecord,
  type MirrorTransition,
} from '@moldau/proto';
import type { Decision, DecisionContext } from './decision.ts';
import { withinBudget } from './metadata-budget.ts';
import {
  closedTopics,
  fenceConfigs,
  followFence,
  hasAbandonedCopies,
  hasFence,
  liftFence,
  type MirrorChange,
} from './mirror-fences.ts';

/** Size of a record, which is written whole at each change. */
const RECORD_BYTES_MAX = 2 * 1024 * 1024;
/** A mirror that is no larger begins also beyond the budget, so that a failover can always fence its source. */
const SMALL_BYTES_MAX = 8 * 1024;
/** Generations follow the clocks of two clusters. This bound leaves room above any that is accepted. */
const GENERATION_AHEAD_MS_MAX = 100 * 365 * 86_400_000;
const NAME = /^[\w-]{1,63}$/;
const CLUSTER_ID_LENGTH_MAX = 255;

/** @throws RequestError */
export function alterMirror(
  image: ClusterImage,
  request: AlterMirrorRequest,
  wallMs: number,
): Decision<AlterMirrorResponse> {
  const nowMs = Math.floor(wallMs);
  const old = storedRecord(image, request);
  const change = changeOf(image, old, request, nowMs);
  const { record, opened = [] } = change;
  if (MirrorRecord.encode(record).length > RECORD_BYTES_MAX)
    throw new RequestError('POLICY_VIOLATION', `Mirror ${old.name} names too many topics. Use several mirrors.`);
  const stored = record === old ? [] : [...evicted(image, record), record];
  const records = stored.map((value): MetadataRecord => ({ record: { kind: 'mirror', value } }));
  return {
    records: request.validateOnly ? [] : [...records, ...fenceConfigs(image, change)],
    respond: (metadataOffset) => ({ metadataOffset, record, nowMs, openedTopics: opened }),
  };
}

/** Returns the decision, unless a large mirror would begin beyond the budget. Its later steps must not stop half-way. */
export function withinMirrorBudget(
  image: ClusterImage,
  request: AlterMirrorRequest,
  { decision, context }: { readonly decision: Decision<AlterMirrorResponse>; readonly context: DecisionContext },
): Decision<AlterMirrorResponse> {
  const { change } = request;
  if (change === undefined || change.kind === 'opening' || heapBytesOf(change) <= SMALL_BYTES_MAX) return decision;
  const isAdopted = change.kind === 'transition' && change.value.event === 'adopt';
  return isAdopted || !image.mirrors.has(mirrorKey(request)) ? withinBudget(image, decision, context) : decision;
}

/** @throws RequestError */
export function checkMirrorName({ name, peerClusterId }: Pick<MirrorRecord, 'name' | 'peerClusterId'>): void {
  if (!NAME.test(name) || peerClusterId.length > CLUSTER_ID_LENGTH_MAX)
    throw new RequestError('INVALID_REQUEST', 'The name of the mirror or the id of its peer is not valid.');
}

function storedRecord(image: ClusterImage, { name, peerClusterId, change }: AlterMirrorRequest): MirrorRecord {
  const { mirrors } = image;
  checkMirrorName({ name, peerClusterId });
  if (change?.kind !== 'opening') return mirrors.get(mirrorKey({ name, peerClusterId })) ?? { name, peerClusterId };
  const named = [...mirrors.values()].filter(
    (each) => each.name === name && ['', each.peerClusterId].includes(peerClusterId),
  );
  const found = named.filter((each) => hasFence(each) || hasAbandonedCopies(image, each));
  const [record] = found;
  if (record === undefined) {
    const advice = named.some(({ target }) => target?.phase === 'copying')
      ? `It copies into this one. If its source is gone: moldau mirror failover ${name} --force`
      : 'To open a topic that is read-only all the same: moldau topic config unset TOPIC mirror.state mirror.link';
    throw new RequestError('RESOURCE_NOT_FOUND', `mirror ${name} has no fence in this cluster. ${advice}`);
  }
  if (found.length === 1) return record;
  const peers = found.map((each) => each.peerClusterId).join(', ');
  throw new RequestError('INVALID_REQUEST', `several clusters have a mirror ${name}: name one of ${peers} with --peer`);
}

function changeOf(
  image: ClusterImage,
  old: MirrorRecord,
  { change }: AlterMirrorRequest,
  wallMs: number,
): MirrorChange {
  if (change === undefined) return { record: old };
  if (change.kind !== 'opening') {
    const timeoutMs = change.kind === 'transition' ? (change.value.move?.timeoutMs ?? 0) : 0;
    if ([change.value.generation, timeoutMs].some((ms) => ms < 0 || ms > wallMs + GENERATION_AHEAD_MS_MAX))
      throw new RequestError('INVALID_REQUEST', 'The generation or the timeout is out of range. Check the clocks.');
  }
  switch (change.kind) {
    case 'transition':
      return transit(image, old, change.value, wallMs);
    case 'fence':
      return followFence(image, old, { ...change.value, storedMs: wallMs });
    case 'opening':
      return liftFence(image, old, change.value.topics);
    default:
      return unreachable(change);
  }
}

/** Makes a transition of the target, and changes the fence that this cluster has from its time as the source. */
function transit(image: ClusterImage, old: MirrorRecord, asked: MirrorTransition, wallMs: number): MirrorChange {
  const { name, fence, target: before = NO_MIRROR_TARGET } = old;
  const target = afterTransition(before, asked, {
    name,
    wallMs,
    fenceGeneration: Math.max(0, ...[...image.mirrors.values()].map((each) => each.fence?.generation ?? 0)),
    announced: announcedTakeovers(image).get(old.peerClusterId) ?? 0,
  });
  if (target === before || target.turn === 0) return { record: old };
  const record = { ...old, target };
  const { scope, takeoverGeneration } = target;
  const generation = Math.max(takeoverGeneration, fence?.generation ?? 0);
  if (asked.event === 'fail-back') {
    if (generation > takeoverGeneration && fence?.state !== 'open' && before.phase !== 'failing-back')
      throw new RequestError('POLICY_VIOLATION', `mirror ${name} has had another failover since: run failback again`);
    const final = MirrorFence.create({ generation, scope, state: 'final' });
    return { record: { ...record, fence: final }, closed: closedTopics(image, final).writable };
  }
  const isReversed =
    asked.event === 'failed-back' ||
    (asked.event === 'adopt' && target.phase === 'copying' && generation === takeoverGeneration && generation > 0);
  // The generation stays, so that a late fence of the takeover has no effect.
  if (isReversed) return { record: { ...record, fence: MirrorFence.create({ generation, scope, state: 'open' }) } };
  if (asked.event !== 'opened' || target.phase !== 'taken-over' || fence === undefined) return { record };
  // Topics that the other cluster never had have been read-only since it took over.
  const { unfenced } = closedTopics(image, { ...fence, state: 'final' }, name);
  return { record, opened: unfenced.filter((topic) => isInScope(scope, topic)) };
}

/** Makes room for a new record by removing the oldest one that has no effect. */
function evicted({ mirrors }: ClusterImage, added: MirrorRecord): MirrorRecord[] {
  if (mirrors.size < MIRRORS_MAX || mirrors.has(mirrorKey(added))) return [];
  const age = ({ target, fence }: MirrorRecord): number => Math.max(target?.generation ?? 0, fence?.generation ?? 0);
  const [oldest] = [...mirrors.values()]
    .filter((each) => !hasFence(each) && (each.target?.phase ?? 'unspecified') === 'unspecified')
    .sort((left, right) => age(left) - age(right));
  if (oldest !== undefined) return [{ name: oldest.name, peerClusterId: oldest.peerClusterId }];
  throw new RequestError('POLICY_VIOLATION', `A cluster takes part in at most ${MIRRORS_MAX} mirrors. Delete some.`);
}
