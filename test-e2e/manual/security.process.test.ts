import { globSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { freePort } from '@moldau/harness';
import { expect, test } from 'vitest';
import { PageRun } from './page-run.ts';

const PORTS = ['9092', '19090', '19100', '19644'];

test('security.md: three locked nodes run from moved folders, and a first user writes', {
  timeout: 300_000,
}, async () => {
  await using page = new PageRun('docs/guide/security.md');
  page.replace('/home/you/shop', page.folder);
  await page.run('cluster init');

  await page.shell('mv moldau-security/nodes machines && rm moldau-security/authority.pem');
  page.replace('moldau-security/nodes', 'machines');
  const firstPort = await freePort(PORTS.length);
  const free = (port: string): string => String(firstPort + PORTS.indexOf(port));
  page.replace('19100', free('19100'));
  for (const file of globSync(path.join(page.folder, 'machines/*/node.properties')))
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/(?<=:)\d+/g, free));
  const nodes = await page.start('moldau server', { edit: (commands) => `${commands}wait` });

  await page.run('profile create admin');
  await page.retry('cluster health');
  for (const block of ['topic create', 'user create', 'acl create', 'produce orders']) await page.run(block);
  await page.run('produce payroll', { code: 1 });
  await page.run('topic list', { code: 1 });
  const overKafka = `-b kafka://127.0.0.3:${free('9092')} --ca moldau-security/ca.pem --user ann --password-env ANN_PASSWORD`;
  expect(await page.shell(`moldau profile create kafka ${overKafka} && moldau topic list --profile kafka`)).toContain(
    'orders',
  );
  await page.run('kill');
  await nodes.ended;
  page.assertAllRun();
});
