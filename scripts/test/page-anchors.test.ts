import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { declaredLists } from '../../site/lists/lists.ts';
import { anchorOf } from '../check/pages.ts';

const ROOT = path.join(import.meta.dirname, '../..');
const lists = await declaredLists();

/** Returns a page with the list that the site appends to it, and without blocks of code. */
function readProse(page: string): string {
  const list = lists.get(page.replaceAll(path.sep, '/')) ?? '';
  return (readFileSync(path.join(ROOT, page), 'utf8') + list).replaceAll(/^```[\s\S]*?^```/gm, '');
}

/** Returns the anchors that GitHub gives the headings of a page. */
function anchorsOf(page: string): string[] {
  return [...readProse(page).matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) => anchorOf(heading));
}

test('pages: each link to a section names a heading that exists', () => {
  const pages = globSync(['*.md', 'docs/**/*.md', 'packages/*/*/README.md'], { cwd: ROOT });
  const links = pages.flatMap((page) =>
    [...readProse(page).matchAll(/\]\(([^)#:]+\.md)?#([^)]+)\)/g)].map(([, file, anchor = '']) => ({
      page,
      target: file === undefined ? page : path.join(page, '..', file),
      anchor,
    })),
  );
  expect(links.length).toBeGreaterThan(100);
  expect(links.filter(({ target, anchor }) => !anchorsOf(target).includes(anchor))).toEqual([]);
});
