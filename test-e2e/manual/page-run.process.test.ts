import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { PageRun } from './page-run.ts';

/** Returns a run of a page with these blocks, each given as its language, a line end and its code. */
function pageOf(...blocks: string[]): PageRun {
  const folder = mkdtempSync(path.join(tmpdir(), 'moldau-page-test-'));
  const file = path.join(folder, 'page.md');
  writeFileSync(file, blocks.map((block) => `\`\`\`${block}\n\`\`\`\n`).join('\n'));
  const page = new PageRun(file);
  onTestFinished(async () => {
    await page.close();
    rmSync(folder, { recursive: true });
  });
  return page;
}

test('page run: blocks share variables and the directory, and get the replacements', async () => {
  const page = pageOf('sh\nmkdir a; cd a; WHO=ann', 'sh\necho $WHO NAME; basename $PWD >&2', 'text\nann NAME\na');
  page.replace('NAME', 'bob');
  await page.run('mkdir');
  expect(await page.run('echo')).toBe('ann bob\na\n');
  page.assertAllRun();
});

test('page run: other output, a failed command and a block that was not run are errors', async () => {
  const page = pageOf('sh\necho 1', 'text\n2', 'sh\nfalse\ntrue', 'sh\necho 3', 'text\n4', 'sh\necho forgotten');
  await expect(page.run('echo 1')).rejects.toThrow('page.md:1: the page shows "2"');
  await expect(page.run('false')).rejects.toThrow('the exit code is 1, not 0');
  await expect(page.start('echo 3')).rejects.toThrow('the page shows "4"');
  expect(() => page.assertAllRun()).toThrow('echo forgotten');
});

test('page run: a block is retried until it matches, and a started one is stopped at the end', async () => {
  const page = pageOf('sh\necho x >> tries; wc -l < tries', 'text\n3', 'sh\necho ready; sleep 600', 'text\nready');
  expect(await page.retry('tries')).toBe('3\n');
  const running = await page.start('sleep');
  await page.close();
  expect(await running.ended).toBeNull();
});

test('page run: npx moldau is the command of this checkout', async () => {
  await pageOf('sh\nnpx moldau help', 'text\nUsage: moldau [options] [command]\n...').run('help');
});
