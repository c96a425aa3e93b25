import { MirrorWorld } from '../../../packages/services/mirror/test/simulated-cluster/mirror-world.ts';
import { WORLD } from '../../../packages/services/mirror/test/simulated-cluster/rights.ts';
import { Business } from './business/business.ts';
import { adviceLeadsToAMirror } from './checkers/ending.ts';
import { revokedStaysRevoked } from './checkers/rights.ts';
import { Copiers } from './copiers.ts';
import { type History, hasGot, otherSide, SIDES } from './history.ts';
import { Operators } from './operators.ts';
import { Programs } from './programs.ts';
import { Recovery } from './recovery.ts';
import { loadCommands, startCommand } from './shell.ts';
import { Stage } from './stage.ts';
import { Witness } from './witness.ts';

/** Time in which a healthy mirror copies a new topic with its records, and a revocation. */
const COPY_MS = 8_000;

export interface Run {
  readonly history: History;
  readonly events: Stage['events'];
  /** Equal for two runs of a seed. */
  readonly traceHash: number;
}

await loadCommands([
  ...['run', 'status', 'check', 'pause', 'drill', 'failover', 'delete'].map((verb) => `mirror ${verb} dr`),
  'mirror failback dr --source west-1:9092',
  'topic add-partitions app.orders --to 3',
  'mirror repair dr --topics app.orders',
]);

/** @throws Error if a node, a copier or a command ends with a bug */
export async function runSeed(seed: number): Promise<Run> {
  const witness = new Witness();
  const { promise, resolve } = Promise.withResolvers<Run>();
  await MirrorWorld.run(
    {
      seed,
      brokers: seed % 5 === 0 ? 2 : 1,
      ...WORLD,
      brokerConfig: ({ world, host }) => ({ logObserver: witness.observer(world, host), log: {} }),
    },
    async (world) => {
      const stage = new Stage(world, witness, seed);
      await play(stage);
      resolve({ history: stage.history, events: stage.events, traceHash: world.scheduler.traceHash });
    },
  );
  return await promise;
}

async function play(stage: Stage): Promise<void> {
  const { world, history } = stage;
  const [programs, copiers] = [new Programs(stage), new Copiers(stage)];
  await programs.prepare();
  const business = stage.isBusy ? await Business.open(stage) : undefined;
  const line = stage.createLine('west', stage.any(['*', stage.topics]));
  const created = await startCommand(stage, 'west', line).ended;
  if (created.code !== 0) throw new Error(created.err);
  copiers.ensure('west');
  const orders = history.writes.filter(({ topic }) => topic === 'app.orders');
  await world.until('the first records are copied', () => orders.every((each) => hasGot('west', each, stage.nowMs)));
  await world.sleep(1_000);
  if (stage.random.chance(0.2)) {
    await world.west.admin.deleteRecords([{ topic: 'app.orders', partition: 0, before: 2n }]);
    stage.note('the standby deletes early records');
  }

  const careless = new Operators(stage, copiers, programs).run().then(() => stage.pause(500, 2_000));
  await Promise.all([programs.run(), careless.then(() => programs.stop())]);
  business?.kill();

  const standby = await new Recovery(stage, copiers).run();
  const probedMs = stage.nowMs;
  const probed = SIDES.map(async (side) => (await programs.sendToAll(side)).map((place) => ({ side, ...place })));
  history.ending = { standby, probedMs, partitions: (await Promise.all(probed)).flat() };
  const isSettled = (): boolean => [...adviceLeadsToAMirror(history), ...revokedStaysRevoked(history)].length === 0;
  do {
    await world.sleep(1_000);
    stage.witness.noteRights(world);
  } while (stage.nowMs < probedMs + COPY_MS && !isSettled());
  if (standby !== undefined) await business?.audit(otherSide(standby));
}

/** Returns the commands with their output, the faults, and each change of the side that writes to a topic. */
export function transcript({ history, events }: Run): string {
  const writers = new Map<string, string>();
  const entries = [
    ...events.map(({ atMs, what, detail }) => ({ atMs, text: `${what} ${detail}` })),
    ...history.commands.map(({ side, line, startMs, endMs, code, out, err }) => ({
      atMs: startMs,
      text: `${side}$ ${line}: exit code ${code ?? 'none'} at ${Math.round(endMs)}\n${err}${out}`,
    })),
    ...history.writes.flatMap(({ side, topic, atMs }) => {
      if (writers.get(topic) === side) return [];
      writers.set(topic, side);
      return { atMs, text: `${side} writes to ${topic}` };
    }),
  ];
  return entries
    .sort((left, right) => left.atMs - right.atMs)
    .map(({ atMs, text }) => `${Math.round(atMs)} ${text.trimEnd().replaceAll('\n', '\n      ')}`)
    .join('\n');
}
