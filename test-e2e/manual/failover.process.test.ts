import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Running } from '../support/user-program.ts';
import { type Addresses, startOnFreePorts, useAddresses } from './page-clusters.ts';
import { PageRun } from './page-run.ts';

/** The target reports this difference only until its own backups have tiered the copy. */
const TIERING = [/^configs: orders: remote\.storage\.enable/];

interface Mirrored {
  readonly copier: Running;
  /** Opens another guide, for the same clusters and profiles. */
  open(guide: string): PageRun;
}

test('failover: the guide moves a running cluster, and a client with a standby follows', async () => {
  const { open } = await followMirrorGuide();
  const follow = open('follow-a-failover');
  follow.save('ts', 'standby', 'follow.ts');
  const program = await follow.start('node follow.ts', { lines: [/^\{"level"/] });

  const page = open('failover');
  await page.run('failover dr --yes', { lines: [/^warning: .*shipping/] });
  page.leaveOut('order-late', 'belongs to the forced failover');
  page.leaveOut('--force', 'the next test runs it');
  await page.run('order-4');
  page.assertAllRun();
  await program.says(/^now in the standby cluster$.*^order-4$/ms);
});

test('failover: the guides force a failover, and fail back with the record that it has lost', async () => {
  const { open, copier } = await followMirrorGuide();
  const page = open('failover');
  page.leaveOut('failover dr --yes', 'the test above runs it');
  await copier.stop();
  await page.run('order-late');
  await page.run('--force', { lines: [/^warning: (the copier has last reported|the source is not fenced yet)/] });
  await page.run('order-4');
  page.assertAllRun();

  const back = open('failback');
  // With an option for ports, the runner adds none, and the cluster keeps those of its first start.
  await (await back.start('dev up', { edit: (commands) => `${commands.trimEnd()} # --port` })).says(/ready in/);
  await back.run('east mirror failback');
  await back.start('mirror run');
  await back.run('consume __failback');
  await back.run('topic delete');
  await back.retry('mirror status');
  await back.run('mirror failover');
  await back.run('consume orders');
  expect(await back.run('west mirror failback')).not.toContain('saved');
  back.assertAllRun();
});

/** Follows docs/guide/mirror.md, which both guides begin with. */
async function followMirrorGuide(): Promise<Mirrored> {
  const closing = (page: PageRun): PageRun => {
    onTestFinished(() => page.close());
    return page;
  };
  const page = closing(new PageRun('docs/guide/mirror.md'));
  const env = { MOLDAU_CONFIG_DIR: path.join(page.folder, 'profiles') };
  await page.shell(`MOLDAU_CONFIG_DIR='${env.MOLDAU_CONFIG_DIR}'`);
  const clusters: Addresses[] = await Promise.all([startOnFreePorts(page, 21000), startOnFreePorts(page, 22000)]);
  await page.run('profile create');
  await page.run('topic create');
  await page.run('mirror create', { lines: TIERING });
  const copier = await page.start('mirror run');
  await page.retry('mirror status', { columns: ['SECONDS'] });
  await page.retry('group describe');
  await page.retry('mirror check');
  page.assertAllRun();
  const open = (guide: string): PageRun => {
    const other = closing(new PageRun(`docs/guide/${guide}.md`, { folder: page.folder, env }));
    for (const addresses of clusters) useAddresses(other, addresses);
    return other;
  };
  return { copier, open };
}
