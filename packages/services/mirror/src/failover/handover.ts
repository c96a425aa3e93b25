/** The first half of a planned failover: closes the source, and waits until the target has all that the source has. */

import { present } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { delay, partsOf } from '@moldau/client/parts';
import { closedScope, matchesPattern, movesAll } from '@moldau/metadata';
import { MirrorFence, type MirrorMove, type MirrorProblem } from '@moldau/proto';
import { type Call, type Clusters, failureOf, mapConcurrently } from '../cluster/call.ts';
import { endOffsets } from '../cluster/end-offsets.ts';
import { findOrphans } from '../cluster/hidden-topics.ts';
import { unmoved } from '../cluster/link-scope.ts';
import { tooOldError } from '../cluster/too-old.ts';
import { type ConfiguredTopic, configOf, isAnyCopy, isOfMoldau, listCopies, targetTopics } from '../cluster/topics.ts';
import { HandoverCheck, type HandoverProblem } from '../compare/handover-check.ts';
import { copyFindings, findingText } from '../history/findings.ts';
import { agrees } from '../link/adoption.ts';
import { type Runner, type SourceFence, topicFilter } from '../link/move.ts';
import { STATE_SYNCS } from '../sync/state-syncs.ts';
import { applyTopicPlan, compareTopics } from '../sync/topics/topic-sync.ts';
import { PlainFence } from './plain-fence.ts';
import { awaitStoredPoint } from './point-wait.ts';
import { recordFence, SourceRecord } from './source-record.ts';

const RECHECK_MS = 100;
const STATE_RECHECK_MS = 250;
const ENDS_MS_MAX = 3_000;
/** Time for which positions wait for the consistent point, if a later round can copy them too. */
const POINT_MS = 1_500;
/** Shortest timeout of the calls that open the source again. */
const ABORT_MS_MIN = 5_000;

export class Handover {
  readonly #runner: Runner & Clusters;
  readonly #move: MirrorMove;
  readonly #moves: (topic: string) => boolean;
  readonly #check: HandoverCheck;
  readonly #record: SourceRecord | undefined;
  readonly #fence: SourceFence;
  #copies: readonly ConfiguredTopic[] = [];
  /** The topics of the source that move. */
  #topics: ReadonlySet<string> = new Set();
  /** The topics that cannot be copied. */
  #blocked: ReadonlySet<string> = new Set();

  private constructor(runner: Runner & Clusters, move: MirrorMove, record: SourceRecord | undefined) {
    this.#runner = runner;
    this.#move = move;
    this.#moves = topicFilter(move);
    this.#check = new HandoverCheck(runner, this.#moves);
    this.#record = record;
    this.#fence = record ? recordFence(runner, record) : new PlainFence(runner, move);
  }

  /** @throws MoldauError */
  static async open({ source, ...rest }: Runner, move: MirrorMove, call: Call): Promise<Handover> {
    const runner = { ...rest, source: present(source, 'the source of a planned failover') };
    const { control, store, name } = runner;
    const isFenced = closedScope({ ...control.state, move }) !== undefined;
    return new Handover(runner, move, isFenced ? await SourceRecord.open(runner, store.link(name), call) : undefined);
  }

  /**
   * Stores the handover, unless something refuses it anyway, which must not interrupt the producers.
   *
   * @returns false if another process was faster
   * @throws MoldauError
   */
  async begin(call: Call): Promise<boolean> {
    const [{ control }, move] = [this.#runner, this.#move];
    const guarded = control.guarded(call);
    await this.#completeTopics(guarded);
    await this.#compare({ isFinal: false }, guarded);
    const generation = this.#record?.generation ?? 0;
    const { term } = control.state;
    const scope = closedScope({ ...control.state, move });
    if (scope !== undefined && this.#record === undefined && move.fences === undefined)
      throw handoverError(
        'records that a producer still writes to the source would be lost. Add --fence, which closes its topics by an ACL',
        NO_FENCE,
      );
    const value = MirrorFence.create({ generation: generation + 1, term, scope, state: 'closing' });
    try {
      await this.#record?.alter({ change: { kind: 'fence', value }, validateOnly: true }, call);
    } catch (error) {
      throw unfencedError(failureOf(error, call.signal));
    }
    // An interruption must wait for the response. Otherwise nobody aborts the handover, and a copier commits it.
    return await control.tryToFailOver('begin', { move, generation }, { ...call, signal: undefined });
  }

  /** Commits the stored handover, or aborts it. @throws MoldauError */
  async decide(call: Call): Promise<void> {
    const { control, store, name } = this.#runner;
    try {
      await this.#awaitEqualSides(call);
      await store.refresh(call);
      if (!agrees(store.link(name), { ...control.state, phase: 'copying' })) throw control.overtaken();
      await control.proceed('commit', call);
    } catch (error) {
      await this.abort(failureOf(error, undefined).message, call);
      throw error;
    }
  }

  /** Also works after an interruption, so it ignores the signal. */
  async abort(failure: string, { timeoutMs }: Call): Promise<void> {
    const { isOwn, state } = this.#runner.control;
    if (isOwn && state.phase === 'handing-over')
      await this.#fence.abort(failure, { timeoutMs: Math.max(timeoutMs, ABORT_MS_MIN) });
  }

  async #awaitEqualSides(call: Call): Promise<void> {
    const { control, target, note } = this.#runner;
    const { clock, timers } = partsOf(target).ports;
    const { acceptsLoss, timeoutMs } = this.#move;
    if (control.remainingMs < 0) throw handoverError('the command was interrupted, and its time is over: run it again');
    const deadlineMs = clock.nowMs() + control.remainingMs;
    if (this.#copies.length === 0) await this.#completeTopics(control.guarded(call));
    for (;;) {
      let lag = await this.#lag(call);
      // Queues stop with the producers, since their jobs may write to the topics. Consumers get time to read to the end.
      if (lag === undefined && movesAll(this.#move) && control.state.wantedFence?.state === 'closing') {
        await control.proceed('close-groups', call);
        lag = await this.#lag(call);
      }
      if (lag !== undefined && control.state.isComparing) await control.proceed('await-records', call);
      const problems = lag === undefined ? await this.#compareAlone(call) : [];
      const pending = problems.find((it) => it.severity === 'pending' && (it.isOfRecords || !acceptsLoss));
      if (pending?.isOfRecords) lag = problemText(pending);
      // The comparison takes time, in which an operator may have opened the source.
      else if (pending === undefined) lag ??= await this.#lag(call);
      const obstacle =
        lag === undefined ? pending && problemText(pending) : `${lag}: stop the producers, allow more time`;
      if (obstacle === undefined) {
        for (const problem of problems) note(problemText(problem));
        return;
      }
      if (clock.nowMs() >= deadlineMs)
        throw handoverError(`after ${timeoutMs} ms ${obstacle}`, lag === undefined ? '--accept-loss' : '--force');
      await delay(timers, lag === undefined ? STATE_RECHECK_MS : RECHECK_MS, call.signal);
    }
  }

  /** Makes what may be the last comparison, in a turn in which no copier can undo it. */
  async #compareAlone(call: Call): Promise<HandoverProblem[]> {
    const { control } = this.#runner;
    if (!control.state.isComparing) await control.proceed('compare', call);
    await this.#completeTopics(control.guarded(call));
    return await this.#compare({ isFinal: true }, control.guarded(call));
  }

  /** Returns why the copies do not have the final ends of the source yet. */
  async #lag(call: Call): Promise<string | undefined> {
    const { control, target } = this.#runner;
    if (!control.isOwn) throw control.overtaken();
    const once = { ...call, timeoutMs: Math.min(call.timeoutMs, ENDS_MS_MAX) };
    const ends = await this.#fence.finalEnds(once).catch((error: unknown) => {
      const failure = failureOf(error, call.signal);
      if (failure.retriable || failure.code === 'TIMED_OUT') return failure.message;
      throw failure.message.startsWith(NOTHING) ? failure : unfencedError(failure);
    });
    if (typeof ends === 'string') return ends;
    const moving = this.#copies.filter(({ name }) => this.#moves(name));
    const { ends: copied } = await endOffsets(target, moving, once);
    const [key, end] = [...ends].find(([each, offset]) => copied.get(each) !== offset) ?? [];
    if (key === undefined) return undefined;
    if (copied.has(key)) return `the copy of ${key} ends at offset ${copied.get(key)}, the source at ${end}`;
    await this.#completeTopics(control.guarded(call));
    return `${key} has no copy whose leader answers`;
  }

  /** Gives each topic that moves a copy that can reach its end. */
  async #completeTopics(call: Call): Promise<void> {
    const { target, store, name, note } = this.#runner;
    const link = store.link(name);
    const ofMoving = (all: readonly MirrorProblem[]): MirrorProblem[] => all.filter((it) => this.#moves(it.topic));
    const plan = await compareTopics(this.#runner, link, await targetTopics(target, link, call), call);
    throwFirst(ofMoving(plan.blocked.filter(({ why }) => why !== 'unlisted')));
    if (!(await this.#mayChange(call))) throw this.#runner.control.overtaken();
    throwFirst(ofMoving(await applyTopicPlan(target, plan, call)));
    for (const problem of ofMoving(plan.problems)) note(problemText(problem));
    const moving = unmoved(link, plan.originals).filter((it) => this.#moves(it.name));
    const toClose = this.#move.fences === false ? [] : moving;
    if (this.#record === undefined && toClose.some(isOfMoldau)) throw unfencedError(tooOldError('the source'));
    const chained = toClose.find(isAnyCopy);
    if (chained !== undefined)
      throw unfencedError({
        message: `its topic ${chained.name} is itself a copy, whose producers use a third cluster. First fail over mirror ${configOf(chained, 'mirror.link')} in the source`,
      });
    this.#topics = new Set(moving.map((it) => it.name));
    this.#blocked = new Set(plan.blocked.map(({ topic }) => topic));
    this.#copies = unmoved(link, await listCopies(target, link, call));
    for (const copy of this.#copies.filter((it) => this.#moves(it.name) && configOf(it, 'mirror.error') !== '')) {
      const orphans = await findOrphans(this.#runner.source, link, [copy], call);
      const findings = copyFindings(this.#runner, copy, { isOrphan: orphans.has(copy.topicId) });
      throwFirst(findings.map((it) => ({ topic: copy.name, message: findingText(it) })));
    }
  }

  /** Compares both whole sides, and copies the state around the topics. */
  async #compare({ isFinal }: { readonly isFinal: boolean }, call: Call): Promise<HandoverProblem[]> {
    const [{ store, name }, move] = [this.#runner, this.#move];
    const isStep = !movesAll(move);
    const movesGroup = (groupId: string): boolean => !isStep || matchesPattern(move.groups, groupId);
    const round = {
      link: store.link(name),
      store,
      copies: this.#copies,
      mayChange: () => this.#mayChange(call),
      awaitPoint: (groupIds: readonly string[]) =>
        this.#awaitPoint(isFinal && groupIds.some(movesGroup) ? this.#runner.control.remainingMs : POINT_MS, call),
      handover: { isFinal, isStep, topics: this.#topics, movesGroup },
    };
    const problems = await this.#check.problems({ isFinal }, call);
    problems.push(...(await mapConcurrently(STATE_SYNCS, (sync) => sync.copy(this.#runner, round, call))).flat());
    throwFirst(problems.filter(({ severity }) => severity === 'unsafe'));
    const loss = problems.find(({ severity }) => severity === 'loss');
    if (loss !== undefined && !move.acceptsLoss) throw handoverError(problemText(loss), '--accept-loss');
    return problems;
  }

  #awaitPoint(waitMs: number, call: Call): Promise<string | undefined> {
    const { store, name } = this.#runner;
    const copies = this.#copies.filter(
      (copy) => configOf(copy, 'mirror.error') === '' && !this.#blocked.has(copy.name),
    );
    return awaitStoredPoint(this.#runner, { link: store.link(name), copies, waitMs }, call);
  }

  /** False once another command has moved something. */
  async #mayChange(call: Call): Promise<boolean> {
    const { control, store, name } = this.#runner;
    await store.refresh(call);
    return agrees(store.link(name), { ...control.state, phase: 'copying' });
  }
}

const NOTHING = 'nothing was failed over';
const NO_FENCE = '--no-fence, after you have stopped its producers';

function throwFirst([problem]: readonly MirrorProblem[]): void {
  if (problem !== undefined) throw handoverError(problemText(problem));
}

export function problemText({ topic, message }: MirrorProblem): string {
  return topic === '' ? message : `topic ${topic}: ${message}`;
}

export function handoverError(why: string, flag = '--force'): MoldauError {
  return new MoldauError('POLICY_VIOLATION', `${NOTHING}; ${why}; or use ${flag}`);
}

function unfencedError({ message }: Pick<MoldauError, 'message'>): MoldauError {
  return handoverError(`the source cannot be closed: ${message}`, NO_FENCE);
}
