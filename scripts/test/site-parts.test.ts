import { expect, test } from 'vitest';
import { findDeadLinks } from '../../site/dead-links.ts';
import { collectPages } from '../../site/pages.ts';
import { searchedPart, searchTerms } from '../../site/search.ts';
import { sidebarOf } from '../../site/sidebar.ts';
import { anchorOf } from '../check/pages.ts';
import { MadeUpTree } from './made-up-tree.ts';

test('site: the sidebar has the sections, groups and lists of the index', () => {
  const index = [
    '# Manual\n- [Above all sections](x.md)',
    '## Tutorial\nSee [this](y.md).\n- [`moldau` first](tutorial/a.md): what for, with [a link](z.md)',
    '## Only words',
    '## Guides\n### Jobs\n- [Queue](guide/jobs.md): what for',
  ].join('\n');
  expect(sidebarOf(index)).toMatchObject([
    { text: 'Tutorial', items: [{ text: 'moldau first', link: '/tutorial/a.md' }] },
    { text: 'Guides', items: [{ text: 'Jobs', items: [{ text: 'Queue', link: '/guide/jobs.md' }] }] },
  ]);
});

test.each([
  ['[x](../README.md#a)', '[x](./../index.md#a)', []],
  ['[x](../../CHANGELOG.md)', '[x](./../CHANGELOG.md)', ['CHANGELOG.md']],
  ['[`x`](../../p/x.ts#L3)', '[`x`](./../source/p/x.ts.md)', ['source/p/x.ts.md']],
  ['[x](../../.ci/run)', '[x](./../source/dot-ci/run.md)', ['source/dot-ci/run.md']],
  ['[x](../../p/)', '[x](./../source/p/index.md)', ['source/p/index.md', 'source/p/README.md', 'source/p/x.ts.md']],
  ['![x](../x.png)', '![x](./../x.png)', ['x.png']],
  ['[`Admin`](../../p/x.ts)', '[`Admin`](./../Admin.md)', []],
  ['[x](gone.md) [x](https://example.org/x.md)', undefined, []],
  ['`[x](../x.png)`\n```\n[x](../x.png)\n```', undefined, []],
])('site: the link in %j leads to a page of the site', (link, expected, added) => {
  using tree = new MadeUpTree({
    'docs/README.md': '# Home',
    'docs/guide/a.md': link,
    'docs/x.png': '',
    ...(link.includes('CHANGELOG') && { 'CHANGELOG.md': '# Changes' }),
    '.ci/run': '',
    'p/README.md': '# P\n[x](x.ts)',
    'p/x.ts': '',
  });
  const pages = collectPages(tree.root, new Map([['p/x.ts#Admin', 'Admin.md']]), new Map());
  expect(pages.get('guide/a.md')).toBe(expected ?? link);
  expect([...pages.keys()].sort()).toEqual(['index.md', 'guide/a.md', ...added].sort());
});

test('site: a generated list continues its page, and its links lead to the site too', () => {
  using tree = new MadeUpTree({ 'docs/README.md': '# Home\n', 'docs/a.md': '# A\n' });
  const pages = collectPages(tree.root, new Map(), new Map([['docs/a.md', '[x](README.md)']]));
  expect(Object.fromEntries(pages)).toEqual({ 'index.md': '# Home\n', 'a.md': '# A\n\n[x](./index.md)\n' });
});

test('site: a missing page, a missing anchor and a file from another host are found', () => {
  const links = ['../#top', '#own', 'https://example.org/', 'gone.html', '/index.html#gone'];
  using tree = new MadeUpTree({
    'index.html': '<h1 id="top"><img src="https://example.org/x.png">',
    'guide/a.html': `<h2 id="own">${links.map((link) => `<a class="x" href="${link}">`).join('')}`,
  });
  expect(findDeadLinks(tree.root)).toEqual([
    '/guide/a.html links to /guide/gone.html, which does not exist',
    '/guide/a.html links to /index.html#gone, but that page has no such heading',
    '/index.html loads https://example.org/x.png from another host',
  ]);
});

test('site: anchors are those of GitHub', () => {
  expect(anchorOf('1. Set retention.ms, --dry-run & NOT_LEADER (größer)')).toBe(
    '1-set-retentionms---dry-run--not_leader-größer',
  );
});

test('site: the search knows a name as a whole and by its parts', () => {
  expect(searchTerms('Use --dry-run, a.b or A_B.').join(' ')).toBe('Use dry-run dry run a.b a b or A_B A B');
});

test('site: the search has the members of an export with their comments, without their parameters', () => {
  const page = '# Admin\n\nIt.\n\n## Methods\n\n### close()\n\n> **close**()\n\nEnds.\n\n#### Returns\n\nvoid\n';
  expect(searchedPart('reference/libraries/client/Admin.md', page)).toBe(
    '# Admin\n\nIt.\n\n### close()\n\n\nEnds.\n\n',
  );
  expect(searchedPart('reference/libraries.md', page)).toBe(page);
  expect(searchedPart('source/x.ts.md', page)).toBe('');
});
