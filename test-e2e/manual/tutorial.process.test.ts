import { expect, test } from 'vitest';
import { until } from '../support/until.ts';
import { PageRun } from './page-run.ts';

/** Brokers are chosen at random for each topic. */
const PLACEMENT = ['LEADER', 'EPOCH', 'REPLICAS', 'ISR'];
/** A row of `topic describe` in which broker 1 is neither the leader nor in sync. */
const WITHOUT_BROKER_1 = /^orders +\d +[23] +\d +[\d,]+ +[23],[23] /gm;
const ANY_ORDER = { isAnyOrder: true };

test('first-cluster.md: every command prints what the page shows', async () => {
  await using page = new PageRun('docs/tutorial/first-cluster.md');
  const up = await page.start('dev up');
  await page.run('topic create');
  await page.run('ann:tea');
  expect(await page.run('--until-end', ANY_ORDER)).toMatch(/ann tea.*ann cake/s);
  await page.run('--count 4', ANY_ORDER);
  await page.run('bob:soup');
  await page.run('group describe', { parts: [/coordinator \d/] });

  await page.run('dev kill');
  await until('broker 1 has left all ISRs', async () => {
    const described = await page.shell('moldau topic describe orders');
    return described.match(WITHOUT_BROKER_1)?.length === 3;
  });
  await page.retry('topic describe', { columns: PLACEMENT });
  await page.run('eve:pie');
  await page.run('--count 2', ANY_ORDER);
  await page.run('dev start');
  await page.retry('cluster health', { parts: [/leader \d+/] });

  await page.run('topic delete');
  await page.run('topic undelete');
  await page.run('--until-end', ANY_ORDER);
  await page.run('dev down');
  expect(await up.ended).toBe(0);
  page.assertAllRun();
});
