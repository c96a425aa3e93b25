import { type ErrorCode, isRetriable, type Ports, randomUuid } from '@moldau/base';
import type { SimRandom } from '@moldau/sim-host';
import type { World } from '../../world/world.ts';
import { sleep } from '../client-machine.ts';
import { knowsTopics, speakTopicIds } from './assigned-partitions.ts';
import { CoordinatorClient } from './coordinator-client.ts';
import { isCoordinatorCode, type MemberContext, type MemberOrders, type MemberPlan } from './group-member.ts';
import type { KafkaCluster } from './kafka-cluster.ts';
import { LinkLost } from './kafka-link.ts';

/** The member epoch with which a member leaves its group. */
export const LEAVING: number = -1;

export interface MemberBehaviour {
  /** Longest rest between two turns. */
  readonly restMsMax: number;
  /** Probabilities per turn that the member is silent for about its session timeout, leaves, or vanishes. */
  readonly slow: number;
  readonly leave: number;
  readonly vanish: number;
}

/** One run of a member whose coordinator assigns the partitions in its responses to heartbeats (KIP-848, KIP-932). */
export abstract class ModernMember {
  protected readonly world: World;
  protected readonly ports: Ports;
  protected readonly random: SimRandom;
  protected readonly plan: MemberPlan;
  protected readonly orders: MemberOrders;
  protected readonly cluster: KafkaCluster;
  protected readonly coordinator: CoordinatorClient;
  protected memberId: string;
  /** 0 while the member is not in the group. */
  protected epoch = 0;
  /** Time of the next heartbeat. */
  protected beatMs = 0;
  readonly #habits: MemberBehaviour;

  constructor({ world, ports, random, plan, orders, open }: MemberContext, habits: MemberBehaviour) {
    this.world = world;
    this.ports = ports;
    this.random = random;
    this.plan = plan;
    this.orders = orders;
    this.#habits = habits;
    this.cluster = open();
    speakTopicIds(this.cluster);
    this.coordinator = new CoordinatorClient(open(), this.cluster, plan.group);
    this.memberId = randomUuid(ports.random);
  }

  get generation(): number {
    return this.epoch;
  }

  async run(): Promise<void> {
    while (!this.orders.isOver) {
      await this.#try(async () => {
        if (await knowsTopics(this.cluster)) await this.turn();
      });
      await sleep(this.ports, this.random.between(0, this.#habits.restMsMax));
    }
    await this.#try(() => this.leave());
    this.cluster.close();
    this.coordinator.close();
  }

  /** Sends a heartbeat if one is due, and reads. @throws LinkLost */
  protected abstract turn(): Promise<void>;

  /** Tells the coordinator, and continues as another member. @throws LinkLost */
  protected abstract leave(): Promise<void>;

  /** Called when a request has ended without a response. */
  protected abstract linkLost(): void;

  /** Drops everything that the member holds under its id. */
  protected abstract dropAll(): void;

  /** The member may be silent for too long, leave, or vanish without a request. @throws LinkLost */
  protected async stray(afterSilence?: () => Promise<void>): Promise<void> {
    if (!this.orders.loading) return;
    const { slow, leave, vanish } = this.#habits;
    if (this.random.chance(slow)) {
      await sleep(this.ports, this.plan.sessionTimeoutMs * this.random.between(0.5, 2));
      await afterSilence?.();
    }
    if (this.random.chance(leave)) await this.leave();
    else if (this.random.chance(vanish)) this.startAnew();
  }

  /** Continues as another member, like a restarted program. */
  protected startAnew(): void {
    this.dropAll();
    this.memberId = randomUuid(this.ports.random);
    this.epoch = 0;
    this.beatMs = 0;
  }

  /** Handles an error after which the member repeats its request. @throws Error for any other error code */
  protected retryAfter(code: ErrorCode): void {
    if (isCoordinatorCode(code)) {
      if (code !== 'COORDINATOR_LOAD_IN_PROGRESS') this.coordinator.forget();
    } else if (!isRetriable(code)) throw new Error(`unexpected error ${code} for a member of ${this.plan.group}`);
  }

  async #try(act: () => Promise<void>): Promise<void> {
    try {
      await act();
    } catch (error) {
      if (!(error instanceof LinkLost)) throw error;
      this.coordinator.forget();
      this.linkLost();
    }
  }
}
