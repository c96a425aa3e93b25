import { groupSkipsNothing } from '../checkers/groups.ts';
import { noJobIsLost } from '../checkers/jobs.ts';
import { unsummedTransfers } from '../checkers/streams.ts';
import { emptyAudit, SIDES, type Side, TOPICS } from '../history.ts';
import { KEPT } from '../programs.ts';
import type { Stage } from '../stage.ts';
import { App } from './app.ts';
import { readBalances, sumEntries } from './balances.ts';
import { GROUP_TOPICS, readInGroup } from './group.ts';
import { sendJobs, work } from './jobs.ts';
import { Registry } from './schemas.ts';
import { readEntries, sendTransfers } from './transfers.ts';
import { changeUsers } from './users.ts';

/** Time for the sessions, locks and transactions of killed programs to expire, and for the backlog. */
const DRAIN_MS_MAX = 60_000;
const DRAIN_ROUND_MS = 2_000;

/** The programs of a busy seed. They share a client with `standby`, except for the registry of each side. */
export class Business {
  readonly #stage: Stage;
  readonly #app: App;
  readonly #registries: Record<Side, Registry>;

  private constructor(stage: Stage) {
    const app = new App(stage, 'follower');
    [this.#stage, this.#app] = [stage, app];
    this.#registries = { east: new Registry(new App(stage, 'east')), west: new Registry(new App(stage, 'west')) };
    for (const start of [readInGroup, work, sumEntries, sendJobs, sendTransfers, changeUsers]) start(app);
    for (const side of SIDES) this.#registries[side].registerWhileUsedBy(app);
  }

  /** Starts the programs in the east, before there is a mirror. */
  static async open(stage: Stage): Promise<Business> {
    const topics = [TOPICS.jobs, TOPICS.entries, TOPICS.balances].map((name) => ({
      name,
      partitions: 2,
      configs: KEPT,
    }));
    await stage.world.east.admin.createTopics(topics);
    const business = new Business(stage);
    const { registrations, jobRuns } = stage.history;
    await stage.world.until('the business runs', () => registrations.length > 0 && jobRuns.length > 0);
    return business;
  }

  /** Leaves a backlog, so that further failovers must move the positions within it. */
  kill(): void {
    this.#app.kill();
    this.#stage.history.programKills.push(this.#stage.nowMs);
    for (const side of SIDES) this.#registries[side].stopRegistering();
  }

  /** Starts the consumers again with the addresses of the source, lets them catch up, and reads the results. */
  async audit(source: Side): Promise<void> {
    const stage = this.#stage;
    const { history, world } = stage;
    const app = new App(stage, source);
    for (const start of [readInGroup, work, sumEntries]) start(app);
    const audit = emptyAudit();
    history.audit = audit;
    audit.records.push(...(await app.read(...GROUP_TOPICS)).map(({ value }) => value));
    audit.jobs.push(...(await app.read(TOPICS.jobs)).map(({ value }) => value));
    audit.entries.push(...(await readEntries(app)));
    const hasCaughtUp = (): boolean =>
      [...groupSkipsNothing(history), ...noJobIsLost(history), ...unsummedTransfers(history)].length === 0;
    const deadlineMs = stage.nowMs + DRAIN_MS_MAX;
    do {
      await world.sleep(DRAIN_ROUND_MS);
      await readBalances(app, audit.balances);
    } while (stage.nowMs < deadlineMs && !hasCaughtUp());
    for (const side of SIDES) await this.#registries[side].lookUp(audit.schemas[side]);
  }
}
