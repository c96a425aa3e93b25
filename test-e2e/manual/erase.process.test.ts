import { expect, test } from 'vitest';
import { PageRun } from './page-run.ts';

test('erase: the guide leaves only the tombstone, and deletes the old restore points', async () => {
  await using start = new PageRun('docs/guide/restore.md');
  await using page = new PageRun('docs/guide/erase.md', { folder: start.folder });
  const cluster = await start.start('dev up', { edit: (commands) => commands.replace('--port 21000', '--port 0') });
  const [, address] = await cluster.says(/grpc (\S+)/);
  await page.shell(`export MOLDAU_BOOTSTRAP_SERVER=${address}`);
  await page.shell('npx moldau topic create profiles -p 1 -c cleanup.policy=compact');
  await page.shell("echo 'the address' | npx moldau produce profiles -k user-7");
  const [old = 'no id'] = /^[\da-f]{12}/m.exec(await page.shell('npx moldau backup create')) ?? [];

  await page.run('--input jsonl');
  // An hour becomes a second, and half a day no time.
  await page.run('max.compaction.lag.ms', { edit: (commands) => commands.replace('3600000', '1000') });
  await page.retry('consume profiles');
  expect(await page.run('backup delete', { edit: (commands) => commands.replace('-12h', '-0s --yes') })).toContain(old);
  expect(await page.shell('npx moldau backup list')).not.toContain(old);
  page.assertAllRun();
});
