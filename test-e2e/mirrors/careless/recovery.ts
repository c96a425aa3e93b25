/** A careful operator comes last, and knows only the guides and what the commands print. */
import type { Copiers } from './copiers.ts';
import { type Command, otherSide, rowsOf, SIDES, type Side } from './history.ts';
import { failbackLine } from './operators.ts';
import { startCommand } from './shell.ts';
import type { Stage } from './stage.ts';

const ROUNDS_MAX = 10;
/** A copier looks for new topics and rights within two such pauses. */
const ROUND_MS = 3_000;
const ADVICE = /moldau (mirror (?:failover|resume|repair) dr(?: --topics [\w.,]*\w)?)/g;

/** Returns the side that has a healthy mirror of the other in the end. */
export async function recover(stage: Stage, copiers: Copiers): Promise<Side | undefined> {
  const type = (side: Side, line: string): Promise<Command> => startCommand(stage, side, line).ended;
  const follow = async ({ side, out, err }: Command): Promise<void> => {
    const text = out + err;
    if (text.includes('moldau mirror run')) copiers.ensure(side);
    for (const line of new Set([...text.matchAll(ADVICE)].map(([, words]) => String(words)))) {
      stage.note('advice is followed', line);
      await type(side, line);
    }
  };
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const lists = await Promise.all(SIDES.map((side) => type(side, 'mirror list')));
    const states = new Map(lists.map((list) => [list.side, rowsOf(list)[0]?.['STATE']]));
    const working = SIDES.filter((side) => ![undefined, 'failed-over'].includes(states.get(side)));
    for (const side of working) {
      copiers.ensure(side);
      if (states.get(side) === 'paused') await type(side, 'mirror resume dr');
      const status = await type(side, 'mirror status dr');
      if (status.code !== 0) await follow(status);
      else if (rowsOf(status).some((row) => row['STATE'] === 'failed-over'))
        await follow(await type(side, 'mirror failover dr'));
      else if (working.length === 1) return side;
    }
    if (working.length === 0)
      for (const side of SIDES.filter((each) => states.get(otherSide(each)) !== undefined)) {
        const failback = await type(side, failbackLine(stage, side));
        if (failback.code === 0) copiers.ensure(side);
        else await follow(failback);
      }
    await stage.world.sleep(ROUND_MS);
  }
  return undefined;
}
