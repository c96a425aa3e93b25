import { printedCounts } from './checkers/counts.ts';
import { wasRefused } from './checkers/forced.ts';
import { isBinding } from './checkers/rights.ts';
import { miscounts } from './checkers/streams.ts';
import { brokenTransfers } from './checkers/transactions.ts';
import { writesUnder } from './checkers/users.ts';
import { type Command, commandsOf, concerns, type History, isForced, otherSide, overlap, TOPICS } from './history.ts';
import type { Run } from './run-seed.ts';

/** Names each thing that a seed has exercised, as often as it has. */
export function* exercised({ history, events }: Run): Generator<string> {
  yield* events.map(({ what }) => what);
  for (const command of history.commands.filter(({ code }) => code !== undefined))
    yield `${kindOf(command)} ends with ${command.code === 0 ? '0' : 'another code'}`;
  const moves = [...commandsOf(history, 'failover'), ...commandsOf(history, 'failback')];
  for (const move of moves) {
    const others = moves.filter((other) => other !== move && overlap(other, move));
    if (others.length > 0) yield 'a failover or failback runs beside another';
    if (
      others.some(
        ({ side, code, startMs, endMs }) =>
          side !== move.side && code === 0 && startMs > move.startMs && endMs < move.endMs,
      )
    )
      yield 'a failover or failback is overtaken by one on the other side';
  }
  for (const { printed } of printedCounts(history)) yield `a count is checked: ${printed.replace(/^[1-9]\d*/, 'N')}`;
  for (const right of history.rights) if (isBinding(history, right)) yield 'a revocation is checked';
  for (const { topic, stays } of history.writes.filter(({ isAcknowledged }) => isAcknowledged)) {
    yield 'a record is acknowledged';
    if (stays.some((stay) => stay.topic !== topic)) yield 'a record is saved';
  }
  yield* exercisedBusiness(history);
}

function* exercisedBusiness(history: History): Generator<string> {
  for (const [what, acts] of Object.entries({
    'a record is committed': history.reads.filter(({ doneMs }) => doneMs !== undefined),
    'a job is finished': history.jobRuns.filter(({ doneMs }) => doneMs !== undefined),
    'a schema is registered': history.registrations,
    'a transfer commits': history.transfers.filter(({ isAcknowledged }) => isAcknowledged),
  }))
    for (const { side } of acts) yield `${what} in the ${side}`;
  for (const password of history.passwords) {
    if (isBinding(history, password)) yield 'a revoked password is checked';
    if (writesUnder(history, password).some(({ side }) => side !== password.granted?.side))
      yield 'a password is checked after a failover';
  }
  if (history.audit === undefined) return;
  if (history.audit.balances.size > 0) yield 'sums are checked';
  const leftBehind = commandsOf(history, 'failover')
    .filter((each) => isForced(each) && concerns(each, TOPICS.entries) && !wasRefused(each))
    .flatMap(({ side, startMs }) => {
      const last = history.writes.findLast(({ topic, atMs }) => topic === TOPICS.entries && atMs < startMs);
      return last?.side === otherSide(side) ? last : [];
    });
  for (const _ of new Set(leftBehind)) yield 'a forced failover leaves the side of the business';
  // Several commands can be one failover. The first that may have done a harm stands for it.
  const causes = (harms: Iterable<{ readonly forced: readonly Command[] }>): Set<Command> =>
    new Set(
      [...harms].flatMap(({ forced }) => forced.toSorted((left, right) => left.startMs - right.startMs)[0] ?? []),
    );
  for (const _ of causes(brokenTransfers(history).filter(({ found }) => found === 'split')))
    yield 'a forced failover splits a transfer';
  for (const _ of causes(miscounts(history))) yield 'a forced failover leaves sums wrong';
}

function kindOf(command: Command): string {
  const [noun, verb] = command.line.split(' ');
  if (verb !== 'failover') return `${noun} ${verb}${command.line.includes('--dry-run') ? ' --dry-run' : ''}`;
  return `mirror failover${isForced(command) ? ' --force' : ''}${command.line.includes('--topics') ? ' --topics' : ''}`;
}
