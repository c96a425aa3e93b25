import { present } from '@moldau/base';
import { partitionsOf } from '../../checkers/partition-state.ts';
import type { FaultBudget } from '../../faults/budget.ts';
import { pick } from '../../pick.ts';
import { runUntilContent } from '../../world/guarantee.ts';
import { partitionsOfTopic } from '../../world/topic-partitions.ts';
import { SHARED_TOPIC, type Stage } from '../stage.ts';

const STEP_MS_MAX = 10_000;

/** A broker with a replica of the shared topic is gone for good, with its disk. Nobody runs a command. */
export async function loseBroker(stage: Stage, budget: FaultBudget): Promise<boolean> {
  const { world, random, losses } = stage;
  const { state } = present(pick(random, partitionsOfTopic(world, SHARED_TOPIC)), 'a partition');
  const { brokerId } = present(pick(random, state.replicas), 'a replica');
  if (!(await world.runUntil(() => budget.takeBroker(brokerId, false), STEP_MS_MAX))) return false;
  world.takeAway(present(world.brokers.get(brokerId), 'the machine of a replica'));
  world.brokers.delete(brokerId);
  for (const copies of world.ghost.copiesOn(brokerId))
    for (const { directory } of [...copies.all()]) copies.giveUp(directory);
  await runUntilContent(world, world.options.healMsMax, function* () {
    for (const { key, state } of partitionsOf(stage.image))
      if (state.replicas.some((replica) => replica.brokerId === brokerId))
        yield `${key} keeps its replica on the lost broker ${brokerId}, isr ${state.isr}, adding ${state.addingReplicas}`;
  });
  losses.brokersReplaced++;
  return true;
}
