import type { Machine } from '@moldau/sim';
import type { MirrorWorld } from '../../../packages/services/mirror/test/simulated-cluster/mirror-world.ts';
import { type History, otherSide, type Side, type Span } from './history.ts';
import type { Witness } from './witness.ts';

export type Ports = MirrorWorld['ports'];

/** Lower seeds have only records and ACLs, and are quicker. */
export const FIRST_BUSY_SEED = 1_001;
export const DAY_MS = 86_400_000;

/** The two sites of one seed: their machines, the link between them, their date, and the choices of the seed. */
export class Stage {
  readonly seed: number;
  readonly world: MirrorWorld;
  readonly witness: Witness;
  readonly history: History;
  readonly random: MirrorWorld['random'];
  /** What the history does not show, for the transcript and the coverage. */
  readonly events: { readonly atMs: number; readonly what: string; readonly detail: string }[] = [];
  /** Whether the seed also has a business (`business/`), and restarts of nodes. */
  readonly isBusy: boolean;
  readonly #machines = new Map<Machine<unknown>, Side>();
  readonly #openCuts: Span[] = [];
  readonly #distanceMs: number;
  #wallOffsetMs = 0;
  #isCut = false;

  constructor(world: MirrorWorld, witness: Witness, seed: number) {
    this.seed = seed;
    this.isBusy = seed >= FIRST_BUSY_SEED;
    this.world = world;
    this.witness = witness;
    this.history = witness.history;
    this.random = world.random.fork('careless');
    this.#distanceMs = this.any([1, 5, 20]);
  }

  get nowMs(): number {
    return this.world.scheduler.nowMs;
  }

  /** The topics that each selection of the mirror includes. */
  get topics(): string {
    return this.isBusy ? 'app.*,dlq.*' : 'app.*';
  }

  createLine(side: Side, topics: string): string {
    const source = this.world[otherSide(side)].kafka.join();
    return `mirror create dr --source ${source} --topics ${topics}${this.isBusy ? ' --users' : ''}`;
  }

  any<const T>(items: readonly T[]): T {
    const item = items[Math.floor(this.random.between(0, items.length))];
    if (item === undefined) throw new Error('there is nothing to choose from');
    return item;
  }

  pause(startMs: number, endMs: number): Promise<void> {
    return this.world.sleep(this.random.between(startMs, endMs));
  }

  note(what: string, detail = ''): void {
    this.events.push({ atMs: this.nowMs, what, detail });
  }

  /** Starts a process in one of the sites. */
  start(side: Side, role: string): { readonly machine: Machine<unknown>; readonly ports: Ports } {
    const started: Ports[] = [];
    const host = `${side}-${role}-${this.#machines.size}`;
    const machine = this.world.machine<unknown>(host, (ports) => Promise.resolve(started.push(ports)));
    machine.process.wallOffsetMs = this.#wallOffsetMs;
    this.#machines.set(machine, side);
    const far = this.world[otherSide(side)];
    for (const broker of far.brokers)
      this.world.network.setQuality(host, broker.host, { startMs: this.#distanceMs, endMs: 1.5 * this.#distanceMs });
    if (this.#isCut) this.world.cut(host, far);
    return { machine, ports: this.any(started) };
  }

  /** Only the date moves. So a frozen process misses none of its deadlines, as on a laptop that was closed. */
  passDays(): void {
    this.#wallOffsetMs += 3 * DAY_MS;
    for (const { process } of [...this.#machines.keys(), ...this.world.east.machines, ...this.world.west.machines])
      process.wallOffsetMs = this.#wallOffsetMs;
    this.note('days pass');
  }

  cutSites(): void {
    this.#isCut = true;
    for (const [{ host, running }, side] of this.#machines)
      if (running) this.world.cut(host, this.world[otherSide(side)]);
    this.#beginCut();
    this.note('the sites are cut');
  }

  /** The broker goes on leading, and learns of no fence. */
  cutBroker(side: Side): void {
    const { host } = this.any(this.world[side].brokers);
    this.world.network.partition(host, `${side}-controller`);
    this.#beginCut();
    this.note('a broker is cut from its controller', host);
  }

  /** The copies of the partitions that this broker leads fall behind the others. */
  cutCopiers(side: Side): void {
    const { host } = this.any(this.world[otherSide(side)].brokers);
    for (const machine of this.#machines.keys())
      if (machine.running && machine.host.startsWith(`${side}-copier`))
        this.world.network.partition(machine.host, host);
    this.#beginCut();
    this.note('the copiers are cut from a broker', host);
  }

  #beginCut(): void {
    const cut = { startMs: this.nowMs, endMs: Infinity };
    this.history.cuts.push(cut);
    this.#openCuts.push(cut);
  }

  heal(): void {
    const open = this.#openCuts.splice(0);
    if (open.length === 0) return;
    this.#isCut = false;
    this.world.network.healAll();
    for (const cut of open) cut.endMs = this.nowMs;
    this.note('the network heals');
  }
}
