import { alterMoves, moveRequestOf, planFactor, setMoveRate, targetOf } from '@moldau/admin-plans';
import { conflictText, topicConflict } from '@moldau/base';
import { type Admin, MoldauError, type TopicDescription } from '@moldau/client';
import { CliError, EXIT } from '../../../cli-error.ts';
import type { Context } from '../../../context.ts';
import type { Declaration } from '../../../input/declaration.ts';
import { awaitMoves } from '../../../moves/await-moves.ts';
import type { MoveOptions } from '../../../moves/move-run.ts';
import { hidesReplicas } from '../../../partitions/hidden-replicas.ts';
import type { FactorChange } from './factor-changes.ts';
import { about, type Step } from './step.ts';

/** Returns the steps that start the moves. The controller finishes them, and then removes the rate. @throws PlanError */
export async function factorSteps(
  { call }: Context,
  admin: Admin,
  changes: readonly FactorChange[],
  { rate }: MoveOptions,
): Promise<Step[]> {
  if (changes.length === 0) return [];
  const { brokers } = await admin.describeCluster(call);
  return changes.map(({ topic, factor }, start) => {
    const counts = [...new Set(planFactor(brokers, topic, { factor, start }).map(({ from }) => from.length))];
    const move = async (): Promise<void> => {
      // An earlier step may have added partitions, and leaders may have changed.
      const current = await admin.describeTopics([topic.name], call);
      for (const each of current) checkAsPlanned({ planned: topic, present: each }, factor);
      const moves = current.flatMap((each) => planFactor(brokers, each, { factor, start }));
      if (rate !== undefined && moves.some(({ adding }) => adding.length > 0)) await setMoveRate(admin, rate, call);
      await alterMoves(admin, moves.map(moveRequestOf), call, (_, error) => {
        throw error;
      });
    };
    return {
      change: counts.some((count) => count > factor) ? 'remove-replicas' : 'add-replicas',
      subject: `${topic.name}: from ${counts.join(' or ')} to ${factor}`,
      run: () => about(`topic ${topic.name}`, move),
    };
  });
}

/** The plan shows how many replicas go or come, and not on which brokers they are. @throws MoldauError CONFLICT */
function checkAsPlanned({ planned, present }: Record<'planned' | 'present', TopicDescription>, factor: number): void {
  const replaced = topicConflict(planned.name, { expected: planned.topicId, present: present.topicId });
  if (replaced !== undefined) throw new MoldauError('CONFLICT', replaced);
  for (const [at, each] of planned.partitions.entries()) {
    const [shown, now] = [targetOf(each).length, targetOf(present.partitions[at] ?? each).length];
    if (now === shown || now === factor) continue;
    const difference = `its replication factor is ${now} now, not ${shown}`;
    throw new MoldauError('CONFLICT', conflictText(`partition ${each.partition}`, difference));
  }
}

/** Also waits for the moves of an earlier run. @throws CliError unless each topic then has its declared factor */
export async function untilMoved(context: Context, admin: Admin, { topics }: Declaration): Promise<void> {
  const factors = new Map(topics.map(({ name, replicationFactor }) => [name, replicationFactor]));
  for (const topic of await awaitMoves(context, admin, (name) => factors.get(name) !== undefined)) {
    const { name, partitions } = topic;
    const factor = factors.get(name);
    if (factor === undefined || partitions.every((each) => targetOf(each).length === factor)) continue;
    if (hidesReplicas(topic)) {
      context.note(`the replicationFactor of topic ${name} is not checked: the cluster does not show its replicas`);
      continue;
    }
    throw new CliError('NOT_AS_PLANNED', `another client cancelled or changed the moves of topic ${name}`, {
      exitCode: EXIT.someFailed,
      hint: 'run the command again',
    });
  }
}
