import { MoldauError } from '@moldau/client';
import { closesTopic, isUnderWay } from '@moldau/metadata';
import type { MirrorMove } from '@moldau/proto';
import { type Call, failureOf, SOURCE_MS } from '../cluster/call.ts';
import { isWorking } from '../cluster/link-scope.ts';
import {
  type ConfiguredTopic,
  configOf,
  inSource,
  isOfMoldau,
  listCopies,
  sourceTopics,
  withConfigs,
} from '../cluster/topics.ts';
import type { RecoveryPoint } from '../compare/recovery-points.ts';
import { adoptionOf } from '../link/adoption.ts';
import { type Runner, topicFilter } from '../link/move.ts';
import { countMissing, fenceAndCount, finishTakeover, lastReport } from './opening.ts';
import { SourceRecord } from './source-record.ts';

/** Reports a failover that has ended, and completes what may be left of it. Returns undefined if the state has changed. */
export async function reportEnded(runner: Runner, move: MirrorMove, call: Call): Promise<RecoveryPoint[] | undefined> {
  const { control, target, store, name } = runner;
  const [{ state, ownFence }, link, moves] = [control, store.link(name), topicFilter(move)];
  const isLater = ownFence !== undefined && ownFence.generation > state.takeoverGeneration;
  if (state.phase === 'taken-over' && isLater && link.failoverPoints.some(({ topic }) => closesTopic(ownFence, topic)))
    throw takenBackError(name);
  // A slow copier may have created a copy, or a recovered quorum may have forgotten that one was opened.
  if (!isUnderWay(state) && (await listCopies(target, link, call)).some((copy) => moves(copy.name))) {
    await control.tryTo(
      'adopt',
      {
        ...adoptionOf(link),
        movedTopics: state.movedTopics,
        phase: 'opening',
        move: state.phase === 'taken-over' ? state.move : move,
      },
      call,
    );
    return undefined;
  }
  if (state.phase === 'taken-over') await finishTakeover(runner, control.guarded(call));
  if (move.fences === false && state.isFenceDue) await control.tryTo('leave-source', {}, call);
  const of = { moves, reported: lastReport(runner), aborted: new Map(), isCompared: false };
  const counted = await fenceAndCount(runner, of, call);
  // After a failback, what the old source has beyond the failover points is copied from here, and not missing.
  const isConfirmed = await checkOldSource(runner, move, call);
  const points = isConfirmed ? counted : await countMissing({ ...runner, source: undefined }, of, call);
  await store.refresh(call);
  return store.isCurrent(link) ? points : undefined;
}

/**
 * Refuses to call a repeated failover a success if the other cluster has moved on, or may accept records.
 *
 * @returns false if it does not answer
 */
async function checkOldSource(
  { source, target, control, store, name }: Runner,
  move: MirrorMove,
  call: Call,
): Promise<boolean> {
  const [link, moves] = [store.link(name), topicFilter(move)];
  const refusal = (why: string): MoldauError =>
    new MoldauError('POLICY_VIOLATION', `mirror ${name} has already failed over, ${why}`);
  const needsFence = !move.isForced && move.fences !== false;
  const moved = new Map(link.failoverPoints.flatMap((it) => (moves(it.topic) ? [[it.topic, it.topicId]] : [])));
  let originals: ConfiguredTopic[];
  let record: SourceRecord | undefined;
  try {
    const quick = { ...call, timeoutMs: SOURCE_MS };
    const listed = source ? (await sourceTopics(source, link, quick)).filter((topic) => moved.has(topic.name)) : [];
    originals = source ? await withConfigs(source, listed, quick) : [];
    record = source && !isWorking(link) ? await SourceRecord.open({ source, target }, link, quick) : undefined;
  } catch (error) {
    const { message } = failureOf(error, call.signal);
    if (needsFence)
      throw refusal(
        `but its source does not say whether it accepts records (${message}). To see the result all the same, add --force`,
      );
    return false;
  }
  // The fence of that takeover may not have arrived here.
  if (record !== undefined && record.takeoverGeneration > link.generation) throw takenBackError(name);
  if (originals.some((topic) => inSource(topic).topicId === moved.get(topic.name)))
    throw refusal('and the other cluster now copies from this one. To move the producers back, run the failover there');
  const isOpen = originals.some((topic) => isOfMoldau(topic) && ['', 'none'].includes(configOf(topic, 'mirror.state')));
  if (needsFence && (isOpen || control.state.isFenceDue))
    throw refusal(
      'but its source is not fenced. A failback there closes it. To see the result all the same, add --force',
    );
  return true;
}

function takenBackError(name: string): MoldauError {
  const message = `mirror ${name} has failed over to the other cluster since. To copy from there: moldau mirror failback ${name}`;
  return new MoldauError('POLICY_VIOLATION', message);
}
