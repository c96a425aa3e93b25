import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EXIT } from '../src/cli-error.ts';

test('errors page: it lists the exit codes of the command line', () => {
  const page = readFileSync(new URL('../../../../docs/reference/errors.md', import.meta.url), 'utf8');
  const [, section = ''] = /^## Exit codes of `moldau`\n(.*?)^## /ms.exec(page) ?? [];
  const codes = [...section.matchAll(/^\| (\d+) \|/gm)].map(([, code]) => Number(code));
  expect(codes).toEqual(Object.values(EXIT));
});
