import { LONE_GROUP } from '../../ghost/group-history.ts';
import type { Machine } from '../../world/machine.ts';
import { FLUSHED_TOPIC } from '../../world/topics.ts';
import type { World } from '../../world/world.ts';
import { sleep } from '../client-machine.ts';
import { CoordinatorClient } from './coordinator-client.ts';
import { LinkLost } from './kafka-link.ts';
import { kafkaMachine } from './kafka-machine.ts';
import { MemberCommits } from './member-commits.ts';

const NOBODY = { memberId: '', instanceId: null, generation: -1 };
const PAUSE_MS = 500;
/** One commit per this many fetches. Between two commits, only expiration could remove the offset. */
const COMMIT_EVERY = 16;

/** A consumer without a group generation: it stores an offset, fetches it often and commits it rarely. */
export function loneConsumer(world: World, isOver: () => boolean): Machine<undefined> {
  return kafkaMachine(world, 'alone', async (open, ports, life) => {
    const cluster = open();
    const coordination = open();
    const coordinator = new CoordinatorClient(coordination, cluster, LONE_GROUP);
    const commits = new MemberCommits(world, coordinator, LONE_GROUP, `alone.${life}`);
    const at = { topic: FLUSHED_TOPIC, partition: 0 };
    for (let look = 0; !isOver(); look++) {
      try {
        if (look % COMMIT_EVERY === 0)
          await commits.commit(NOBODY, [{ ...at, offset: look, epoch: -1, validatedEpoch: -1 }]);
        await commits.fetch([at]);
      } catch (error) {
        if (!(error instanceof LinkLost)) throw error;
        coordinator.forget();
      }
      await sleep(ports, PAUSE_MS);
    }
    cluster.close();
    coordination.close();
  });
}
