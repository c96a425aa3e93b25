import { type NodeId, present } from '@moldau/base';
import type { SimRandom } from '@moldau/sim-host';
import { starve } from '../faults/process-faults.ts';
import { clientMachine, expectMoldauError, sleep } from '../workloads/client-machine.ts';
import type { Machine } from '../world/machine.ts';
import { brokerHost, CONTROLLER_IDS, controllerHost } from '../world/names.ts';
import type { World } from '../world/world.ts';

/** The host of the clients whose acknowledgements are timed. */
export const CLIENT_HOST = 'load';
const METADATA_CHANGE_EVERY_MS = 400;

export type Link = readonly [string, string];
/** Begins a harm, and returns the function that ends it. */
type Harm = () => () => void;

/** The cast of one trial, and the harms from which faults are made. */
export class Scene {
  readonly world: World;
  readonly victimIds: readonly NodeId[];
  /** The other brokers. */
  readonly healthyIds: readonly NodeId[];
  readonly activeId: NodeId;
  /** The brokers whose demotion is right. */
  readonly guiltyIds: Set<NodeId>;
  readonly #random: SimRandom;

  /** Broker N shares its zone with controller 10 + N. Victims are outside the zone of the active controller, if they can be. */
  constructor(world: World, victimCount: number) {
    this.world = world;
    this.#random = world.random.fork('sick grid');
    const isActive = (id: NodeId): boolean => world.controllers.get(id)?.node?.inspect().active === true;
    this.activeId = present(CONTROLLER_IDS.find(isActive), 'an active controller');
    const nearId = CONTROLLER_IDS.indexOf(this.activeId) + 1;
    const farIds = [...world.brokers.keys()].filter((id) => id !== nearId);
    const ids = [...(world.options.seed % 2 === 0 ? farIds.toReversed() : farIds), nearId];
    this.victimIds = ids.slice(0, victimCount);
    this.healthyIds = ids.slice(victimCount);
    this.guiltyIds = new Set(this.healthyIds.length > 0 ? this.victimIds : []);
  }

  get victimId(): NodeId {
    return present(this.victimIds[0], 'a victim');
  }

  /** A healthy broker outside the zone of the active controller. */
  get bystanderId(): NodeId {
    return present(this.healthyIds[0], 'a healthy broker');
  }

  /** The broker in the zone of the active controller. */
  get nearId(): NodeId {
    return present(this.healthyIds.at(-1), 'a healthy broker');
  }

  get brokerHosts(): string[] {
    return [...this.world.brokers.keys()].map(brokerHost);
  }

  get nodeHosts(): string[] {
    return [...this.brokerHosts, ...CONTROLLER_IDS.map(controllerHost)];
  }

  zoneHosts(brokerId: NodeId): string[] {
    return [brokerHost(brokerId), controllerHost(present(CONTROLLER_IDS[brokerId - 1], 'a zone'))];
  }

  machine(nodeId: NodeId): Machine<unknown> {
    return present(this.world.brokers.get(nodeId) ?? this.world.controllers.get(nodeId), 'a node');
  }

  /** Returns the links between the victims and these hosts. */
  victimLinks(hosts: readonly string[] = this.brokerHosts): Link[] {
    return linksBetween(this.victimIds.map(brokerHost), hosts);
  }

  kill(nodeId: NodeId): void {
    this.machine(nodeId).held = true;
    this.world.crashed(this.machine(nodeId).host);
    this.machine(nodeId).kill();
  }

  freeze(nodeId: NodeId): () => void {
    const { process } = this.machine(nodeId);
    process.pause();
    return () => process.resume();
  }

  starve(nodeIds: readonly NodeId[], stallMsMax: number): void {
    const machines = nodeIds.map((id) => this.machine(id));
    starve(this.world, this.#random, machines, stallMsMax);
  }

  cut(links: readonly Link[]): () => void {
    for (const link of links) this.world.network.partition(...link);
    return () => {
      for (const link of links) this.world.network.heal(...link);
    };
  }

  delay(links: readonly Link[], oneWayMs: number): void {
    for (const link of links) this.world.network.setQuality(...link, { startMs: oneWayMs, endMs: 1.1 * oneWayMs });
  }

  /** Resets a connection at this percentage of its messages. */
  resetAtRandom(links: readonly Link[], percent: number): void {
    for (const link of links) this.world.network.setQuality(...link, { resetProbability: percent / 100 });
  }

  reset(links: readonly Link[]): void {
    for (const link of links) this.world.network.reset(...link);
  }

  after(delayMs: number, act: () => void): void {
    this.world.scheduler.after(delayMs, act);
  }

  every(intervalMs: number, act: () => void): void {
    act();
    this.after(intervalMs, () => this.every(intervalMs, act));
  }

  /** Begins and ends a harm in turns. Each length varies by a quarter. */
  repeat(harm: Harm, stallMs: number, pauseMs: number): void {
    const about = (ms: number): number => ms * this.#random.between(0.75, 1.25);
    const end = harm();
    this.after(about(stallMs), () => {
      end();
      this.after(about(pauseMs), () => this.repeat(harm, stallMs, pauseMs));
    });
  }

  /** Keeps changing the metadata, so that brokers can wait for it. */
  changeMetadata(): void {
    clientMachine(this.world, 'changes', (client, ports) => {
      const change = async (): Promise<void> => {
        for (let count = 0; ; count++) {
          const value = `${3_600_000 + count}`;
          await client
            .admin()
            .alterConfigs([{ type: 'topic', name: 't', setting: 'retention.ms', value }])
            .catch((error: unknown) => expectMoldauError(this.world, error, ['OUTCOME_UNKNOWN', 'NOT_CONTROLLER']));
          await sleep(ports, METADATA_CHANGE_EVERY_MS);
        }
      };
      change().catch((error: unknown) => this.world.fail(error));
    }).start();
  }
}

export function linksBetween(these: readonly string[], those: readonly string[]): Link[] {
  const isListedTwice = (one: string, other: string): boolean => these.includes(other) && those.includes(one);
  return these.flatMap((one) =>
    those.filter((other) => !isListedTwice(one, other) || one < other).map((other): Link => [one, other]),
  );
}
