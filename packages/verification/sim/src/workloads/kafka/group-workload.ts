import { newestImage, partitionsOf } from '../../checkers/partition-state.ts';
import type { Machine } from '../../world/machine.ts';
import { ASSIGNED_SESSION_MS } from '../../world/nodes.ts';
import { LASTING_TOPICS, SHARE_GROUP } from '../../world/topics.ts';
import type { World } from '../../world/world.ts';
import type { WorkloadContext } from '../context.ts';
import { AssignedMember } from './assigned-member.ts';
import { GroupMember, type MemberOrders, type MemberPlan } from './group-member.ts';
import { kafkaMachine } from './kafka-machine.ts';
import { loneConsumer } from './lone-consumer.ts';
import { ShareMember } from './share-member.ts';
import { ShareProgress } from './share-progress.ts';

const STATIC_SHARE = 0.4;

/** The group with server-side assignment. */
export const ASSIGNED_GROUP = 'assigned';

/** Returns the name of a group with the classic protocol. */
export function classicGroup(number: number): string {
  return `group-${number}`;
}

/** One group member on a machine of its own. */
interface MemberSlot {
  readonly group: string;
  readonly machine: Machine<undefined>;
  /** The member of the machine's current life. */
  member: GroupMember | AssignedMember | ShareMember | undefined;
}

/** Consumer groups of both protocols, and a share group. They read the lasting topics. */
export class GroupWorkload {
  readonly #world: World;
  readonly #orders: MemberOrders;
  readonly #seats: readonly MemberSlot[];
  readonly #alone: Machine<undefined>;
  readonly #shared: ShareProgress;
  #isOver = false;

  constructor(context: WorkloadContext) {
    const { world } = context;
    const isOver = (): boolean => this.#isOver;
    this.#world = world;
    this.#shared = new ShareProgress(world);
    this.#orders = {
      get loading() {
        return context.loading;
      },
      get isOver() {
        return isOver();
      },
    };
    const { groupMembers, groups, assignedMembers, shareMembers } = world.options;
    this.#alone = loneConsumer(world, isOver);
    this.#seats = [
      ...Array.from({ length: groupMembers }, (_, number) => this.#seat(`m${number}`, classicGroup(number % groups))),
      ...Array.from({ length: assignedMembers }, (_, number) => this.#seat(`a${number}`, ASSIGNED_GROUP)),
      ...Array.from({ length: shareMembers }, (_, number) => this.#seat(`s${number}`, SHARE_GROUP)),
    ];
  }

  get machines(): readonly Machine<undefined>[] {
    return [...this.#seats.map(({ machine }) => machine), this.#alone];
  }

  /** Yields what is missing until every group has assigned, read and committed everything. */
  *livenessProblems(): Iterable<string> {
    const image = newestImage(this.#world.watch.observation);
    for (const { group, machine, member } of this.#seats) {
      const complaint = machine.running ? member?.complaint : 'does not run';
      if (complaint !== undefined) yield `${group}: ${machine.host} ${complaint}`;
    }
    for (const group of new Set(this.#seats.map((seat) => seat.group))) {
      const seats = this.#seats.filter((seat) => seat.group === group);
      const generations = new Set(seats.map(({ member }) => member?.generation));
      if (generations.size > 1) yield `${group} is in generations ${[...generations].join()}`;
      const owned = new Set(seats.flatMap(({ member }) => [...(member?.owned ?? [])]));
      for (const { topicId, partition } of image === undefined ? [] : partitionsOf(image)) {
        const topic = image?.topics.get(topicId)?.name ?? '';
        const name = `${topic}/${partition}`;
        if (LASTING_TOPICS.includes(topic) && !owned.has(name)) yield `${group}: no member reads ${name}`;
      }
    }
  }

  /** Makes all members leave for good. */
  end(): void {
    this.#isOver = true;
  }

  /** Returns the groups that are not empty yet. Their coordinators still have something to write. */
  remaining(): string[] {
    const found: string[] = [];
    for (const { node } of this.#world.brokers.values()) {
      for (const { groupId, state } of node?.groups.list().groups ?? []) {
        if (state !== 'Empty') found.push(`${groupId} is ${state}`);
      }
    }
    return found;
  }

  #seat(host: string, group: string): MemberSlot {
    const world = this.#world;
    const random = world.random.fork(`workload ${host}`);
    const drawnMs = Math.round(random.between(1_500, 4_000));
    // Members of the newer groups have the session timeout of their coordinator.
    const sessionTimeoutMs = group === ASSIGNED_GROUP || group === SHARE_GROUP ? ASSIGNED_SESSION_MS : drawnMs;
    const plan: MemberPlan = {
      group,
      instanceId: random.chance(STATIC_SHARE) ? `static-${host}` : null,
      sessionTimeoutMs,
      rebalanceTimeoutMs: Math.round(random.between(1_500, 4_000)),
      heartbeatMs: sessionTimeoutMs / 3,
      commitMs: random.between(300, 2_000),
    };
    const seat: MemberSlot = {
      group,
      machine: kafkaMachine(world, host, (open, ports, life) => {
        if (seat.member instanceof ShareMember) seat.member.linkLost();
        const name = `${host}.${life}`;
        const surroundings = { world, ports, random, plan, orders: this.#orders, open };
        if (group === SHARE_GROUP) seat.member = new ShareMember(surroundings, this.#shared);
        else if (group === ASSIGNED_GROUP) seat.member = new AssignedMember(surroundings, name);
        else seat.member = new GroupMember(surroundings, name);
        return seat.member.run();
      }),
      member: undefined,
    };
    return seat;
  }
}
