import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { pageWith } from './results-page.ts';

const page = readFileSync(new URL('../../docs/reference/tested-clients.md', import.meta.url), 'utf8');

test('page of tested clients: it has no text but the generated one', () => {
  expect(pageWith(page, {})).toBe(page);
});

test('page of tested clients: a new table replaces its own, and leaves the other', () => {
  const before = pageWith('', { Features: '| old |', Logins: '| other |' });
  expect(pageWith(before, { Features: '| new |' })).toBe(before.replace('| old |', '| new |'));
});
