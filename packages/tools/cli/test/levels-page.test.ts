import { readFileSync } from 'node:fs';
import { RAISE_LEVEL_COMMAND } from '@moldau/base';
import { METADATA_VERSION_DEFAULT, METADATA_VERSION_MIN } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { LEVELS } from '../src/commands/cluster/metadata-version.ts';
import { allCommands } from './all-commands.ts';

const pageOf = (name: string): string => readFileSync(new URL(`../../../../${name}`, import.meta.url), 'utf8');

test.each(['docs/guide/upgrade.md', 'CHANGELOG.md'])('levels: the steps in %s name the highest one', (name) => {
  // The changelog's sections on earlier versions name their own levels.
  const [page = ''] = pageOf(name).split(/(?<=\n## .*)\n## \d+\.\d+\.\d+\n/s);
  const named = [...page.matchAll(/(?:raise `metadata\.version` to |metadata\.version=)(\d+)/gi)];
  expect(new Set(named.map(([, level]) => Number(level)))).toEqual(new Set([METADATA_VERSION_DEFAULT]));
  expect(page).toContain(RAISE_LEVEL_COMMAND);
});

test('levels: the command and the reference describe each one that a cluster can be raised to', () => {
  const all = Array.from(
    { length: METADATA_VERSION_DEFAULT - METADATA_VERSION_MIN },
    (_, index) => METADATA_VERSION_MIN + 1 + index,
  );
  const [, section = ''] = pageOf('docs/reference/metadata-versions.md').split('\n## The levels\n');
  expect([...LEVELS.keys()]).toEqual(all);
  expect([...section.matchAll(/^\| (\d+) \|/gm)].map(([, level]) => Number(level))).toEqual(all);
});

test('levels: the command that messages name exists', () => {
  expect(allCommands().map((words) => `npx moldau ${words}`)).toContain(RAISE_LEVEL_COMMAND);
});
