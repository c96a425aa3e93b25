/**
 * The transitions of a mirror in its target.
 *
 *                  ┌───────────────force────────────────┐
 *     ──adopt──> copying ──begin──> handing-over ──commit, force──> opening ──opened──> taken-over
 *                 ^ ^ ^────abort────────┘                              │                    │
 *                 │ └──────────────opened, after a step────────────────┘                    │
 *                 └──failed-back── failing-back <──fail-back── (or no mirror yet) ──────────┘
 */
import { RequestError } from '@moldau/base';
import {
  type MirrorEvent,
  MirrorFence,
  type MirrorItemEpoch,
  type MirrorItemKind,
  type MirrorMove,
  type MirrorPhase,
  MirrorScope,
  MirrorTarget,
  type MirrorTransition,
} from '@moldau/proto';
import { matchesPattern } from './mirror-scope.ts';

/** Time after its deadline in which a handover may still commit. Later an operator may have opened the source. */
const COMMIT_GRACE_MS = 60_000;

export interface TransitionContext {
  readonly name: string;
  readonly wallMs: number;
  /** The highest generation of any fence in this cluster. */
  readonly fenceGeneration: number;
  /** The generation of the last takeover from the peer that this cluster has announced. */
  readonly announced: number;
}

/** `generation` is the one that a decision gets. */
type Context = TransitionContext & { readonly generation: number };

interface Rule {
  readonly from: readonly MirrorPhase[];
  /** Whether the turn stays, so that the runner's steps remain valid. */
  readonly keepsTurn?: boolean;
  /** Whether it also applies when it was asked for in an earlier turn. */
  readonly fitsAnyTurn?: boolean;
  readonly change: (old: MirrorTarget, asked: MirrorTransition, context: Context) => Partial<MirrorTarget>;
}

const AT_REST: readonly MirrorPhase[] = ['unspecified', 'copying', 'taken-over'];
const UNDER_WAY: readonly MirrorPhase[] = ['handing-over', 'opening', 'failing-back'];
const NO_FENCE = { wantedFence: undefined, isFenceDue: false };

const RULES: Readonly<Record<Exclude<MirrorEvent, 'unspecified'>, Rule>> = {
  adopt: { from: AT_REST, change: adopted },
  begin: {
    from: ['copying'],
    change: (old, { move }, context) => ({
      ...decided({ ...old, move }, 'closing', context),
      phase: 'handing-over',
      isComparing: false,
      deadlineMs: context.wallMs + (move?.timeoutMs ?? 0),
    }),
  },
  'close-groups': { from: ['handing-over'], change: (old, _, context) => decided(old, 'closed', context) },
  compare: { from: ['handing-over'], change: () => ({ isComparing: true }) },
  'await-records': { from: ['handing-over'], change: () => ({ isComparing: false }) },
  commit: {
    from: ['handing-over'],
    change: (old, _, context) => {
      if (context.wallMs > old.deadlineMs + COMMIT_GRACE_MS)
        throw refusal(context, 'has passed the time of its failover');
      return committed(old, context);
    },
  },
  abort: {
    from: ['handing-over'],
    change: (old, _, context) => ({ ...decided(old, 'open', context), phase: 'copying' }),
  },
  force: {
    from: ['copying', 'handing-over', 'opening'],
    change: (old, { move }, context) => {
      if (old.phase === 'opening' && movesAll(old.move)) throw refusal(context, 'is failing over as a whole');
      const aborted = old.phase === 'handing-over' ? decided(old, 'open', context) : old;
      return committed({ ...aborted, move }, context);
    },
  },
  opened: { from: ['opening'], change: ({ move }) => ({ phase: movesAll(move) ? 'taken-over' : 'copying' }) },
  'fail-back': {
    from: ['unspecified', 'taken-over', 'failing-back'],
    change: (old, { scope, generation }, context) => {
      if (generation < old.takeoverGeneration)
        throw refusal(context, 'has failed over to this cluster since, so a failback would remove its newest records');
      return { ...newTerm(context), phase: 'failing-back', scope, takeoverGeneration: generation };
    },
  },
  'failed-back': { from: ['failing-back'], change: () => ({ phase: 'copying' }) },
  // A failback cannot end once the other cluster has deleted its mirror, or is gone.
  delete: { from: [...AT_REST, 'opening', 'failing-back'], change: () => ({ ...NO_FENCE, phase: 'unspecified' }) },
  // A command brings its own patience. A copier has no move, and goes on with the stored one.
  claim: {
    from: UNDER_WAY,
    change: (old, { move }, { wallMs }) =>
      move && old.move
        ? {
            move: { ...old.move, acceptsLoss: move.acceptsLoss, timeoutMs: move.timeoutMs },
            deadlineMs: wallMs + move.timeoutMs,
          }
        : {},
  },
  renew: { from: UNDER_WAY, keepsTurn: true, change: (_, __, { wallMs }) => ({ renewedMs: wallMs }) },
  release: { from: UNDER_WAY, change: () => ({}) },
  followed: {
    from: [...AT_REST, ...UNDER_WAY],
    keepsTurn: true,
    fitsAnyTurn: true,
    change: (old, { generation }) =>
      generation === (old.wantedFence?.generation ?? old.takeoverGeneration) ? { isFenceDue: false } : {},
  },
  // With a failure, no operator has seen that the source stays open, so it remains a problem.
  'leave-source': {
    from: ['copying', 'opening', 'taken-over'],
    keepsTurn: true,
    change: (_, { failure }) => ({ ...NO_FENCE, isFenceDue: failure !== '' }),
  },
  'raise-epoch': { from: [...AT_REST, ...UNDER_WAY], keepsTurn: true, fitsAnyTurn: true, change: withRaisedEpoch },
};

/** The target's part of a mirror that has none yet. */
export const NO_MIRROR_TARGET: MirrorTarget = MirrorTarget.create({});

/** Returns the state after a transition; the old one if it is asked for in another turn. @throws RequestError */
export function afterTransition(old: MirrorTarget, asked: MirrorTransition, context: TransitionContext): MirrorTarget {
  const { event, runner, failure } = asked;
  if (event === 'unspecified') throw new RequestError('INVALID_REQUEST', 'The transition of the mirror has no event.');
  const { from, keepsTurn, fitsAnyTurn, change } = RULES[event];
  if (asked.turn !== old.turn && !fitsAnyTurn) return old;
  if (!from.includes(old.phase)) throw refusal(context, PHASE_TEXTS[old.phase]);
  const { wallMs, fenceGeneration, announced } = context;
  const generation = Math.max(wallMs, 1 + Math.max(old.generation, asked.generation, fenceGeneration, announced));
  const next = { ...old, ...change(old, asked, { ...context, generation }) };
  if (keepsTurn) return next;
  const isRunning = isUnderWay(next) && event !== 'release' && event !== 'adopt';
  return { ...next, turn: old.turn + 1, runner, isRunning, renewedMs: wallMs, failure };
}

/** Whether a failover or a failback has begun and not ended. */
export function isUnderWay({ phase }: MirrorTarget): boolean {
  return UNDER_WAY.includes(phase);
}

export function movesAll(move: Pick<MirrorMove, 'topics' | 'groups'> | undefined): boolean {
  return move === undefined || move.topics.length + move.groups.length === 0;
}

export function itemEpochOf({ itemEpochs }: MirrorTarget, kind: MirrorItemKind): MirrorItemEpoch {
  return itemEpochs.find((each) => each.kind === kind) ?? { kind, epoch: 0, listOffset: -1 };
}

function withRaisedEpoch(old: MirrorTarget, { itemEpoch: asked }: MirrorTransition): Partial<MirrorTarget> {
  if (asked === undefined || asked.kind === 'unspecified')
    throw new RequestError('INVALID_REQUEST', 'The request does not say which epoch of the mirror to raise.');
  if (asked.epoch !== itemEpochOf(old, asked.kind).epoch + 1) return {};
  return { itemEpochs: [...old.itemEpochs.filter(({ kind }) => kind !== asked.kind), asked] };
}

/** Takes over what the link says: it is new or edited, or a command of an older version has changed it. */
function adopted(old: MirrorTarget, asked: MirrorTransition, context: Context): Partial<MirrorTarget> {
  const { phase, scope, move, movedTopics, movedGroups, generation: takeoverGeneration } = asked;
  if (phase !== 'copying' && phase !== 'opening' && phase !== 'taken-over')
    throw new RequestError('INVALID_REQUEST', `A mirror cannot begin in the phase ${phase}.`);
  const isCopying = phase === 'copying' || !movesAll(move);
  const continues =
    takeoverGeneration === old.takeoverGeneration &&
    old.phase === (isCopying ? 'copying' : 'taken-over') &&
    old.movedTopics.every((topic) => matchesPattern(movedTopics, topic));
  const begun = continues ? {} : { ...newTerm(context), ...(!isCopying && { endedTakeover: old.endedTakeover }) };
  return { ...begun, phase, scope, move, movedTopics, movedGroups, takeoverGeneration };
}

function newTerm({ generation, announced }: Context): Partial<MirrorTarget> {
  const unmoved = { movedTopics: [], movedGroups: [], move: undefined };
  return { ...NO_FENCE, ...unmoved, generation, term: generation, endedTakeover: announced };
}

function committed(old: MirrorTarget, context: Context): MirrorTarget {
  const next: MirrorTarget = { ...decided(old, 'final', context), phase: 'opening' };
  if (movesAll(old.move)) return { ...next, takeoverGeneration: context.generation };
  return {
    ...next,
    movedTopics: union(old.movedTopics, old.move?.topics),
    movedGroups: union(old.movedGroups, old.move?.groups),
  };
}

/** Returns the state with a new generation, in which the source closes this much of what moves. */
function decided(old: MirrorTarget, state: MirrorFence['state'], { generation }: Context): MirrorTarget {
  const scope = closedScope(old);
  if (scope === undefined) return { ...old, generation };
  const isMovedStep = state === 'final' && !movesAll(old.move);
  const wantedFence = MirrorFence.create({
    generation,
    term: old.term,
    scope,
    state: isMovedStep ? 'open' : state,
    movedTopics: union(old.wantedFence?.movedTopics ?? [], isMovedStep ? scope.topics : []),
  });
  return { ...old, generation, wantedFence, isFenceDue: true };
}

/** Returns what the source closes for the move; undefined for nothing. */
export function closedScope({ move, scope, movedTopics, movedGroups }: MirrorTarget): MirrorScope | undefined {
  if (move === undefined || scope === undefined || move.fences === false) return undefined;
  if (movesAll(move))
    return {
      ...scope,
      excludedTopics: union(scope.excludedTopics, movedTopics),
      excludedGroups: union(scope.excludedGroups, movedGroups),
    };
  const topics = move.topics.filter((topic) => !matchesPattern(movedTopics, topic));
  return topics.length === 0 ? undefined : MirrorScope.create({ topics });
}

function union(names: readonly string[], more: readonly string[] = []): string[] {
  return [...new Set([...names, ...more])];
}

const PHASE_TEXTS: Readonly<Record<MirrorPhase, string>> = {
  unspecified: 'is deleted',
  copying: 'copies into this cluster',
  'handing-over': 'is in the middle of a failover',
  opening: 'is in the middle of a failover',
  'taken-over': 'has failed over',
  'failing-back': 'is in the middle of a failback',
};

function refusal({ name }: TransitionContext, why: string): RequestError {
  return new RequestError('POLICY_VIOLATION', `mirror ${name} ${why}: see moldau mirror status ${name}`);
}
