import { expect, test } from 'vitest';
import { until } from '../support/until.ts';
import { PageRun } from './page-run.ts';

const confirmed = (commands: string): string => `${commands.trimEnd()} --yes`;
const LEADER = /leader \d+/;

test('lost disk: the guide brings back a broker and a controller', async () => {
  await using page = new PageRun('docs/guide/lost-disk.md');
  const cluster = await page.start('dev up');
  await cluster.says(/ready in/);
  // The page shows __tier_state, which the cluster creates in the background once it has a topic.
  const wait = 'until moldau topic list | grep -c __tier_state; do :; done';
  await page.run('topic create', { edit: (commands) => commands.replace('npx moldau dev kill', `${wait}\n$&`) });

  await page.retry('cluster health', { code: 3, parts: [LEADER, /(?<=4 of 4: )\S+/] });
  await page.run('replace-directory', { edit: confirmed, isAnyOrder: true });
  await page.run('dev start broker-2');

  const votingDirectory = async () =>
    /^12 +(?:voter|leader) .* (\S+)$/m.exec(await page.shell('npx moldau cluster quorum'))?.[1];
  const lost = await votingDirectory();
  expect(lost).toBeDefined();
  await page.run('dev kill controller-12');
  await page.run('dev start controller-12');
  // Until the new directory has been heard, the list looks as it does at the end.
  await until('the new directory votes', async () => ![undefined, lost].includes(await votingDirectory()));
  await page.retry('cluster quorum', {
    columns: ['LOG-END', 'CONTACT-MS'],
    isAnyOrder: true,
    parts: [/term \d+, committed to \d+/, /leader|voter/],
  });
  await page.run('quorum replace', { edit: confirmed });

  await page.retry('cluster health', { parts: [LEADER] });
  expect(await page.shell('npx moldau consume orders --until-end --quiet | wc -l')).toMatch(/^\s*1000$/m);
  page.assertAllRun();
});
