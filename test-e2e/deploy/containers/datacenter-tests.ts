import { writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { checkChaos } from '@moldau/chaos';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { LEVEL_18_COMMIT } from '../../support/old-version.ts';
import { nightlyUnless, sized } from '../../support/tier.ts';
import { Dialogue } from './dialogue.ts';
import type { Recovery } from './mirror-client.ts';
import type { Sandbox } from './sandbox.ts';
import { NODES, type Site } from './site.ts';
import type { Round } from './steady-client.ts';

const CYCLES = Number(process.env['CONTAINERS_CYCLES'] ?? 1);
/** A fault lasts at least until all partitions take records again. */
const FAULT_MS = CYCLES > 1 ? 8_000 : 0;
const TIMEOUT_MS = 180_000 * CYCLES;
/** Three times the goal for the loss of a zone: the machine may be busy. */
const GAP_MS_MAX = 30_000;

const SAMPLED_FAULTS = {
  'network disconnect of a zone': { kind: 'cut', node: 'zone', forMs: FAULT_MS },
};
const OTHER_FAULTS = {
  'kill of a leader': { kind: 'kill', node: 'leader', downMs: FAULT_MS },
  'lost volume of a leader': { kind: 'wipe-disk', node: 'leader' },
  'pause of a leader': { kind: 'freeze', node: 'leader', forMs: FAULT_MS },
  'network disconnect of a leader': { kind: 'cut', node: 'leader', forMs: FAULT_MS },
  'kill of a zone': { kind: 'kill', node: 'zone', downMs: FAULT_MS },
  'rolling restart': { kind: 'rolling-restart' },
};
/** The upgrade, all faults and the failover run at night, and when they are repeated for a measurement. */
export const IS_WHOLE: boolean = CYCLES > 1 || sized({ usual: false, nightly: true });
const FAULTS = { ...SAMPLED_FAULTS, ...OTHER_FAULTS };
const STANDBY = '127.0.0.1:19200';
const STANDBY_SETTINGS = [
  'process.roles=broker,controller',
  'node.id=1',
  'controller.quorum.voters=1@127.0.0.1:19290',
  `listeners=GRPC://${STANDBY},CONTROLLER://127.0.0.1:19290`,
  'metadata.log.dir=.',
  'log.dirs=log',
  'default.replication.factor=1',
];
const HEADER = ['fault', 'longest gap outside', 'longest gap inside', 'acknowledged', 'lost', 'failed sends'];

/** One cluster goes through the upgrade, in a whole run, and then through one fault after another, with clients inside and outside. */
export function datacenterTests(sandbox: Sandbox, open: () => Promise<Site>): void {
  const rows: string[][] = [];
  let site: Site;
  let inside: Dialogue;
  let outside: Dialogue;
  const finishUpgrade = () => sandbox.run([process.execPath, program('finish-upgrade'), site.bootstrap.outside]);

  beforeAll(async () => {
    site = await open();
    if (!IS_WHOLE) await finishUpgrade();
    inside = new Dialogue(site.spawnInside([program('steady-client'), site.bootstrap.inside]));
    outside = new Dialogue(sandbox.spawn([process.execPath, program('steady-client'), site.bootstrap.outside]));
    return async () => await site.close();
  });
  beforeEach(({ onTestFailed }) => onTestFailed(async () => void process.stderr.write(await site.logs())));
  afterAll(() => void process.stdout.write(`\n${table([HEADER, ...rows])}\n`));

  /** Does the work between both clients, adds its row to the table, and checks what they saw. */
  const witnessed = async (fault: string, work: () => Promise<void>): Promise<void> => {
    const topic = fault.replaceAll(' ', '-');
    await Promise.all([outside.ask(`${topic}.outside`), inside.ask(`${topic}.inside`)]);
    const [outcome] = await Promise.allSettled([work()]);
    // Also after a failure, so that the clients are ready for the next test.
    const rounds = Promise.all([endRound(outside), endRound(inside)]);
    await Promise.allSettled([rounds]);
    if (outcome.status === 'rejected') throw outcome.reason;
    const [far, near] = await rounds;
    const both = (figure: (round: Round) => number): string => String(figure(far) + figure(near));
    rows.push([
      fault,
      ...[far, near].map(({ gapMs }) => seconds(gapMs)),
      both(({ acknowledged }) => acknowledged),
      both(({ lost }) => lost),
      both(({ failures }) => failures.length),
    ]);
    for (const { violations, failures, gapMs } of [far, near]) {
      expect({ violations, failures: [...new Set(failures)] }).toEqual({ violations: [], failures: [] });
      expect(gapMs).toBeLessThan(GAP_MS_MAX);
    }
  };

  test(`rolling upgrade from ${LEVEL_18_COMMIT}: no send fails, and no record is lost`, nightlyUnless(IS_WHOLE), () =>
    witnessed('rolling upgrade', async () => {
      for (const name of NODES) await site.upgrade(name);
      await finishUpgrade();
    }),
  );

  for (const [name, fault] of Object.entries(FAULTS))
    test(`${name}: no send fails, and no record is lost`, {
      ...nightlyUnless(IS_WHOLE || name in SAMPLED_FAULTS),
      timeout: TIMEOUT_MS,
    }, async () => {
      const directory = path.join(sandbox.directory, name);
      const scenarioFile = `${directory}.json`;
      const workloads = [{ kind: 'produce', partitions: 3, recordsPerSecond: 50 }];
      const scenario = { name: fault.kind, workloads, faults: [fault], cycles: CYCLES, quietMs: 0 };
      writeFileSync(scenarioFile, JSON.stringify(scenario));
      await witnessed(name, () => site.runChaos({ scenarioFile, directory }));
      const { checks, figures } = checkChaos(path.join(directory, 'history.jsonl')).verdict;
      expect(checks.filter(({ result }) => result === 'violated')).toEqual([]);
      // A fault that the target cannot cause would have become a wait.
      expect(figures.faults.map((each) => each.name.split(' ')[0])).toEqual(Array(CYCLES).fill(fault.kind));
      expect(figures.errors).toBe(0);
    });

  test(
    'mirror failover: after the loss of all datacenters, a standby lacks only the newest records',
    nightlyUnless(IS_WHOLE),
    async () => {
      await site.startOnHost(['server', ...STANDBY_SETTINGS.flatMap((setting) => ['--set', setting])]);
      const client = new Dialogue(
        sandbox.spawn([process.execPath, program('mirror-client'), site.bootstrap.outside, STANDBY]),
      );
      await client.ask('create the mirror');
      await site.startOnHost(['-b', STANDBY, 'mirror', 'run', 'standby']);
      await client.ask('produce');
      await site.killAll();
      const { acknowledged, lost, lostMs, gapMs, violations }: Recovery = JSON.parse(await client.ask('fail over'));
      const point = `${lost} (${lostMs.toFixed(0)} ms)`;
      rows.push(['mirror failover', seconds(gapMs), '', String(acknowledged), point, '']);
      expect(violations).toEqual([]);
      expect(lost).toBeLessThan(acknowledged);
      expect(gapMs).toBeLessThan(GAP_MS_MAX);
    },
  );
}

function program(name: string): string {
  return path.join(import.meta.dirname, `${name}.ts`);
}

async function endRound(client: Dialogue): Promise<Round> {
  return JSON.parse(await client.ask(''));
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}

function table(rows: readonly (readonly string[])[]): string {
  const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  const padded = (cell: string, column: number): string =>
    column === 0 ? cell.padEnd(widthOf(column)) : cell.padStart(widthOf(column));
  return rows.map((row) => row.map(padded).join('  ')).join('\n');
}
