import type { Ports } from '@moldau/base';
import type { Client, ClientErrorCode } from '@moldau/client';
import type { SimRandom } from '@moldau/sim-host';
import { expectMoldauError, sleep } from '../../workloads/client-machine.ts';
import type { Stage } from '../stage.ts';

export const LEASE_TOPIC = 'leases';
/** A read by key that times out has the code of its last attempt. */
export const KEY_READ_CODES: readonly ClientErrorCode[] = [
  'NOT_ENOUGH_REPLICAS',
  'NOT_LEADER_OR_FOLLOWER',
  'LEADER_NOT_AVAILABLE',
  'FENCED_LEADER_EPOCH',
  'UNKNOWN_LEADER_EPOCH',
  'OFFSET_NOT_AVAILABLE',
];
/** Many faults outlast it. */
const DURATION_MS = 800;
const WAIT_MS_MAX = 2_000;

/** Takes the same lease as others do, again and again, and shows each token to the checkers. */
export async function holdLeases(
  stage: Stage,
  { client, ports, random }: { readonly client: Client; readonly ports: Ports; readonly random: SimRandom },
): Promise<void> {
  const { world } = stage;
  while (stage.loading) {
    await client
      .lease(
        'singleton',
        async ({ signal, token }) => {
          if (!signal.aborted) world.ghost.audited({ kind: 'lease', token });
          await sleep(ports, random.between(0, DURATION_MS));
        },
        { topic: LEASE_TOPIC, durationMs: DURATION_MS, timeoutMs: WAIT_MS_MAX },
      )
      .catch((error: unknown) => expectMoldauError(world, error, ['LEASE_LOST', ...KEY_READ_CODES]));
    await sleep(ports, random.between(0, DURATION_MS));
  }
}
