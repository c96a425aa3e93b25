/** The faults of the parts outside the core. None ends by itself, and none touches a link within the core. */
import { type NodeId, present, unreachable } from '@moldau/base';
import { longWaitMs } from '@moldau/metadata';
import type { SimRandom } from '@moldau/sim-host';
import { starve } from '../faults/process-faults.ts';
import type { LastingPlan } from '../lasting-plan.ts';
import { pick } from '../pick.ts';
import type { Machine } from '../world/machine.ts';
import { CONTROLLER_DIRECTORY, logDirectories } from '../world/nodes.ts';
import type { World } from '../world/world.ts';
import type { Division, Part } from './core.ts';

const DISK_FAULTS = ['disk hangs', 'disk crawls', 'disk stutters'] as const;
const LINK_FAULTS = ['links are cut', 'links flap', 'links reset', 'links crawl', 'links lose large packets'] as const;
const PROCESS_FAULTS = ['is frozen', 'stutters', 'is killed'] as const;
/** Hanging disks, cuts and lost large packets have the most variants. */
const FAULTS = [
  ...DISK_FAULTS,
  ...LINK_FAULTS,
  ...PROCESS_FAULTS,
  ...(['disk hangs', 'disk hangs', 'links are cut', 'links are cut', 'links lose large packets'] as const),
];
type Link = readonly [source: string, target: string];
type Peers = 'everybody' | 'all nodes' | 'the brokers' | 'the controllers' | 'one part';

interface Range {
  readonly start: number;
  readonly end: number;
}

interface Rhythm {
  readonly stallMs: number;
  readonly pauseMs: number;
}

/** From flushes of some 60 ms to flushes of several seconds. */
const CRAWL_FACTOR: Range = { start: 100, end: 10_000 };
const CRAWL_LATENCY_MS: Range = { start: 100, end: 2_000 };
const RESET_PROBABILITY: Range = { start: 0.01, end: 0.5 };
/** The length of each stall of what stutters or flaps, and of the time between two stalls. */
const STALL_MS: Range = { start: 300, end: 4_000 };
const STUTTER_PAUSE_MS: Range = { start: 10, end: 500 };
const FLAP_PAUSE_MS: Range = { start: 100, end: 5_000 };
/** The longest sync of a healthy simulated disk. */
const SYNC_MS_MAX = 1.2;
/** A broker is not demoted for waits below this, so that a distant zone or a busy disk may lead. */
const TOLERATED_MS = longWaitMs(2_000);

export class LastingFaults {
  /** One sentence for each sick part. */
  readonly descriptions: string[] = [];
  /** The sum of the usual waits of those faults that only make a broker slow, and are no reason to demote it. */
  toleratedMs = 0;
  /** The sick brokers whose links flap so briefly that only some flaps count as stalls. */
  readonly brieflyFlappingIds: NodeId[] = [];
  readonly #world: World;
  readonly #random: SimRandom;
  readonly #division: Division;
  readonly #clientHosts: readonly string[];
  readonly #heals: (() => void)[] = [];
  /** For each healthy part that a fault of links has singled out, how many witnesses have lost it. */
  readonly #accused = new Map<Part, number>();

  constructor(world: World, random: SimRandom, division: Division, clientHosts: readonly string[]) {
    this.#world = world;
    this.#random = random;
    this.#division = division;
    this.#clientHosts = clientHosts;
  }

  /** The brokers of the core, except those that two witnesses have lost. They could as well be the sick ones. */
  get blamelessIds(): NodeId[] {
    const { healthy } = this.#division;
    return healthy.filter((part) => (this.#accused.get(part) ?? 0) < 2).flatMap(({ brokerIds }) => brokerIds);
  }

  /** The brokers of the core at the other end of a single bad link. Nobody can tell which end is at fault. */
  get linkEndIds(): NodeId[] {
    return [...this.#accused.keys()].flatMap(({ brokerIds }) => brokerIds);
  }

  strike({ scene }: LastingPlan): void {
    for (const part of this.#division.sick) {
      const hosts = this.#machines(part).map(({ host }) => host);
      const description = `${hosts.join('+')}: ${this.#strikePart(part, scene)}`;
      this.descriptions.push(description);
      this.#world.ring.add('world', 'info', `lasting fault of ${description}`, {});
    }
  }

  heal(): void {
    for (const heal of this.#heals.splice(0)) heal();
  }

  #strikePart(part: Part, scene: LastingPlan['scene']): string {
    if (scene === 'an active controller without brokers')
      return this.#harmLinks(part, this.#oneOf(['links are cut', ...LINK_FAULTS]), 'the brokers');
    const mustDie = scene === 'a killed broker and a sick active controller' && part.controllerIds.length === 0;
    const fault = mustDie ? 'is killed' : this.#oneOf(FAULTS);
    if (isOneOf(DISK_FAULTS, fault)) return this.#harmDisks(part, fault);
    if (isOneOf(PROCESS_FAULTS, fault)) return this.#harmProcesses(part, fault);
    const peers = this.#oneOf<Peers>(['everybody', 'all nodes', 'the brokers', 'the controllers', 'one part']);
    return this.#harmLinks(part, fault, peers);
  }

  #harmDisks(part: Part, fault: (typeof DISK_FAULTS)[number]): string {
    const disks = this.#machines(part).map(({ disk }) => disk);
    const directories = part.brokerIds.length > 0 ? logDirectories(this.#world.options) : [CONTROLLER_DIRECTORY];
    const path = this.#random.chance(0.5) ? '' : this.#oneOf(directories);
    const of = this.#oneOf(['all', 'writes', 'writes', 'reads'] as const);
    const hang = (): (() => void) => all(disks.map((disk) => disk.hang({ path, of })));
    const what = `${fault} at ${path || '/'}`;
    switch (fault) {
      case 'disk hangs':
        this.#heals.push(hang());
        return `${what} for ${of}`;
      case 'disk stutters':
        return `${what} for ${of} ${this.#repeat(part, hang, this.#rhythm(STUTTER_PAUSE_MS))}`;
      case 'disk crawls': {
        const factor = Math.round(this.#draw(CRAWL_FACTOR));
        this.#delays(part, (factor * SYNC_MS_MAX) / 2);
        this.#heals.push(...disks.map((disk) => disk.slowDown(path, factor)));
        return `${what} by a factor of ${factor}`;
      }
      default:
        return unreachable(fault);
    }
  }

  #harmProcesses(part: Part, fault: (typeof PROCESS_FAULTS)[number]): string {
    const machines = this.#machines(part);
    if (fault === 'stutters') {
      const stallMsMax = Math.round(this.#draw(STALL_MS));
      this.#delays(part, 0.75 * stallMsMax);
      this.#heals.push(starve(this.#world, this.#random, machines, stallMsMax));
      return `${fault} for up to ${stallMsMax} ms`;
    }
    for (const machine of machines) {
      machine.held = true;
      if (fault === 'is frozen') machine.process.pause();
      else {
        this.#world.crashed(machine.host);
        machine.kill();
      }
      this.#heals.push(() => {
        machine.held = false;
        if (machine.running) machine.process.resume();
        else machine.start();
      });
    }
    return fault;
  }

  #harmLinks(part: Part, fault: (typeof LINK_FAULTS)[number], peers: Peers): string {
    const { network } = this.#world;
    const others = this.#hostsOf(peers, part);
    const way = this.#oneOf(['with', 'with', 'to', 'from'] as const);
    const links = this.#machines(part).flatMap(({ host }) =>
      others.flatMap((other): Link[] => [
        ...(way === 'from' ? [] : [[host, other] as const]),
        ...(way === 'to' ? [] : [[other, host] as const]),
      ]),
    );
    const oneWay = { oneWay: true };
    const mend = (): void => {
      for (const link of links) network.heal(...link, oneWay);
    };
    const cut = (): (() => void) => {
      for (const link of links) network.partition(...link, oneWay);
      return mend;
    };
    const worsen = (quality: Parameters<typeof network.setQuality>[2]): void => {
      for (const link of links) network.setQuality(...link, quality, oneWay);
      this.#heals.push(...links.map((link) => () => network.restoreQuality(...link)));
    };
    const what = `${fault} ${way} ${peers === 'one part' ? others.join('+') : peers}`;
    switch (fault) {
      case 'links are cut':
        this.#heals.push(cut());
        return what;
      case 'links flap': {
        const rhythm = this.#rhythm(FLAP_PAUSE_MS);
        if (rhythm.stallMs < TOLERATED_MS) this.brieflyFlappingIds.push(...part.brokerIds);
        return `${what} ${this.#repeat(part, cut, rhythm)}`;
      }
      case 'links lose large packets':
        for (const link of links) network.loseLargePackets(...link, oneWay);
        this.#heals.push(mend);
        return what;
      case 'links reset': {
        const resetProbability = this.#draw(RESET_PROBABILITY);
        worsen({ resetProbability });
        return `${what} at ${Math.round(100 * resetProbability)}% of the messages`;
      }
      case 'links crawl': {
        const startMs = Math.round(this.#draw(CRAWL_LATENCY_MS));
        this.#delays(part, (way === 'with' ? 2 : 1) * 1.1 * startMs);
        worsen({ startMs, endMs: 1.2 * startMs });
        return `${what} with ${startMs} ms`;
      }
      default:
        return unreachable(fault);
    }
  }

  /** Notes that a fault makes others wait for this part, on average for this long each time. */
  #delays({ brokerIds }: Part, waitMs: number): void {
    if (brokerIds.length > 0 && waitMs < TOLERATED_MS) this.toleratedMs += waitMs;
  }

  #hostsOf(peers: Peers, sick: Part): string[] {
    const { healthy } = this.#division;
    const parts = peers === 'one part' ? [this.#oneOf(healthy)] : [...healthy, ...this.#division.sick];
    const witnesses = Number(sick.brokerIds.length > 0) + sick.controllerIds.length;
    if (peers === 'one part')
      for (const part of parts) this.#accused.set(part, (this.#accused.get(part) ?? 0) + witnesses);
    const nodes = parts
      .filter((part) => part !== sick)
      .flatMap(({ brokerIds, controllerIds }) =>
        this.#machines({
          brokerIds: peers === 'the controllers' ? [] : brokerIds,
          controllerIds: peers === 'the brokers' ? [] : controllerIds,
        }),
      );
    return [...nodes.map(({ host }) => host), ...(peers === 'everybody' ? this.#clientHosts : [])];
  }

  #rhythm(pauses: Range): Rhythm {
    return { stallMs: Math.round(this.#draw(STALL_MS)), pauseMs: Math.round(this.#draw(pauses)) };
  }

  /** Begins and ends a stall again and again, and returns a text about its rhythm. */
  #repeat(part: Part, begin: () => () => void, { stallMs, pauseMs }: Rhythm): string {
    const { scheduler } = this.#world;
    this.#delays(part, stallMs);
    const about = (ms: number): number => ms * this.#random.between(0.75, 1.25);
    let end: (() => void) | undefined;
    const toggle = (): void => {
      end?.();
      end = end === undefined ? begin() : undefined;
      timer = scheduler.after(about(end === undefined ? pauseMs : stallMs), toggle);
    };
    let timer = scheduler.after(0, toggle);
    this.#heals.push(() => {
      timer.cancel();
      end?.();
    });
    return `(${stallMs} ms, then works for ${pauseMs} ms)`;
  }

  #machines({ brokerIds, controllerIds }: Part): Machine<unknown>[] {
    const { brokers, controllers } = this.#world;
    return [
      ...brokerIds.flatMap((id) => brokers.get(id) ?? []),
      ...controllerIds.flatMap((id) => controllers.get(id) ?? []),
    ];
  }

  /** Each order of magnitude is equally likely. */
  #draw({ start, end }: Range): number {
    return start * (end / start) ** this.#random.between(0, 1);
  }

  #oneOf<T>(choices: readonly T[]): T {
    return present(pick(this.#random, choices), 'a choice');
  }
}

function isOneOf<Name extends string>(names: readonly Name[], name: string): name is Name {
  return names.some((each) => each === name);
}

function all(ends: readonly (() => void)[]): () => void {
  return () => {
    for (const end of ends) end();
  };
}
