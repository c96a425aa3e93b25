import { failbackLine, followAdvice, followSimpleAdvice } from './advice.ts';
import type { Copiers } from './copiers.ts';
import { type Command, commandsOf, hasReversed, holds, otherSide, rowsOf, SIDES, type Side } from './history.ts';
import { startCommand } from './shell.ts';
import type { Stage } from './stage.ts';

const RECOVERY_MS_MAX = 45_000;
/** A copier looks for new topics and rights within two such pauses. */
const ROUND_MS = 3_000;

/** A careful operator, who comes last, and knows only the guides and what the commands print. */
export class Recovery {
  readonly #stage: Stage;
  readonly #copiers: Copiers;

  constructor(stage: Stage, copiers: Copiers) {
    this.#stage = stage;
    this.#copiers = copiers;
  }

  /** Returns the side that has a healthy mirror of the other in the end. */
  async run(): Promise<Side | undefined> {
    const deadlineMs = this.#stage.nowMs + RECOVERY_MS_MAX;
    for (let round = 0; this.#stage.nowMs < deadlineMs; round++) {
      const lists = await Promise.all(SIDES.map((side) => this.#type(side, 'mirror list')));
      const states = new Map(lists.map((list) => [list.side, rowsOf(list)[0]?.['STATE']]));
      const working = SIDES.filter((side) => ![undefined, 'failed-over'].includes(states.get(side)));
      for (const side of working) {
        if (states.get(side) === 'paused') await this.#type(side, 'mirror resume dr');
        if ((await this.#mend(side)) && working.length === 1) return side;
      }
      if (working.length === 0 && !(await this.#failBack()) && round > 1) await this.#createAgain();
      await this.#stage.world.sleep(ROUND_MS);
    }
    return undefined;
  }

  /** Returns whether the mirror into this side was healthy. If some topics have moved alone, the rest follows them. */
  async #mend(side: Side): Promise<boolean> {
    this.#copiers.ensure(side);
    const status = await this.#type(side, 'mirror status dr');
    await followAdvice(this.#stage, this.#copiers, status);
    if (rowsOf(status).some((row) => row['STATE'] === 'failed-over') || status.err.includes('has moved here')) {
      await followAdvice(this.#stage, this.#copiers, await this.#type(side, 'mirror failover dr'));
      return false;
    }
    if (status.code !== 0) return false;
    const check = await this.#type(side, 'mirror check dr');
    await followSimpleAdvice(this.#stage, this.#copiers, check);
    return !/^(rights|ACLs):/m.test(check.out);
  }

  /** Tries both sides, and relies on the wrong one to refuse. */
  async #failBack(): Promise<boolean> {
    for (const side of SIDES) {
      const failback = await this.#type(side, failbackLine(this.#stage, side));
      await (failback.err.includes('error: ') ? followAdvice : followSimpleAdvice)(
        this.#stage,
        this.#copiers,
        failback,
      );
      if (hasReversed(failback)) return true;
    }
    return false;
  }

  /** Only after somebody has deleted the mirror, which a failback needs. */
  async #createAgain(): Promise<void> {
    const { history, topics } = this.#stage;
    const deletions = commandsOf(history, 'delete').filter(({ code }) => code !== 1);
    const takeover = history.markers.findLast(({ topic }) => topic === 'app.table');
    if (!deletions.some(({ side }) => side === takeover?.side) || takeover === undefined) return;
    const side = otherSide(takeover.side);
    await this.#typeAfterExports(side, 'mirror delete dr');
    await this.#typeAfterExports(side, this.#stage.createLine(side, topics));
  }

  /** Exports and deletes each topic for which the command asks that, and repeats the command. */
  async #typeAfterExports(side: Side, line: string): Promise<void> {
    const { history, world } = this.#stage;
    for (;;) {
      const { err } = await this.#type(side, line);
      const [, topic] = /error: topic (\S+): .*export its records/.exec(err) ?? [];
      if (topic === undefined) return;
      const { nowMs: startMs } = this.#stage;
      for (const write of history.writes.filter((each) => each.topic === topic && holds(side, each, startMs)))
        write.stays.push({ side, topic: 'an exported file', startMs, endMs: Infinity });
      await world[side].admin.deleteTopics([topic]);
      this.#stage.note('advice is followed: a topic is exported and deleted', `${topic} in ${side}`);
    }
  }

  #type(side: Side, line: string): Promise<Command> {
    return startCommand(this.#stage, side, line).ended;
  }
}
