import process from 'node:process';
import { expect, test } from 'vitest';
import { runDamage } from './damage-run.ts';

/** Set `DAMAGES=1000` for the full run. */
const { DAMAGES = '60', SEED = '1' } = process.env;
const COUNT = Number(DAMAGES);

test('damaged replicas: flipped bits and cut tails are found and repaired, and never served', async () => {
  const report = await runDamage(Number(SEED), COUNT);
  process.stdout.write(`${JSON.stringify(report, undefined, 1)}\n`);
  expect(report).toMatchObject({ struck: COUNT, repaired: COUNT });
  expect(report.servedBatches).toBeGreaterThan(COUNT);
}, 3_600_000);
