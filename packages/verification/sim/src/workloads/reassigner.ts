import type { Ports } from '@moldau/base';
import type { Admin, Client, ClientErrorCode } from '@moldau/client';
import type { SimRandom } from '@moldau/sim-host';
import { pick } from '../pick.ts';
import type { Machine } from '../world/machine.ts';
import { RISKED_TOPIC } from '../world/topics.ts';
import { clientMachine, expectMoldauError, sleep } from './client-machine.ts';
import type { WorkloadContext } from './context.ts';

const TIMEOUT_MS = 5_000;
/** Share of requests that cancel a reassignment. The others assign a new set of brokers. */
const CANCEL_SHARE = 0.2;
/** Share of reassignments that are redirected or cancelled at once, before they can complete. */
const TURN_SHARE = 0.4;
const TURN_MS_MAX = 30;
/** Share of reassignments that change the replication factor. It is never below the default min.insync.replicas, 2. */
const RESIZE_SHARE = 0.2;
/** Probability that a second shard of a unit stays in a request, which the controller must then reject. */
const SAME_UNIT_SHARE = 0.1;
const REPLICATION_FACTOR = 3;
/** Share of reassignments before which a replication throttle is set, changed or removed. */
const THROTTLE_SHARE = 0.3;
/** Bytes per second: from far below the incoming load to more than it ever is. */
const RATES = [2_000, 20_000, 1_000_000, undefined] as const;
const SIDES = ['leader', 'follower'] as const;
const CLUSTER = { type: 'cluster', name: '' } as const;
const REPLICATION_FACTORS = [2, 3, 4] as const;
/**
 * Expected errors: the topic is gone; there is no reassignment to cancel; or the request would remove replicas that are
 * still needed, or names a broker that is not registered yet, or two shards of one unit.
 */
const CODES: readonly ClientErrorCode[] = [
  'UNKNOWN_TOPIC_OR_PARTITION',
  'NO_REASSIGNMENT_IN_PROGRESS',
  'INVALID_REPLICA_ASSIGNMENT',
];

/** Moves replicas among the brokers, sometimes throttled, and cancels reassignments, one request after another. */
export class ReassignerWorkload {
  readonly machine: Machine<Client>;
  readonly #context: WorkloadContext;
  readonly #random: SimRandom;

  constructor(context: WorkloadContext) {
    this.#context = context;
    this.#random = context.world.random.fork('workload reassigner');
    this.machine = clientMachine(context.world, 'reassigner', (client, ports) => {
      this.#run(client.admin(), ports).catch((error: unknown) => context.world.fail(error));
    });
  }

  async #run(admin: Admin, ports: Ports): Promise<void> {
    const { world } = this.#context;
    for (;;) {
      await sleep(ports, this.#random.between(0, 2 * world.options.reassignEveryMs));
      const { loading } = this.#context;
      try {
        if (loading) await this.#act(admin, ports);
        else return await this.#lift(admin);
      } catch (error) {
        expectMoldauError(world, error, CODES);
      }
    }
  }

  /** Removes the throttles at the end: a reassignment that is slower than the incoming load never completes. */
  async #lift(admin: Admin): Promise<void> {
    await admin.alterConfigs(
      SIDES.map((side) => ({ ...CLUSTER, setting: `${side}.replication.throttled.rate`, value: undefined })),
      { timeoutMs: TIMEOUT_MS },
    );
  }

  async #act(admin: Admin, ports: Ports): Promise<void> {
    const { topics } = this.#context;
    const topic = pick(
      this.#random,
      topics.names().filter((name) => name !== RISKED_TOPIC),
    );
    if (topic === undefined) return;
    const partition = Math.floor(this.#random.between(0, topics.get(topic)));
    if (this.#random.chance(THROTTLE_SHARE)) await this.#throttle(admin, topic);
    await this.#ask(admin, { topic, partition }, CANCEL_SHARE);
    if (!this.#random.chance(TURN_SHARE)) return;
    await sleep(ports, this.#random.between(0, TURN_MS_MAX));
    await this.#ask(admin, { topic, partition }, 0.5);
  }

  async #throttle(admin: Admin, topic: string): Promise<void> {
    const side = this.#random.chance(0.5) ? SIDES[0] : SIDES[1];
    const rate = pick(this.#random, RATES);
    const value = rate === undefined ? undefined : String(rate);
    await admin.alterConfigs(
      [
        { ...CLUSTER, setting: `${side}.replication.throttled.rate`, value },
        { type: 'topic', name: topic, setting: `${side}.replication.throttled.replicas`, value: '*' },
      ],
      { timeoutMs: TIMEOUT_MS },
    );
  }

  async #ask(
    admin: Admin,
    of: { readonly topic: string; readonly partition: number },
    cancelShare: number,
  ): Promise<void> {
    const cancels = this.#random.chance(cancelShare);
    const replicas = cancels ? undefined : this.#brokers([...this.#context.world.brokers.keys()]);
    await admin.alterPartitionReassignments([{ ...of, replicas }], { timeoutMs: TIMEOUT_MS });
  }

  #brokers(from: number[]): number[] {
    const factor = this.#random.chance(RESIZE_SHARE) ? pick(this.#random, REPLICATION_FACTORS) : REPLICATION_FACTOR;
    const { units } = this.#context.world.ghost;
    const chosen: number[] = [];
    while (chosen.length < (factor ?? REPLICATION_FACTOR)) {
      const [next] = from.splice(Math.floor(this.#random.between(0, from.length)), 1);
      if (next === undefined) break;
      const isTwice = units.has(next) && chosen.some((id) => units.get(id) === units.get(next));
      if (!isTwice || this.#random.chance(SAME_UNIT_SHARE)) chosen.push(next);
    }
    return chosen;
  }
}
