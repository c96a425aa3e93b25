/** Clients race for keys on real processes, under the faults of the README's table. Porcupine judges what they were told. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { FAULTS, missingRequirement, SystemProcess } from '@moldau/bench';
import { sampled, sized } from '@moldau/sim-host/test-tier';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { required } from '../support/installed.ts';
import { installNftables } from './nftables.ts';
import { porcupine } from './porcupine.ts';

const SECONDS = sized({ usual: 4, nightly: 8 });
/** CI takes the fault in which the old leader lives on, and its client with it. */
const NAMES = [...new Set(['broker-cut-from-brokers', ...FAULTS.keys()])];

const directory = mkdtempSync(path.join(tmpdir(), 'moldau-key-faults-'));
let system: SystemProcess | undefined;

beforeAll(async () => {
  vi.stubEnv('PATH', `${process.env['PATH']}${path.delimiter}${required(await installNftables())}`);
});

afterAll(async () => {
  await system?.close();
  vi.unstubAllEnvs();
  rmSync(directory, { recursive: true });
});

test.for(sampled(NAMES, 1))(
  'keys are linearizable under the fault %s',
  { timeout: 400_000 },
  async (name, { skip }) => {
    const missing = missingRequirement();
    if (missing) skip(missing.message);
    system ??= new SystemProcess({ system: 'moldau', directory, python: '', classPath: '', racesKeys: true });
    expect(await system.perform({ kind: 'prepare' })).toEqual({ kind: 'done' });
    expect(await system.perform({ kind: 'fault', name, seconds: SECONDS })).toEqual({ kind: 'done' });
    const outcome = await system.perform({ kind: 'check' });
    if (outcome.kind !== 'measured' || outcome.race === undefined) expect.fail(JSON.stringify(outcome));
    const { operations, pauseMs } = outcome.race;
    const file = path.join(tmpdir(), `${path.basename(directory)}-${name}.json`);
    writeFileSync(file, JSON.stringify(operations));
    const [verdict] = await porcupine([file]);
    const raced = operations.filter(({ id }) => !id.startsWith('probe'));
    const counts: Record<string, number> = {};
    for (const { kind, outcome: told } of raced) counts[`${kind} ${told}`] = (counts[`${kind} ${told}`] ?? 0) + 1;
    process.stdout.write(`${name}: ${JSON.stringify({ verdict, calls: operations.length, pauseMs, raced: counts })}\n`);
    expect(verdict, `the calls are in ${file}`).toBe('Ok');
    rmSync(file);
    expect(outcome).toMatchObject({ lost: 0, crashes: [] });
    expect(Object.keys(counts)).toEqual(
      expect.arrayContaining(['get ok', 'history ok', 'append ok', 'append conflict']),
    );
    expect(operations.at(-1)).toMatchObject({ id: expect.stringMatching(/^last/), outcome: 'ok' });
  },
);
