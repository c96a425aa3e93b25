import path from 'node:path';
import {
  allFaults,
  builtInScenarios,
  type ChaosOutcome,
  type Check,
  type CommandLine,
  checkChaos,
  failedChecks,
  findScenario,
  fromOutside,
  runChaos,
  type Scenario,
} from '@moldau/chaos';
import { EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { COMMAND_ENTRY_FILE } from '../../entry-file.ts';
import { asJsonText } from '../../input/documents.ts';
import { durationMs } from '../../input/duration.ts';
import { readSmallText } from '../../input/small-file.ts';
import type { ListingSpec } from '../../output/listing.ts';
import { type ChaosTarget, type ChaosTargetOptions, findChaosTarget } from './chaos-target.ts';

export interface ChaosRunOptions extends ChaosTargetOptions {
  readonly cycles?: number;
  readonly duration?: string;
  readonly every?: string;
  readonly upgradeFrom?: string;
  readonly out?: string;
}

const CHECKS: ListingSpec<Check> = {
  kind: 'ChaosCheckList',
  columns: [
    { header: 'CHECK', value: ({ name }) => name },
    { header: 'RESULT', value: ({ result }) => result },
    { header: 'DETAIL', value: ({ detail }) => detail },
  ],
};

const COMMAND_LINE: CommandLine = {
  entryFile: COMMAND_ENTRY_FILE,
  createAuthority: async (directory) => {
    const { initAuthority, lockedNodeSettings } = await import('../../authority/index.ts');
    await initAuthority({ directory });
    return {
      nodeSettings: lockedNodeSettings(path.join(directory, 'nodes/localhost')),
      caFile: path.join(directory, 'ca.pem'),
      adminKeyFile: path.join(directory, 'users/admin/keystore.pem'),
      adminPropertiesFile: path.join(directory, 'users/admin/client.properties'),
    };
  },
};

/** Lists the built-in scenarios. */
export async function listScenarios(context: Context): Promise<number> {
  return await context.show<Scenario>({
    kind: 'ChaosScenarioList',
    items: builtInScenarios(),
    columns: [
      { header: 'SCENARIO', value: ({ name }) => name },
      { header: 'ABOUT', value: ({ about }) => about },
    ],
  });
}

/** @throws DevError */
export async function runScenario(context: Context, name: string, options: ChaosRunOptions): Promise<number> {
  const found = await findScenario(name, context.io.directory, async (file) =>
    asJsonText(await readSmallText(file), file),
  );
  const wanted = {
    ...found,
    ...(options.cycles !== undefined && { cycles: options.cycles, durationMs: 0 }),
    ...(options.duration !== undefined && { durationMs: durationMs(options.duration) }),
    ...(options.every !== undefined && { everyMs: durationMs(options.every) }),
  };
  // Only flags count: the cluster of the environment or of the current profile may be in real use, and must get no load.
  const { bootstrapServer, profile, isConfigOfEnv } = context.options;
  const commandConfig = isConfigOfEnv ? undefined : context.options.commandConfig;
  const isNamed = (bootstrapServer ?? profile) !== undefined;
  if (bootstrapServer === '' || (!isNamed && (commandConfig ?? options.compose ?? options.kubernetes) !== undefined))
    throw usageError('a run on an existing cluster needs its addresses', 'add -b HOST:PORT');
  const { bootstrap, security } = isNamed ? await context.target() : {};
  const signal = context.io.interrupted();
  const target = await findChaosTarget(options, wanted, signal);
  const scenario = bootstrap === undefined ? wanted : await confirmedFor(context, { bootstrap, target }, wanted);
  const directory = path.resolve(context.io.directory, options.out ?? defaultDirectory(scenario.name));
  const outcome = await runChaos({
    scenario,
    bootstrap,
    security,
    nodes: target?.nodes,
    commandLine: COMMAND_LINE,
    upgradeFrom: options.upgradeFrom && path.resolve(context.io.directory, options.upgradeFrom),
    directory,
    signal,
    note: (line) => context.note(line),
  });
  return await showOutcome(context, outcome);
}

/** Returns the part of the scenario that can run on the user's own cluster, after a confirmation. @throws CliError */
async function confirmedFor(
  context: Context,
  { bootstrap, target }: { readonly bootstrap: readonly string[]; readonly target: ChaosTarget | undefined },
  wanted: Scenario,
): Promise<Scenario> {
  const { scenario, left } = fromOutside(wanted, target?.nodes);
  if (left.length > 0) {
    const why =
      target === undefined
        ? '-b names a running cluster and these steps need the processes and disks of its nodes'
        : `these steps cannot be done in ${target.title}`;
    context.note(
      `left out, because ${why}: ${left.join(', ')}. ` +
        'Each of them becomes 10 s of load, during which you can do it by hand',
    );
  }
  const rate = scenario.workloads.reduce(
    (sum, each) => sum + ('recordsPerSecond' in each ? each.recordsPerSecond : 0),
    0,
  );
  const load = `this sends ${rate} records a second to new topics on ${bootstrap.join(', ')}, and deletes these topics for good at the end`;
  if (target === undefined) await context.confirm(load);
  else await context.confirm(`${load}. ${harmOf(scenario, target)}`, { text: target.name, what: 'its name' });
  return scenario;
}

function harmOf(scenario: Scenario, { title, nodes }: ChaosTarget): string {
  const kinds = new Set(allFaults(scenario).map(({ kind }) => kind));
  const harm = `It causes the faults ${[...kinds].join(', ')} among the ${nodes.all.length} nodes of ${title}`;
  return kinds.has('wipe-disk')
    ? `${harm}. wipe-disk deletes the replicas of all topics on a broker, which cannot be undone`
    : harm;
}

/** Checks the history of an earlier run again. @throws DevError */
export async function checkRun(context: Context, file: string): Promise<number> {
  return await showOutcome(context, checkChaos(path.resolve(context.io.directory, file)));
}

async function showOutcome(context: Context, { verdict, historyFile, reportFile }: ChaosOutcome): Promise<number> {
  const { checks } = verdict;
  context.note(`history: ${historyFile}`);
  context.note(`report:  ${reportFile}`);
  await context.show({ ...CHECKS, items: checks });
  const failed = failedChecks(verdict);
  for (const { name, result, detail, findings } of failed) {
    if (result === 'missed') context.note(`${name}: missed a required goal: ${detail}`);
    for (const { kind, message } of findings) context.note(`${name}: ${kind}: ${message}`);
  }
  return failed.length === 0 ? EXIT.done : EXIT.someFailed;
}

/** Returns a new folder for a run, within the data directory of the local cluster, which ignores it. */
function defaultDirectory(scenario: string): string {
  const time = new Date().toISOString().replaceAll(/[-:]|\.\d+Z$/g, '');
  return path.join('.moldau', 'chaos', `${scenario}-${time}`);
}
