import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { findLimits, PAGE, productLimits, renderPage } from '../limits-page.ts';

const limits = productLimits();

test('internal limits: the page is current; `npm run program -- scripts/limits-page.ts` writes it', () => {
  expect(readFileSync(PAGE, 'utf8')).toBe(renderPage(limits));
});

test('internal limits: constants and fields of constant objects count, if their values are plain numbers', () => {
  const source = [
    'export const BODY_BYTES_MAX: number = 8 * MIB;',
    'const ID_MAX = 2 ** 31 - 1;',
    'const DERIVED_MAX = 2 * ID_MAX;',
    'const PAUSE_MS = 500;',
    'const DEFAULTS: Settings = {',
    '  groupsMax: 20_000,',
    '};',
    'call({',
    '  triesMax: 3,',
    '});',
  ].join('\n');
  expect(findLimits('a.ts', source).map(({ name, value }) => `${name} ${value}`)).toEqual([
    'BODY_BYTES_MAX 8388608',
    'ID_MAX 2147483647',
    'groupsMax 20000',
  ]);
});

test.each([
  ['brokers', 'controller', 'brokers.ts', 'BROKERS_MAX'],
  ['partitions of a cluster', 'controller', 'topics.ts', 'PARTITIONS_MAX'],
  ['partitions that one request creates', 'controller', 'topics.ts', 'PARTITIONS_PER_REQUEST_MAX'],
  ['replicas of a partition', 'controller', 'topics.ts', 'REPLICATION_FACTOR_MAX'],
  ['idempotent producers of a partition', 'log', 'producer-state.ts', 'PRODUCERS_MAX'],
  ['ACLs', 'controller', 'acls.ts', 'ACLS_MAX'],
  ['SCRAM credentials', 'controller', 'scram-credentials.ts', 'CREDENTIALS_MAX'],
  ['partitions of a mirror', 'mirror', 'topic-plan.ts', 'PARTITIONS_MAX'],
  ['tasks of a connector', 'connect', 'connector-settings.ts', 'TASKS_MAX'],
  ['brokers of a local cluster', 'local-cluster', 'cluster-plan.ts', 'BROKERS_MAX'],
])('limits page: the row "%s" has the value of its constant', (row, owner, file, name) => {
  const page = readFileSync(path.join(PAGE, '../limits.md'), 'utf8');
  const [, stated = ''] = new RegExp(`^\\| ${row} \\| ([\\d,]+) `, 'm').exec(page) ?? [];
  const limit = limits.get(owner)?.find((one) => path.basename(one.file) === file && one.name === name);
  expect(Number(stated.replaceAll(',', ''))).toBe(limit?.value);
});
