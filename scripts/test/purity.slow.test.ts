import { spawnSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { expect, test } from 'vitest';
import { sampled } from '../../test-e2e/support/tier.ts';
import { packageFolder } from '../build/packages.ts';
import { root } from '../check/check.ts';
import { LAYERS } from '../check/layers.ts';
import { MadeUpTree } from './made-up-tree.ts';

/** One line for each API of the machine that a pure package must not be able to use. */
const PROBE = `export const a: unknown = Buffer;
export const b: unknown = process;
export const c: unknown = setTimeout;
export const d: unknown = performance;
export const e: unknown = fetch;
export const f: unknown = AbortSignal;
export const g: unknown = require;
export const h: unknown = import('node:fs');
`;

/** Returns the lines of the probe that the compiler refuses among the sources of a package. */
function rejected(name: string): number[] {
  const folder = path.join(root, packageFolder(name));
  using tree = new MadeUpTree({
    'probe.mts': PROBE,
    'tsconfig.json': JSON.stringify({
      extends: path.join(folder, 'tsconfig.json'),
      compilerOptions: {
        composite: false,
        declaration: false,
        isolatedDeclarations: false,
        emitDeclarationOnly: false,
        noEmit: true,
        rootDir: '/',
      },
      files: ['./probe.mts', path.join(folder, 'src/index.ts')],
      include: [],
      references: [],
    }),
  });
  symlinkSync(path.join(root, 'node_modules'), path.join(tree.root, 'node_modules'));
  const { stdout } = spawnSync(
    process.execPath,
    [path.join(root, 'node_modules/typescript/bin/tsc'), '-p', tree.root, '--checkers', '1'],
    {
      cwd: tree.root,
      encoding: 'utf8',
    },
  );
  // With other errors the compiler may have stopped before it checked the probe.
  expect(stdout.replaceAll(/^probe\.mts.*\n/gm, '')).toBe('');
  return [...stdout.matchAll(/probe\.mts\((\d+),/g)].map(([, line]) => Number(line));
}

const pure = Object.keys(LAYERS).filter((name) => LAYERS[name]?.pure);

// The compiler also reads the packages that one imports, and `object-storage` imports five other pure ones.
test.each(sampled([...new Set(['object-storage', ...pure])], 1))(
  'purity: the compiler rejects APIs of the machine in %s',
  (name) => {
    expect(rejected(name)).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  },
);

test('purity: the same lines compile in a package with the types of Node', () => {
  expect(rejected('host')).toEqual([]);
});
