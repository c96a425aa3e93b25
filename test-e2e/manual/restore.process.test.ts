import { expect, test } from 'vitest';
import { startOnFreePorts } from './page-clusters.ts';
import { PageRun } from './page-run.ts';

/** The cluster also makes restore points by itself. */
const POINT_COUNT = /\d+ restore points?/;
const TIME_ZONE = /\S+ on this machine/;

test('restore: the guide brings back records and the offsets of a group', async () => {
  await using page = new PageRun('docs/guide/restore.md');
  await startOnFreePorts(page, 21000);
  await page.run('backup create');
  await startOnFreePorts(page, 22000);
  await page.retry('backup list --all', { parts: [POINT_COUNT], isAnyOrder: true });
  expect(await page.run('backup restore', { parts: [TIME_ZONE] })).not.toContain('warning');
  await page.retry('group describe billing');
  await page.run('dev down --data new');
  page.assertAllRun();
});
