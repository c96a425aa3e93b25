/** Builds the site with its real tools, which the first test installs. That takes minutes, so it runs at night. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { expect, test } from 'vitest';
import { root } from '../check/check.ts';
import { MadeUpTree } from './made-up-tree.ts';

const BUILD_MS_MAX = 900_000;
const LONG = { timeout: BUILD_MS_MAX };

function runNode(...args: string[]): { status: number | null; output: string } {
  // Under Vitest's value, Vue would build for development.
  const { NODE_ENV: _, ...env } = process.env;
  const run = spawnSync(process.execPath, args, { cwd: root, env, encoding: 'utf8', timeout: BUILD_MS_MAX });
  return { status: run.status, output: run.stdout + run.stderr };
}

const docs = (...args: string[]) => runNode('scripts/bootstrap.mjs', 'docs', ...args);
const built = (checkout: string, page: string): string => readFileSync(path.join(checkout, 'dist/site', page), 'utf8');

test('site: dead links and dead anchors fail the build, and the anchors of GitHub do not', LONG, () => {
  using tree = new MadeUpTree({
    'docs/README.md': '# Home\n\n## Guides\n\n- [A](guide/a.md): a guide\n',
    'docs/guide/a.md': [
      '# A',
      '## 1. Set `retention.ms` - twice',
      '[good](#1-set-retentionms---twice) [source](../../x.yaml) [page](gone.md) [heading](../README.md#gone)',
      '`{{ a.b }}` {{ c.d }} <name> {id}',
    ].join('\n\n'),
    'x.yaml': 'replicas: {{ three }}\n',
  });
  const { status, output } = docs('--no-libraries', '--pages', tree.root);
  expect(output.match(/^\/.+ links to .+$/gm), output).toEqual([
    '/guide/a.html links to /guide/gone.html, which does not exist',
    '/guide/a.html links to /index.html#gone, but that page has no such heading',
  ]);
  expect(status).toBe(1);
  expect(built(tree.root, 'guide/a.html')).toContain('<code>{{ a.b }}</code> {{ c.d }} &lt;name&gt; {id}');
  expect(built(tree.root, 'source/x.yaml.html')).toContain('three');
});

test('site: the code that uses the tools has no errors of types', LONG, () => {
  expect(runNode('node_modules/typescript/bin/tsc', '-p', 'site')).toEqual({ status: 0, output: '' });
});

test('site: the manual builds, with a page for each export and with the generated lists', LONG, () => {
  expect(docs()).toEqual({ status: 0, output: expect.stringContaining('The site is in ') });
  expect(built(root, 'reference/libraries.html')).toContain('href="./libraries/client/classes/Admin.html"');
  expect(built(root, 'reference/libraries/client/classes/Admin.html')).toContain('id="createtopics"');
  expect(built(root, 'reference/libraries/connectors/index.html')).toContain('postgresCdcSource');
  expect(built(root, 'reference/commands.html')).toContain('id="moldau-topic-create"');
  expect(built(root, 'reference/monitoring.html')).toContain('moldau_queue_waiting_jobs');
});
