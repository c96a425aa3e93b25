import path from 'node:path';
import { expect, test } from 'vitest';
import { EXPORTS } from '../check/layers.ts';
import { tidy } from '../check/tidy.ts';
import { MadeUpTree } from './made-up-tree.ts';

interface Manifest {
  exports?: object;
  dependencies?: object;
  devDependencies?: object;
}

const manifest = (changes: Manifest = {}): string =>
  JSON.stringify({ exports: { '.': './src/index.ts' }, dependencies: {}, ...changes });
const references = (...paths: string[]): string =>
  JSON.stringify({ references: paths.map((reference) => ({ path: reference })) });
const tsconfig = (platform: 'browser' | 'node', ...paths: string[]): string =>
  JSON.stringify({
    extends: `../../../tsconfig.${platform}.json`,
    compilerOptions: { rootDir: 'src', outDir: 'dist', tsBuildInfoFile: 'dist/.tsbuildinfo' },
    include: ['src'],
    ...JSON.parse(references(...paths)),
  });

const architecture = (...rows: string[]): string =>
  ['# Architecture', '', '| group | package | job |', '|---|---|---|', ...rows].join('\n');

/** A tree without findings: base, and raft, which imports it. */
const TIDY: Readonly<Record<string, string>> = {
  'README.md': '# Title\n\n```sh\n# no title\n```\n',
  'docs/decisions/libraries.md': '# Libraries\n\n| `vitest`, `lodash` | tests | speed | `fast-check` |\n',
  'tsconfig.json': references('packages/foundation/base', 'packages/cluster/raft', './tsconfig.tests.json'),
  'packages/foundation/base/package.json': manifest(),
  'packages/foundation/base/tsconfig.json': tsconfig('node'),
  'packages/foundation/base/src/index.ts': 'export {};\n',
  'packages/cluster/raft/package.json': manifest({ dependencies: { '@moldau/base': 'workspace:*' } }),
  'packages/cluster/raft/tsconfig.json': tsconfig('node', '../../foundation/base'),
  'packages/cluster/raft/README.md': '# Raft\n',
  'packages/cluster/raft/src/index.ts': "export { x } from './x.ts';\n",
  'packages/cluster/raft/src/x.ts': "import { y } from '@moldau/base';\nexport const x: number = y;\n",
};

/** Returns the files of further packages. Each is given as `GROUP/NAME`, with those that it imports. */
function packages(imports: Readonly<Record<string, readonly string[]>>): Record<string, string> {
  const folders = ['foundation/base', 'cluster/raft', ...Object.keys(imports)].map((place) => `packages/${place}`);
  const files: Record<string, string> = { 'tsconfig.json': references(...folders, './tsconfig.tests.json') };
  for (const [place, others] of Object.entries(imports)) {
    const name = path.posix.basename(place);
    const dependencies = others.map((other) => [`@moldau/${path.posix.basename(other)}`, 'workspace:*']);
    files[`packages/${place}/package.json`] = manifest({
      exports: EXPORTS[name] ?? { '.': './src/index.ts' },
      dependencies: Object.fromEntries(dependencies),
    });
    files[`packages/${place}/tsconfig.json`] = tsconfig(
      'node',
      ...others.map((other) => path.posix.relative(place, other)),
    );
  }
  return files;
}

function findings(changes: Readonly<Record<string, string>>): string[] {
  using tree = new MadeUpTree({ ...TIDY, ...changes });
  return tidy(tree.root).map(({ file, message }) => `${file}: ${message}`);
}

test('tidy: a correct tree has no findings', () => {
  expect(findings({})).toEqual([]);
});

const UNTIDY: readonly [string, Readonly<Record<string, string>>, RegExp][] = [
  ['a loose script', { 'scripts/x.sh': '', 'scripts/moldau.mjs': '', 'scripts/.DS_Store': '' }, /x\.sh: a loose file/],
  ['a loose end-to-end test', { 'test-e2e/x.test.ts': '', 'test-e2e/a/y.test.ts': '' }, /x\.test\.ts: a loose file/],
  ['a subject without a row', { 'test-e2e/README.md': '# A\n', 'test-e2e/a/x.ts': '' }, /does not list a\//],
  ['a row without a subject', { 'scripts/README.md': '# A\n| `a/` | x |\n' }, /lists a\/, which does not exist/],
  [
    'a package that imports one that its layer does not allow',
    packages({ 'cluster/log': ['cluster/raft'] }),
    /log may not import @moldau\/raft/,
  ],
  [
    'a package that imports one of a later group',
    packages({ 'foundation/log': ['tools/records'], 'tools/records': [] }),
    /foundation\/log imports records of the later group tools/,
  ],
  [
    'an exception from the order of the groups for an import that is gone',
    packages({ 'tools/cli': [] }),
    /cli no longer needs its exception for chaos/,
  ],
  [
    'an exception from the order of the groups for a package that has moved',
    packages({ 'tools/cli': ['tools/chaos'], 'tools/chaos': [] }),
    /cli no longer needs its exception for chaos/,
  ],
  ['a package in an unknown group', packages({ 'attic/log': [] }), /attic is not a group/],
  [
    'a package that one list of biome.json does not exempt',
    {
      ...packages({ 'foundation/s3': [], 'services/http': [] }),
      'biome.json': JSON.stringify({ plugins: [{ includes: ['packages/**', '!packages/foundation/s3/**'] }] }),
    },
    /biome\.json: .*missing \[packages\/services\/http\]/,
  ],
  [
    'an npm package that is not allowed',
    { 'packages/foundation/base/package.json': manifest({ dependencies: { lodash: 'catalog:' } }) },
    /base may not import lodash/,
  ],
  [
    'a test that imports a package that is not allowed',
    { 'packages/foundation/base/package.json': manifest({ devDependencies: { '@moldau/server': 'workspace:*' } }) },
    /base may not import in its tests @moldau\/server/,
  ],
  [
    'a source that imports a package for tests',
    {
      'packages/foundation/base/package.json': manifest({ devDependencies: { '@moldau/sim-host': 'workspace:*' } }),
      'packages/foundation/base/src/index.ts': "export { x } from '@moldau/sim-host/suites';\n",
    },
    /index\.ts: imports @moldau\/sim-host, which is not among/,
  ],
  [
    'a package without a layer',
    {
      'packages/tools/attic/package.json': manifest(),
      'packages/tools/attic/tsconfig.json': tsconfig('node'),
      'tsconfig.json': references(
        'packages/foundation/base',
        'packages/cluster/raft',
        'packages/tools/attic',
        './tsconfig.tests.json',
      ),
    },
    /has no layer/,
  ],
  [
    'folders that import each other in a circle',
    {
      'packages/cluster/raft/README.md': '# Raft\n\n- `a/`, `b/`, `c/`\n',
      'packages/cluster/raft/src/a/x.ts': "import '../b/x.ts';\n",
      'packages/cluster/raft/src/b/x.ts': "import type { X } from '../c/deep/x.ts';\n",
      'packages/cluster/raft/src/c/deep/x.ts': "import '../../a/y.ts';\n",
    },
    /in a circle: a -> b -> c -> a/,
  ],
  [
    'a missing project reference',
    { 'packages/cluster/raft/tsconfig.json': tsconfig('node') },
    /missing \[\.\.\/\.\.\/foundation\/base\]/,
  ],
  [
    'a needless project reference',
    { 'packages/foundation/base/tsconfig.json': tsconfig('node', '../../cluster/raft') },
    /too many \[\.\.\/\.\.\/cluster\/raft\]/,
  ],
  [
    'a package of Node with the types of a browser',
    { 'packages/cluster/raft/tsconfig.json': tsconfig('browser', '../../foundation/base') },
    /raft\/tsconfig\.json: .*tsconfig\.node\.json/,
  ],
  [
    'a package with compiler options of its own',
    {
      'packages/cluster/raft/tsconfig.json': tsconfig('node', '../../foundation/base').replace(
        '"rootDir"',
        '"types":["node"],"rootDir"',
      ),
    },
    /raft\/tsconfig\.json: without references it must be/,
  ],
  [
    'types imported by a comment',
    { 'packages/cluster/raft/src/x.ts': `/// <${'reference'} types="node" />\n` },
    /bypasses the types/,
  ],
  [
    'a declared global of the platform',
    { 'packages/cluster/raft/src/x.ts': `${'declare'} const Buffer: object;\n` },
    /use a port/,
  ],
  [
    'a package that the root does not build',
    { 'tsconfig.json': references('packages/foundation/base', './tsconfig.tests.json') },
    /missing \[packages\/cluster\/raft\]/,
  ],
  [
    'a second entry point',
    { 'packages/foundation/base/package.json': manifest({ exports: { '.': './src/index.ts', './x': './src/x.ts' } }) },
    /exports must be/,
  ],
  [
    'a version outside the catalog',
    {
      'packages/cluster/raft/package.json': manifest({
        dependencies: { '@moldau/base': 'workspace:*' },
        devDependencies: { vitest: '^5' },
      }),
    },
    /vitest: versions belong in/,
  ],
  [
    'a package without a README',
    { 'packages/foundation/base/src/y.ts': 'export {};\n' },
    /packages\/foundation\/base: has no README/,
  ],
  [
    'a README that leaves out a folder',
    { 'packages/cluster/raft/src/roles/x.ts': '', 'packages/cluster/raft/README.md': '# Raft\n\nSee `src/roles/`.\n' },
    /raft\/README\.md: does not list src\/roles\//,
  ],
  [
    'a table with a folder that is gone',
    { 'packages/cluster/raft/README.md': '# Raft\n\n| folder | job |\n|---|---|\n| `roles/` | roles |\n' },
    /lists src\/roles\/, which does not exist/,
  ],
  [
    'a list with a source that is gone',
    { 'packages/cluster/raft/README.md': '# Raft\n\n- `x.ts`, `y.ts`: both\n' },
    /lists src\/y\.ts, which does not exist/,
  ],
  [
    'an architecture without a package',
    { 'docs/design/architecture.md': architecture('| **foundation** | `base` | x |') },
    /does not list packages\/cluster\/raft/,
  ],
  [
    'an architecture with a package that is gone',
    {
      'docs/design/architecture.md': architecture(
        '| **foundation** | `base` | x |',
        '| **cluster** | `raft`, `tier` | x |',
      ),
    },
    /lists packages\/cluster\/tier, which does not exist/,
  ],
  [
    'a deterministic package that biome.json exempts',
    { 'biome.json': JSON.stringify({ overrides: [{ includes: ['packages/**', '!packages/cluster/raft/**'] }] }) },
    /biome\.json: .*too many \[packages\/cluster\/raft\]/,
  ],
  ['a path that is too long for Windows', { [`${'x'.repeat(150)}.log`]: '' }, /154 characters/],
  ['a long package README', { 'packages/cluster/raft/README.md': `# Raft\n${'x\n'.repeat(40)}` }, /41 lines/],
  [
    'an import that leaves its package',
    { 'packages/cluster/raft/src/x.ts': "import '../../base/src/index.ts';\n" },
    /leaves the package/,
  ],
  [
    'shared code that imports an API folder',
    { 'packages/cluster/broker/src/requests/x.ts': "import '../kafka/y.ts';\n" },
    /requests\/ may not import kafka\//,
  ],
  [
    'a subfolder that imports its neighbour against the rules',
    { 'packages/cluster/broker/src/access/audit/x.ts': "import '../quotas/y.ts';\n" },
    /access\/audit\/ may not import access\/quotas\//,
  ],
  [
    'a core of the client that imports its admin',
    { 'packages/libraries/client/src/core/producer/x.ts': "import type { Y } from '../../admin/y.ts';\n" },
    /core\/producer\/ may not import admin\//,
  ],
  [
    'an admin of the client that imports its jobs',
    { 'packages/libraries/client/src/admin/x.ts': "import type { Y } from '../jobs/queue/y.ts';\n" },
    /admin\/ may not import jobs\/queue\//,
  ],
  [
    'a layer that imports a file directly in src/',
    { 'packages/libraries/client/src/jobs/queue/x.ts': "import type { Y } from '../../client.ts';\n" },
    /jobs\/queue\/ may not import \.\//,
  ],
  [
    'a folder of the third level that imports its parent',
    { 'packages/libraries/client/src/core/consumer/fetch/x.ts': "import type { Y } from '../y.ts';\n" },
    /core\/consumer\/fetch\/ may not import core\/consumer\//,
  ],
  [
    'a folder whose name only begins like an allowed one',
    { 'packages/libraries/client/src/admin/x.ts': "import type { Y } from '../core-more/y.ts';\n" },
    /admin\/ may not import core-more\//,
  ],
  [
    'listed subfolders that import each other in a circle',
    {
      ...packages({ 'libraries/client': [] }),
      'packages/libraries/client/README.md': '# Client\n\n- `admin/`\n',
      'packages/libraries/client/src/admin/x.ts': "import './setup/x.ts';\n",
      'packages/libraries/client/src/admin/setup/x.ts': "import '../x.ts';\n",
    },
    /in a circle: .*admin -> admin\/setup/,
  ],
  [
    'a package from npm that the table of libraries only rejects',
    {
      'packages/cluster/raft/package.json': manifest({
        dependencies: { '@moldau/base': 'workspace:*' },
        devDependencies: { 'fast-check': 'catalog:' },
      }),
    },
    /fast-check has no reason/,
  ],
  [
    'an exception from a strict rule',
    { 'packages/cluster/broker/src/x.ts': `// biome-${'ignore'} lint/style/noRestrictedImports: just this once\n` },
    /has no exceptions/,
  ],
  [
    'the inside of the client in streams',
    { 'packages/libraries/streams/src/x.ts': "import { partsOf } from '@moldau/client/parts';\n" },
    /use the public API of @moldau\/client/,
  ],
  ['two titles', { 'README.md': '# One\n\n# Two\n' }, /has 2 lines "# Title"/],
  ['no title', { 'README.md': 'text\n' }, /has 0 lines "# Title"/],
  ['a broken link', { 'README.md': '# Title\n\n[more](docs/more.md#x)\n' }, /links to docs\/more\.md/],
  ['a missing source', { 'README.md': '# Title\n\nSee `raft/src/y.ts`.\n' }, /names raft\/src\/y\.ts/],
  ['a missing folder', { 'packages/cluster/raft/README.md': '# Raft\n\n`src/roles/`\n' }, /names src\/roles\//],
  [
    'a README that names a source of another package',
    {
      'packages/cluster/raft/README.md': '# Raft\n\n`src/z.ts`\n',
      'packages/foundation/base/README.md': '# Base\n',
      'packages/foundation/base/src/z.ts': '',
    },
    /names src\/z\.ts/,
  ],
  ['a title after the first line', { 'README.md': 'text\n\n# Title\n' }, /first line/],
  [
    'a test that asks for its tier',
    { 'packages/cluster/raft/test/x.test.ts': `env.TEST_${'TIER'};\n` },
    /nothing counts/,
  ],
  [
    'a property with its own seed',
    { 'packages/cluster/raft/test/x.test.ts': `fc.assert(p, { seed: ${7} });\n` },
    /another seed/,
  ],
  ['a leftover note', { 'packages/cluster/raft/src/x.ts': `// ${'TO'}DO later\n` }, /line 1: a leftover/],
  ['a suppressed compiler error', { 'packages/cluster/raft/src/x.ts': `// @ts-${'ignore'}\n` }, /fix the type/],
  [
    'an exception for a whole file',
    { 'packages/cluster/raft/src/x.ts': `// biome-${'ignore'}-all lint/style/noNonNullAssertion: all of it\n` },
    /the line that needs it/,
  ],
  [
    'a suppressed promise rule',
    { 'packages/cluster/raft/src/x.ts': `// oxlint-${'disable'}-next-line\n` },
    /await the promise/,
  ],
  [
    'a package registry',
    { 'README.md': `# Title\n\nhttps://registry.${'npmjs'}.org/\n` },
    /contains a package registry/,
  ],
  [
    'a tarball in the lockfile',
    { 'pnpm-lock.yaml': `    resolution: {integrity: x, ${'tarball'}: https://example.org/x.tgz}\n` },
    /tarball addresses/,
  ],
  [
    'a branch on the operating system',
    { 'packages/cluster/raft/src/x.ts': "const x = process.platform === 'linux';\n" },
    /asks for the operating system/,
  ],
  [
    'a comparison by locale',
    { 'packages/cluster/raft/src/x.ts': `'a'.${'localeCompare'}('b');\n` },
    /depends on the locale/,
  ],
  [
    'a number formatted by locale',
    { 'packages/cluster/raft/src/x.ts': `x?.${'toLocaleString'}();\n` },
    /depends on the locale/,
  ],
  [
    'a path that only some machines have',
    { 'packages/cluster/raft/src/x.ts': `const x = '/${'tmp'}/x';\n` },
    /a path that only some machines have/,
  ],
  ['a guide that is too long', { 'docs/guide/x.md': guideOf(1_201) }, /x\.md: has 1201 words, the limit is 1200/],
  ...[
    'It needs `metadata.version` 16.',
    'It needs a `metadata.version` of at\nleast 16.',
    '```sh\nkafka-features.sh upgrade --feature metadata.version=16\n```',
    'It needs level 16 of `metadata.version`.',
    'It needs [level 16](#levels) of `metadata.version`.',
    'If `metadata.version` of the old source is below 16, it fails.',
  ].map((text): (typeof UNTIDY)[number] => [
    `a level in a guide: ${JSON.stringify(text)}`,
    { 'docs/guide/x.md': `# X\n\n${text}\n` },
    /x\.md: names a level of metadata\.version/,
  ]),
  ...['tutorial', 'guide', 'reference', 'design'].map((folder): (typeof UNTIDY)[number] => [
    `a page of ${folder}/ that the index mentions, but does not list`,
    { 'docs/README.md': `# Manual\n\nSee [X](${folder}/x.md).\n`, [`docs/${folder}/x.md`]: '# X\n' },
    RegExp(`README\\.md: does not list docs/${folder}/x\\.md`),
  ]),
];

function guideOf(words: number): string {
  return `# Title\n\n${'word\n'.repeat(words - 2)}`;
}

test('tidy: a guide may have 1,200 words and name metadata.version, and other pages may have more and name a level', () => {
  const pages = {
    'docs/guide/full.md': guideOf(1_200),
    'docs/guide/raise.md': '# Raise\n\nRaise `metadata.version` first.\n\n## 2. Go on\n',
    'docs/guide/upgrade.md': '# Upgrade\n\nRaise `metadata.version` to 16.\n',
    'docs/reference/long.md': `${guideOf(1_201)}\`metadata.version\` 16\n`,
  };
  const lines = Object.keys(pages).map((page) => `- [Title](${path.posix.relative('docs', page)}): what for`);
  expect(findings({ ...pages, 'docs/README.md': ['# Manual', ...lines].join('\n') })).toEqual([]);
});

test.each(UNTIDY)('tidy: finds %s', (_what, changes, message) => {
  expect(findings(changes)).toEqual([expect.stringMatching(message)]);
});

test('tidy: an exception allows an import from a later group', () => {
  expect(findings(packages({ 'tools/cli': ['verification/chaos'], 'verification/chaos': [] }))).toEqual([]);
});

test('tidy: folders may be listed in a table or a list, several at once, with or without src/', () => {
  const sources = ['a', 'b', 'c/deep'].map((folder) => [`packages/cluster/raft/src/${folder}/x.ts`, '']);
  const readme = '# Raft\n\n| `a/`, `src/b/` | `lock/` |\n\n- `src/c/`: more\n- `Raft`: a class\n- `/livez`: a route\n';
  expect(findings({ ...Object.fromEntries(sources), 'packages/cluster/raft/README.md': readme })).toEqual([]);
});

test('tidy: a row of the architecture without a group belongs to the group above it', () => {
  const page = architecture('| **foundation** | `base` | x |', '| **cluster** | `raft` | x |', '| | `log` | x |');
  expect(findings({ ...packages({ 'cluster/log': [] }), 'docs/design/architecture.md': page })).toEqual([]);
});

test('tidy: a page may name a folder, the end of a path, or several files', () => {
  const page =
    '# Title\n\n[raft](packages/cluster/raft) [x](packages/cluster/raft/src/x.ts#L1) `raft/src/` `src/x.ts` `raft/*/x.ts` `lock/` `a/b`\n';
  expect(findings({ 'README.md': page })).toEqual([]);
});

test('tidy: only one file of the client may import Node', () => {
  const client = {
    'packages/foundation/host/package.json': manifest({
      exports: EXPORTS['host'] ?? {},
    }),
    'packages/foundation/host/tsconfig.json': tsconfig('node'),
    'tsconfig.json': references(
      'packages/foundation/host',
      'packages/foundation/base',
      'packages/cluster/raft',
      'packages/libraries/client',
      './tsconfig.tests.json',
    ),
    'packages/libraries/client/package.json': manifest({
      exports: { '.': './src/index.ts', './parts': './src/parts.ts' },
      dependencies: { '@moldau/host': 'workspace:*' },
    }),
    'packages/libraries/client/tsconfig.json': tsconfig('node', '../../foundation/host'),
    'packages/libraries/client/README.md': '# Client\n',
    'packages/libraries/client/src/node.ts': "import { ports } from '@moldau/host';\nimport 'node:fs';\n",
  };
  expect(findings(client)).toEqual([]);
  const elsewhere = { 'packages/libraries/client/src/producer.ts': "import { ports } from '@moldau/host';\n" };
  expect(findings({ ...client, ...elsewhere })).toEqual([expect.stringMatching(/producer\.ts: .*only src\/node\.ts/)]);
});
