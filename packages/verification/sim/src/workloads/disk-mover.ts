import type { Ports } from '@moldau/base';
import type { Admin, Client, ClientErrorCode } from '@moldau/client';
import { pick } from '../pick.ts';
import type { Machine } from '../world/machine.ts';
import { logDirectories } from '../world/nodes.ts';
import { clientMachine, expectMoldauError, sleep } from './client-machine.ts';
import type { WorkloadContext } from './context.ts';

const LIMITS = { timeoutMs: 1_000 };
/** Longest pause between two requests. */
const PAUSE_MS_MAX = 300;
/** Share of moves that are redirected or cancelled while they run. */
const TURN_SHARE = 0.3;
const TURN_MS_MAX = 80;
/** Expected errors: a directory is offline, the replica has left, or the broker is not registered yet. */
const CODES: readonly ClientErrorCode[] = ['KAFKA_STORAGE_ERROR', 'REPLICA_NOT_AVAILABLE', 'INVALID_ARGUMENT'];

/** Moves replicas of all topics, also internal ones, between the data directories of their brokers. */
export function diskMoverMachine(context: WorkloadContext): Machine<Client> {
  return clientMachine(context.world, 'disk-mover', (client, ports) => {
    moveReplicas(context, client.admin(), ports).catch((error: unknown) => context.world.fail(error));
  });
}

async function moveReplicas(context: WorkloadContext, admin: Admin, ports: Ports): Promise<void> {
  const { world } = context;
  const random = world.random.fork('workload disk mover');
  while (context.loading) {
    await sleep(ports, random.between(0, PAUSE_MS_MAX));
    const brokerId = pick(random, world.brokers.keys()) ?? 0;
    try {
      const replica = pick(random, await admin.describeReplicaLogDirs(brokerId, LIMITS));
      if (replica === undefined) continue;
      let { path } = replica;
      do {
        path =
          pick(
            random,
            logDirectories(world.options).filter((each) => each !== path),
          ) ?? path;
        await admin.alterReplicaLogDirs(brokerId, [{ ...replica, path }], LIMITS);
        await sleep(ports, random.between(0, TURN_MS_MAX));
      } while (random.chance(TURN_SHARE));
    } catch (error) {
      expectMoldauError(world, error, CODES);
    }
  }
}
