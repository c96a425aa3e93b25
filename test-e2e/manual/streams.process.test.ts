import { test } from 'vitest';
import { PageRun } from './page-run.ts';

/** The programs of streams.md that need no cluster. */
const DRIVER_PROGRAMS = ['join.ts', 'clicks.test.ts'];

/** Starts the cluster that the page takes for granted, and points the page's programs at it. */
async function startCluster(page: PageRun): Promise<void> {
  const cluster = page.background('moldau dev up --no-example --no-console --brokers 1 --controllers 1');
  const [, address = ''] = await cluster.says(/ready in .* grpc (\S+) /);
  page.replace('127.0.0.1:19100', address);
}

test('streams: the first application adds up the purchases', async () => {
  await using page = new PageRun('docs/guide/streams.md');
  await startCluster(page);
  page.save('ts', 'spending.ts', 'spending.ts');
  await page.start('node spending.ts');
  await page.run('produce purchases');
  await page.run('consume spending', { isAnyOrder: true });
  for (const file of DRIVER_PROGRAMS) page.leaveOut(`node ${file}`, 'it has a test of its own');
  page.assertAllRun();
});

test('streams: the windows close, and the late sale is kept, as the guide says', async () => {
  await using page = new PageRun('docs/guide/streams-windows.md');
  await startCluster(page);
  page.save('ts', 'totals.ts', 'totals.ts');
  await page.start('node totals.ts');
  await page.run('produce sales');
  await page.run('sales-per-minute -n 2', { isAnyOrder: true });
  await page.run('"cents":20,');
  await page.run('sales-per-minute -n 3', { isAnyOrder: true });
  await page.run('"cents":999');
  await page.retry('dead-letter list', { columns: ['TIME'] });
  page.assertAllRun();
});

test.for(DRIVER_PROGRAMS)('streams: the program %s prints what the guide shows', async (file) => {
  await using page = new PageRun('docs/guide/streams.md');
  page.save('ts', file, file);
  await page.run(`node ${file}`);
});
