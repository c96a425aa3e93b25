import { failbackLine, followSimpleAdvice } from './advice.ts';
import type { Copiers } from './copiers.ts';
import { type Command, hasReversed, otherSide, SIDES, type Side } from './history.ts';
import type { Programs } from './programs.ts';
import { restartNode, restartSite } from './restarts.ts';
import { type Job, type OnRequest, startCommand } from './shell.ts';
import type { Stage } from './stage.ts';

const TURNS = 10;
/** Nobody waits longer for a command before typing the next one. */
const PATIENCE_MS = 5_000;
/** Most requests only read. A mishap near one of the others leaves a step half done. */
const READS = /Metadata|Describe|List|Fetch|Check|Find|Kafka API (1|2|3|9|10|16|18|23|29|32|48|60)$/;

type Order = readonly [side: Side, line: string];

/** People who move a mirror back and forth without talking to each other, on machines and links that fail. */
export class Operators {
  readonly #stage: Stage;
  readonly #copiers: Copiers;
  readonly #programs: Programs;
  /** A forced failover excuses much, and a deletion ends the story, so only some seeds have them. */
  readonly #may: { readonly force: boolean; readonly delete: boolean };
  readonly #pending: Promise<unknown>[] = [];
  readonly #frozen: Job[] = [];
  readonly #typed: Order[] = [];

  constructor(stage: Stage, copiers: Copiers, programs: Programs) {
    this.#stage = stage;
    this.#copiers = copiers;
    this.#programs = programs;
    const drawn = { force: stage.random.chance(0.5), delete: stage.random.chance(0.2) };
    // The draws depend on the timing of the business. An even seed must stay one in which nothing is excused.
    this.#may = stage.isBusy ? { ...drawn, force: stage.seed % 2 === 1 } : drawn;
  }

  /** Resolves when all faults and all commands have ended. */
  async run(): Promise<void> {
    const stage = this.#stage;
    const { random } = stage;
    this.#copiers.stallChance = random.fork('stalls').chance(0.25) ? 0.05 : 0;
    for (let turn = 0; turn < TURNS; turn++) {
      if (random.chance(0.6)) stage.heal();
      if (random.chance(0.2)) this.#thaw();
      const order = random.chance(0.6) ? this.#nextStep() : this.#anyOrder();
      if (random.chance(order[1].includes('--force') ? 0.6 : 0.1)) {
        this.#fault();
        await stage.pause(0, 1_500);
      }
      const typed = [this.#type(order)];
      if (random.chance(0.4)) {
        await stage.pause(0, stage.any([5, 200, 1_500]));
        typed.push(this.#type(random.chance(0.5) ? this.#nextStep() : this.#anyOrder()));
      }
      await Promise.race([Promise.all(typed), stage.world.sleep(PATIENCE_MS)]);
      await stage.pause(0, 2_000);
      if (order[1].includes('--force') && random.chance(0.25)) await this.#goHome();
    }
    stage.heal();
    this.#copiers.stallChance = 0;
    const ended = Promise.all(this.#pending).then(() => true);
    do this.#thaw();
    while (!(await Promise.race([ended, stage.world.sleep(500).then(() => stage.heal())])));
    stage.heal();
    this.#thaw();
  }

  /** Leaves the fence of the old source to the copiers. */
  async #goHome(): Promise<void> {
    this.#stage.heal();
    for (const side of SIDES) this.#copiers.ensure(side);
    await this.#stage.world.sleep(18_000);
  }

  /** Returns what the guides say comes next, as far as exit codes and the programs tell. */
  #nextStep(): Order {
    const { commands, writes } = this.#stage.history;
    const idle = otherSide(this.#programs.sideInUse);
    const leftMs = writes.findLast(({ side, topic }) => side === idle && topic === 'app.orders')?.atMs;
    const since = commands.filter(({ endMs, code }) => endMs > (leftMs ?? 0) && code !== undefined);
    const failback = since.findLast(({ side, line }) => side === idle && /failback(?!.*dry-run)/.test(line));
    if (leftMs === undefined || (failback && hasReversed(failback))) return [idle, this.#failover()];
    if (failback !== undefined && this.#stage.random.chance(0.6)) return [this.#stage.any(SIDES), this.#failover()];
    return [idle, failbackLine(this.#stage, idle)];
  }

  #failover(): string {
    const stage = this.#stage;
    const how = this.#may.force && stage.random.chance(0.4) ? ' --force' : '';
    const what = stage.random.chance(0.2) ? ` --topics ${stage.any(['app.orders', 'app.table', 'app.table'])}` : '';
    return `mirror failover dr${what}${how} --timeout ${stage.any(['300ms', '2s', '8s', '8s', '30s'])}`;
  }

  #anyOrder(): Order {
    const stage = this.#stage;
    if (this.#typed.length > 0 && stage.random.chance(0.25)) return stage.any(this.#typed);
    const side = stage.random.chance(0.5) ? otherSide(this.#programs.sideInUse) : stage.any(SIDES);
    if (this.#may.delete && stage.random.chance(0.3)) return [stage.any(SIDES), 'mirror delete dr'];
    const edit = stage.any([
      ...[stage.topics, `${stage.topics},extra`, '*'].map((topics) => `--topics ${topics}`),
      `--groups billing${stage.isBusy ? ',app.*' : ''}`,
      '--no-quotas',
    ]);
    const line = stage.any([
      this.#failover(),
      failbackLine(stage, side),
      `${failbackLine(stage, side)} --dry-run`,
      `mirror edit dr ${edit}`,
      ...['drill', 'drill', 'check', 'status', 'pause', 'resume'].map((verb) => `mirror ${verb} dr`),
    ]);
    return [side, line];
  }

  /** Resolves when the command has ended or is frozen. */
  #type([side, line]: Order): Promise<unknown> {
    const frozen = Promise.withResolvers<void>();
    this.#typed.push([side, line]);
    const job = startCommand(this.#stage, side, line, this.#mishap(frozen.resolve));
    const ended = job.ended.then((command) => this.#react(command));
    this.#pending.push(ended);
    return Promise.race([ended, frozen.promise]);
  }

  /** Chooses what happens during a command, and at which of its requests. */
  #mishap(onFrozen: () => void): OnRequest | undefined {
    const stage = this.#stage;
    const kind = stage.any(['none', 'none', 'none', 'kill', 'kill', 'freeze', 'freeze', 'fault', 'change', 'change']);
    if (kind === 'none') return undefined;
    let changesLeft = Math.floor(stage.random.between(0, stage.any([2, 5, 14])));
    let requestsLeft = Math.floor(stage.random.between(0, changesLeft === 0 ? 80 : stage.any([1, 4, 30])));
    const strike = (job: Job, request: string): void => {
      const { side, line, endMs } = job.command;
      if (endMs !== Infinity) return;
      if (kind === 'fault') this.#fault();
      else if (kind === 'change') this.#pending.push(this.#programs.change());
      else stage.note(`${line.split(' ')[1]} is ${kind === 'kill' ? 'killed' : 'frozen'}`, `in ${side} at ${request}`);
      if (kind === 'kill') job.kill();
      if (kind !== 'freeze') return;
      job.freeze();
      this.#frozen.push(job);
      onFrozen();
    };
    return (job, request) => {
      if (changesLeft > 0 && !READS.test(request)) changesLeft--;
      if (changesLeft === 0 && requestsLeft-- === 0) stage.world.scheduler.after(0, () => strike(job, request));
    };
  }

  /** Most people do the simple things that a message asks for. */
  async #react(command: Command): Promise<void> {
    if (this.#stage.random.chance(0.85)) await followSimpleAdvice(this.#stage, this.#copiers, command);
  }

  #fault(): void {
    const stage = this.#stage;
    const side = stage.random.chance(0.6) ? otherSide(this.#programs.sideInUse) : stage.any(SIDES);
    stage.any([
      () => stage.cutSites(),
      () => stage.cutSites(),
      () => stage.cutBroker(otherSide(side)),
      () => this.#copiers.kill(side),
      () => this.#copiers.freeze(side),
      () => this.#copiers.add(side),
      ...(stage.isBusy
        ? [
            () => stage.cutCopiers(side),
            () => this.#pending.push(restartNode(stage, stage.any(SIDES))),
            () => this.#pending.push(restartNode(stage, stage.any(SIDES))),
            () => this.#pending.push(restartSite(stage, otherSide(side))),
          ]
        : []),
    ])();
  }

  #thaw(): void {
    const stage = this.#stage;
    const isLate = this.#frozen.length > 0 && stage.random.chance(0.5);
    if (isLate) stage.passDays();
    for (const job of this.#frozen.splice(0)) {
      stage.note(`a frozen command continues${isLate ? ' days late' : ''}`, job.command.line);
      job.thaw();
    }
    this.#copiers.thaw();
  }
}
