/** The rows of the grid. A fault runs with each of its strengths on each of its sets of victims. */
import { brokerHost, CONTROLLER_IDS, controllerHost } from '../world/names.ts';
import { CLIENT_HOST, type Link, linksBetween, type Scene } from './scene.ts';

/** How many brokers a fault strikes, and how many the cluster has. */
export type Victims = readonly [count: number, of: number];

export interface GridFault {
  /** `#` stands for the strength. */
  readonly name: string;
  readonly strengths?: readonly number[];
  readonly victims: readonly Victims[];
  /** Whether only two brokers have records to write. */
  readonly isMostlyIdle?: boolean;
  readonly strike: (scene: Scene, strength: number) => void;
}

const NONE: Victims = [0, 3];
const ONE: Victims = [1, 3];
const TWO: Victims = [2, 5];
const ALL: Victims = [3, 3];
const ALL_FIVE: Victims = [5, 5];
const CONTROLLER_HOSTS = CONTROLLER_IDS.map(controllerHost);

/** The table "What a failure costs" of the README. */
const README: readonly GridFault[] = [
  { name: 'a broker is killed', victims: [ONE], strike: (scene) => scene.kill(scene.victimId) },
  { name: 'a broker is frozen', victims: [ONE], strike: (scene) => scene.freeze(scene.victimId) },
  { name: 'a disk hangs', victims: [ONE], strike: hangDisks },
  { name: 'a disk stutters', victims: [ONE], strike: (scene) => stutterDisks(scene, 1_500, 50) },
  { name: 'a broker reaches no other broker', victims: [ONE], strike: (scene) => scene.cut(scene.victimLinks()) },
  { name: 'its large packets are lost', victims: [ONE], strike: loseLargePackets },
  {
    name: 'the link between two zones is cut',
    victims: [ONE],
    strike: (scene) => {
      scene.guiltyIds.add(scene.nearId);
      scene.cut(linksBetween(scene.zoneHosts(scene.victimId), scene.zoneHosts(scene.nearId)));
    },
  },
  {
    name: 'the zone of the active controller is lost',
    victims: [NONE],
    strike: (scene) => {
      const zone = scene.zoneHosts(scene.nearId);
      scene.guiltyIds.add(scene.nearId);
      scene.cut(linksBetween(zone, [...scene.nodeHosts.filter((host) => !zone.includes(host)), CLIENT_HOST]));
    },
  },
  {
    name: 'the active controller reaches no broker',
    victims: [NONE],
    strike: (scene) => scene.cut(activeLinks(scene)),
  },
  {
    name: 'its disk hangs, and a broker is killed',
    victims: [ONE],
    strike: (scene) => {
      scene.machine(scene.activeId).disk.hang();
      scene.kill(scene.victimId);
    },
  },
];

const DISKS: readonly GridFault[] = [
  { name: 'disks hang', victims: [TWO, ALL], strike: hangDisks },
  { name: 'disks are # times slower', strengths: [400, 1_000, 4_000], victims: [ONE, TWO, ALL], strike: slowDisks },
  {
    name: 'disks are # times slower, and most are idle',
    strengths: [250, 320, 400, 500, 1_000],
    victims: [ALL_FIVE],
    isMostlyIdle: true,
    strike: slowDisks,
  },
  {
    name: 'disks stutter for # ms, then work for 300 ms',
    strengths: [700, 2_500],
    victims: [ONE, TWO, ALL],
    strike: (scene, ms) => stutterDisks(scene, ms, 300),
  },
  {
    name: 'disks stutter for # ms, then work for 3 s',
    strengths: [1_000, 1_500],
    victims: [ONE, ALL],
    strike: (scene, ms) => stutterDisks(scene, ms, 3_000),
  },
  {
    name: 'a disk hangs where all are # times slower',
    strengths: [100, 200],
    victims: [ONE],
    strike: (scene, factor) => {
      for (const { disk } of scene.world.brokers.values()) disk.slowDown('', factor);
      scene.after(10_000, () => hangDisks(scene));
    },
  },
  {
    name: 'a disk hangs # s after another has hung for 3 s',
    strengths: [1, 8],
    victims: [ONE],
    strike: (scene, seconds) => {
      scene.guiltyIds.add(scene.bystanderId);
      scene.after(3_000, scene.machine(scene.bystanderId).disk.hang());
      scene.after(3_000 + seconds * 1_000, () => hangDisks(scene));
    },
  },
  {
    name: 'a disk hangs beside an overloaded controller',
    victims: [ONE],
    strike: (scene) => {
      scene.starve([scene.activeId], 200);
      scene.after(8_000, () => hangDisks(scene));
    },
  },
];

const PROCESSES: readonly GridFault[] = [
  {
    name: 'brokers are frozen',
    victims: [TWO],
    strike: (scene) => scene.victimIds.map((id) => scene.freeze(id)),
  },
  {
    name: 'processes stall for up to # ms',
    strengths: [800, 2_000],
    victims: [ONE, TWO, ALL],
    strike: (scene, ms) => scene.starve(scene.victimIds, ms),
  },
  {
    name: 'a broker is frozen beside a disk that stalls for 600 ms every 4 s',
    victims: [ONE],
    strike: (scene) => {
      scene.repeat(() => scene.machine(scene.bystanderId).disk.hang(), 600, 3_400);
      scene.after(5_000, () => scene.freeze(scene.victimId));
    },
  },
  {
    name: 'a broker is cut off # s after an outage of the whole network',
    strengths: [1, 8],
    victims: [ONE],
    strike: (scene, seconds) => {
      scene.after(3_000, scene.cut(linksBetween(scene.brokerHosts, scene.brokerHosts)));
      scene.after(3_000 + seconds * 1_000, () => scene.cut(scene.victimLinks()));
    },
  },
];

const LINKS: readonly GridFault[] = [
  { name: 'links are cut', victims: [TWO, ALL, ALL_FIVE], strike: (scene) => scene.cut(scene.victimLinks()) },
  { name: 'large packets are lost', victims: [TWO], strike: loseLargePackets },
  {
    name: 'one link is cut',
    victims: [ONE, [1, 5]],
    strike: (scene) => {
      scene.guiltyIds.add(scene.bystanderId);
      scene.cut(scene.victimLinks([brokerHost(scene.bystanderId)]));
    },
  },
  {
    name: 'links take # ms each way',
    strengths: [300, 1_000],
    victims: [ONE, TWO, ALL],
    strike: (scene, ms) => scene.delay(scene.victimLinks(), ms),
  },
  {
    name: 'links flap for # ms, then work for 900 ms',
    strengths: [350, 700, 1_500],
    victims: [ONE, TWO, ALL],
    strike: (scene, ms) => scene.repeat(() => scene.cut(scene.victimLinks()), ms, 900),
  },
  {
    name: 'links flap for # ms, then work for 4 s',
    strengths: [800, 1_500],
    victims: [ONE, ALL],
    strike: (scene, ms) => scene.repeat(() => scene.cut(scene.victimLinks()), ms, 4_000),
  },
  {
    name: 'each link flaps by itself for # ms, then works for 2 s',
    strengths: [500, 1_200],
    victims: [ONE, ALL],
    strike: (scene, ms) => {
      for (const link of scene.victimLinks()) scene.repeat(() => scene.cut([link]), ms, 2_000);
    },
  },
  {
    name: 'links flap for # ms beside a distant broker',
    strengths: [350, 700],
    victims: [ONE],
    strike: (scene, ms) => {
      scene.delay(linksBetween([brokerHost(scene.bystanderId)], scene.brokerHosts), 110);
      scene.after(6_000, () => scene.repeat(() => scene.cut(scene.victimLinks()), ms, 900));
    },
  },
  {
    name: 'links flap for # ms beside hiccups of the healthy ones',
    strengths: [1_500],
    victims: [ONE],
    strike: (scene, ms) => {
      const healthy = scene.healthyIds.map(brokerHost);
      scene.repeat(() => scene.cut(linksBetween(healthy, healthy)), 400, 6_000);
      for (const link of scene.victimLinks()) scene.repeat(() => scene.cut([link]), ms, 3_000);
    },
  },
  {
    name: 'connections are reset at # % of the messages',
    strengths: [1, 2, 5, 20],
    victims: [ONE, TWO, ALL],
    strike: (scene, percent) => scene.resetAtRandom(scene.victimLinks([...scene.brokerHosts, CLIENT_HOST]), percent),
  },
  {
    name: 'connections are reset every # ms, after one reset elsewhere',
    strengths: [500],
    victims: [ONE],
    strike: (scene, ms) => {
      scene.reset([[brokerHost(scene.bystanderId), brokerHost(scene.nearId)]]);
      scene.after(5_000, () =>
        scene.every(ms, () => scene.reset(scene.victimLinks([...scene.brokerHosts, CLIENT_HOST]))),
      );
    },
  },
];

const METADATA: readonly GridFault[] = [
  {
    name: 'brokers hear no controller',
    victims: [ONE, TWO],
    strike: (scene) => {
      for (const [broker, controller] of scene.victimLinks(CONTROLLER_HOSTS))
        scene.world.network.partition(controller, broker, { oneWay: true });
    },
  },
  {
    name: 'links to the controllers flap for # ms',
    strengths: [700, 1_500],
    victims: [ONE, ALL],
    strike: (scene, ms) => {
      scene.changeMetadata();
      scene.repeat(() => scene.cut(scene.victimLinks(CONTROLLER_HOSTS)), ms, 900);
    },
  },
  {
    name: 'links to the controllers are reset at # % of the messages',
    strengths: [10, 30],
    victims: [ONE, ALL],
    strike: (scene, percent) => {
      scene.changeMetadata();
      scene.resetAtRandom(scene.victimLinks(CONTROLLER_HOSTS), percent);
    },
  },
  {
    name: 'the links of the active controller flap for # ms',
    strengths: [400, 900],
    victims: [NONE, [0, 5]],
    strike: (scene, ms) => {
      const links = activeLinks(scene);
      scene.changeMetadata();
      scene.repeat(() => scene.cut(links), ms, 600);
    },
  },
];

/** These are no reason to demote even the victim. */
const HARMLESS: readonly GridFault[] = [
  { name: 'nothing happens', victims: [NONE], strike: () => undefined },
  {
    name: 'a broker is # ms away',
    strengths: [160],
    victims: [ONE, ALL],
    strike: (scene, ms) => scene.delay(scene.victimLinks(scene.nodeHosts), ms),
  },
  {
    name: 'a broker is frozen once for # ms',
    strengths: [1_200],
    victims: [ONE],
    strike: (scene, ms) => scene.after(ms, scene.freeze(scene.victimId)),
  },
  {
    name: 'connections are reset every # ms',
    strengths: [3_000, 5_000],
    victims: [ONE],
    strike: (scene, ms) => scene.every(ms, () => scene.reset(scene.victimLinks())),
  },
  {
    name: 'connections are reset three times, # ms apart',
    strengths: [300],
    victims: [ONE],
    strike: (scene, ms) => {
      for (const delayMs of [0, ms, 2 * ms]) scene.after(delayMs, () => scene.reset(scene.victimLinks()));
    },
  },
];

export const GRID_FAULTS: ReadonlyMap<string, readonly GridFault[]> = new Map([
  ['readme', README],
  ['disks', DISKS],
  ['processes', PROCESSES],
  ['links', LINKS],
  ['metadata', METADATA],
  ['harmless', HARMLESS.map(blamingNobody)],
]);

function blamingNobody(fault: GridFault): GridFault {
  return {
    ...fault,
    strike: (scene, strength) => {
      scene.guiltyIds.clear();
      fault.strike(scene, strength);
    },
  };
}

function activeLinks(scene: Scene): Link[] {
  return linksBetween([controllerHost(scene.activeId)], scene.brokerHosts);
}

function hangDisks(scene: Scene): void {
  for (const id of scene.victimIds) scene.machine(id).disk.hang({ of: 'writes' });
}

function slowDisks(scene: Scene, factor: number): void {
  for (const id of scene.victimIds) scene.machine(id).disk.slowDown('', factor);
}

function stutterDisks(scene: Scene, stallMs: number, pauseMs: number): void {
  for (const id of scene.victimIds) scene.repeat(() => scene.machine(id).disk.hang(), stallMs, pauseMs);
}

function loseLargePackets(scene: Scene): void {
  for (const link of scene.victimLinks(scene.nodeHosts)) scene.world.network.loseLargePackets(...link);
}
