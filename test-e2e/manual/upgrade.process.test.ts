import process from 'node:process';
import { freePort } from '@moldau/harness';
import { expect, test } from 'vitest';
import { commandIn, installOld, LEVEL_18_COMMIT } from '../support/old-version.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';
import { PageRun } from './page-run.ts';

/** The pages use each of these ports and the next two. */
const FIRST_PORTS = [19_090, 19_100, 9092, 19_644, 19_653];
const LEADER = /leader \d+/;
const DONE = 'the block is done';

/** Starts a block that leaves nodes in the background. Its shell stays, so that the page can stop them. */
async function startNodes(page: PageRun, text: string, command = 'npx moldau server'): Promise<void> {
  const edit = (commands: string): string =>
    `trap wait TERM\n${commands.replace('npx moldau server', command)}echo ${DONE}\nwait`;
  await (await page.start(text, { edit })).says(new RegExp(DONE));
}

test('upgrade: the guides start a cluster of the last version, upgrade it and stop it', {
  timeout: 3 * START_TIMEOUT_MS,
}, async (context) => {
  const old = await installOld(LEVEL_18_COMMIT);
  if (old.missing !== undefined) return context.skip(`commit ${LEVEL_18_COMMIT} cannot be installed: ${old.missing}`);
  await using operate = new PageRun('docs/guide/operate.md');
  await using upgrade = new PageRun('docs/guide/upgrade.md', { folder: operate.folder });
  const ports = FIRST_PORTS.flatMap((port) => [port, port + 1, port + 2]);
  const first = await freePort(ports.length);
  for (const page of [operate, upgrade])
    for (const [index, port] of ports.entries()) page.replace(new RegExp(`\\b${port}\\b`, 'g'), String(first + index));

  await operate.run('mkdir cluster');
  await startNodes(operate, 'moldau server', `'${process.execPath}' '${commandIn(old.folder)}' server`);
  // Six nodes that load their sources at once can need longer than a block may be retried.
  const hasStarted = async (): Promise<boolean> => {
    const logs = await operate.shell('cat cluster/*.log');
    if (logs.includes('moldau server:')) throw new Error(`a node has refused to start:\n${logs}`);
    return logs.includes('"event":"registered"');
  };
  await until('a broker has registered', hasStarted, { deadlineMs: START_TIMEOUT_MS });
  await operate.retry('cluster health', { parts: [LEADER] });
  await operate.shell('moldau topic create orders -p 3; seq 100 | moldau produce orders');

  await upgrade.run('CLUSTER=');
  upgrade.leaveOut('npm install', 'this checkout is the new version');
  await upgrade.run('moldau version', { columns: ['NODE', 'COMMIT'] });
  await upgrade.retry('cluster health', { parts: [LEADER] });
  await upgrade.run('may-stop 11', { lines: [/^waiting for up to/] });
  await upgrade.run('controller-11/node.json');
  await startNodes(upgrade, 'controller-11.properties');
  await startNodes(upgrade, 'for node in');
  await upgrade.retry('cluster metadata-version');
  await upgrade.run('metadata-version raise', { edit: (commands) => `${commands.trimEnd()} --yes` });
  await upgrade.retry('cluster health', { parts: [LEADER] });
  expect(await upgrade.shell('moldau consume orders --until-end --quiet | wc -l')).toMatch(/^\s*100$/m);

  await operate.run('kill');
  operate.assertAllRun();
  upgrade.assertAllRun();
});
