import type { Ports } from '@moldau/base';
import { NO_LEADER } from '@moldau/base';
import type { Admin, Client, ClientErrorCode } from '@moldau/client';
import { newestImage, partitionsOf } from '../checkers/partition-state.ts';
import type { Machine } from '../world/machine.ts';
import { RISKED_TOPIC } from '../world/topics.ts';
import type { World } from '../world/world.ts';
import { clientMachine, expectMoldauError, sleep } from './client-machine.ts';
import type { WorkloadContext } from './context.ts';

const TIMEOUT_MS = 5_000;
/** Expected errors: an eligible replica has returned, or no replica is available at all. */
const CODES: readonly ClientErrorCode[] = ['ELECTION_NOT_NEEDED', 'ELIGIBLE_LEADERS_NOT_AVAILABLE'];

/** An operator who accepts data loss: elects any available replica for a partition without eligible ones. */
export function uncleanElectorMachine(context: WorkloadContext): Machine<Client> {
  return clientMachine(context.world, 'elector', (client, ports) => {
    run(context, client.admin(), ports).catch((error: unknown) => context.world.fail(error));
  });
}

async function run(context: WorkloadContext, admin: Admin, ports: Ports): Promise<void> {
  const { world } = context;
  const random = world.random.fork('workload unclean elections');
  for (;;) {
    await sleep(ports, random.between(0, 2 * world.options.uncleanEveryMs));
    // The elected replica may lose its disk before it leads. The operator then has to elect another one.
    if (!context.loading && world.ghost.unsettled.size === 0) return;
    const image = newestImage(world.watch.observation);
    const topicId = world.ghost.topicIds.get(RISKED_TOPIC);
    const found =
      image && partitionsOf(image).find((each) => each.topicId === topicId && each.state.leader === NO_LEADER);
    if (found === undefined) continue;
    await electUncleanly(world, admin, { ...found, topic: RISKED_TOPIC });
  }
}

export async function electUncleanly(
  world: World,
  admin: Admin,
  { key, topic, partition }: { readonly key: string; readonly topic: string; readonly partition: number },
): Promise<void> {
  // Stays set, because an unanswered request may still take effect.
  world.ghost.uncleanAsked.add(key);
  try {
    await admin.electLeaders([{ topic, partition }], { unclean: true, timeoutMs: TIMEOUT_MS });
  } catch (error) {
    expectMoldauError(world, error, CODES);
  }
}
