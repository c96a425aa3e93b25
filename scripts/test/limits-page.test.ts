import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../check/check.ts';

const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');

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
  const [, stated = ''] = new RegExp(`^\\| ${row} \\| ([\\d,]+) `, 'm').exec(read('docs/reference/limits.md')) ?? [];
  const sources = globSync(`packages/*/${owner}/src/**/${file}`, { cwd: root }).map(read).join('\n');
  const [, value] = new RegExp(`const ${name} = ([\\d_]+);`).exec(sources) ?? [];
  expect(stated.replaceAll(',', '')).toBe(value?.replaceAll('_', ''));
});
