import { test } from 'vitest';
import { PageRun } from './page-run.ts';

const COORDINATOR = /coordinator \d+/;

test('stuck consumer: the guide finds the record and moves the group past it', async () => {
  await using page = new PageRun('docs/guide/stuck-consumer.md');
  const cluster = await page.start('dev up');
  const [, address = ''] = await cluster.says(/grpc ([\d.:]+)/);
  page.replace('127.0.0.1:19100', address);
  // The test stops a program with SIGTERM, where the reader presses Ctrl-C.
  page.replace('SIGINT', 'SIGTERM');
  page.save('ts', 'createClient', 'billing.ts');
  await page.run('topic create');
  const stuck = await page.start('node billing.ts');

  await page.retry('group describe', { parts: [COORDINATOR] });
  await page.retry('why group', { parts: [/since( at least)?/] });
  await page.run('consume payments');
  await stuck.stop();
  await page.run('group seek', { edit: (commands) => `${commands.trimEnd()} --yes` });
  await page.start('node billing.ts');
  await page.retry('group describe', { parts: [COORDINATOR] });
  page.assertAllRun();
});
