/**
 * Rules that no other tool checks: allowed imports between packages, and patterns that are not allowed in files. Rules
 * are data where possible. For each, a test on a generated tree shows that it fires (scripts/test/tidy.test.ts).
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { packageFolders } from '../build/packages.ts';
import { BANS, LINES_MAX } from './bans.ts';
import { findCircle } from './circles.ts';
import {
  EXPORTS,
  FOLDERS,
  GROUP_EXCEPTIONS,
  GROUPS,
  LAYERS,
  NON_DETERMINISTIC,
  ONLY_IN,
  TEST_LAYER,
} from './layers.ts';
import { LIBRARIES_TABLE, listedLibraries } from './libraries.ts';
import { checkFolderList, checkPackageTable } from './listings.ts';
import { Checkout, checkIndex, checkPage, INDEX } from './pages.ts';
import { checkPaths, type Entry } from './portable-paths.ts';
import { checkLooseFiles, checkSubjectTable, TOP_FILES } from './subject-folders.ts';

export interface Finding {
  /** Path relative to the root, with forward slashes. */
  readonly file: string;
  readonly message: string;
}

interface PackageJson {
  readonly exports?: unknown;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

interface BiomeJson {
  readonly plugins?: readonly { readonly includes?: readonly string[] }[];
  readonly overrides?: readonly { readonly includes?: readonly string[] }[];
}

const FOLDERS_SKIPPED = new Set(['node_modules', 'dist', 'lib', '.git', '.moldau', 'coverage']);
/** Generated files, which their generator checks. */
const GENERATED = /(^|\/)gen\//;
const TEXT = /\.(ts|tsx|mjs|js|json|md|ya?ml|proto|txt|grit|html|css)$|(^|\/)(run|Dockerfile|LICENSE|\.[a-z]+)$/;
/** Pages may link to these, but nothing in them is checked. */
const PICTURE = /\.(png|svg)$/;
const SCOPE = '@moldau/';
const ARCHITECTURE = 'docs/design/architecture.md';
/** The only compiler options that a package may set: all others are the same for the whole workspace. */
const COMPILER_OPTIONS = { rootDir: 'src', outDir: 'dist', tsBuildInfoFile: 'dist/.tsbuildinfo' };

/** Returns all findings under a root, in the order of the files. */
export function tidy(root: string): Finding[] {
  const entries = listEntries(root, '');
  const all = entries.flatMap(({ file, isLink }) => (!isLink && (TEXT.test(file) || PICTURE.test(file)) ? [file] : []));
  const files = all.filter((file) => !GENERATED.test(file) && !PICTURE.test(file));
  const packages = packageFolders(root);
  const folders = [...packages.values()];
  const checkout = new Checkout(all);
  const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
  return [
    ...checkPaths(entries),
    ...checkLooseFiles(entries.map(({ file }) => file)),
    ...files.flatMap((file) => checkText(file, read(file), checkout)),
    ...folders.flatMap((folder) => checkPackage(root, folder, packages, files)),
    ...checkRootReferences(root, folders),
    ...checkLibraries(root, folders, listedLibraries(read(LIBRARIES_TABLE))),
    ...checkListings(root, folders, all),
    ...(files.includes('biome.json') ? checkLintExemptions(root, folders) : []),
  ];
}

function listEntries(root: string, folder: string): Entry[] {
  return readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const file = folder === '' ? entry.name : `${folder}/${entry.name}`;
    if (FOLDERS_SKIPPED.has(entry.name)) return [];
    if (entry.isDirectory()) return listEntries(root, file);
    return entry.isFile() || entry.isSymbolicLink() ? [{ file, isLink: entry.isSymbolicLink() }] : [];
  });
}

function checkText(file: string, text: string, checkout: Checkout): Finding[] {
  const lines = text.trimEnd().split('\n');
  const findings = BANS.filter(({ files }) => files.test(file)).flatMap(({ pattern, message }) =>
    lines.flatMap((line, index) => (pattern.test(line) ? [{ file, message: `line ${index + 1}: ${message}` }] : [])),
  );
  for (const limit of LINES_MAX) {
    if (limit.files.test(file) && lines.length > limit.max) {
      findings.push({ file, message: `${lines.length} lines, the limit is ${limit.max}: ${limit.why}` });
    }
  }
  if (file.endsWith('.md')) {
    findings.push(...checkPage(file, text, checkout).map((message) => ({ file, message })));
  }
  return [...findings, ...checkImports(file, text)];
}

function checkImports(file: string, text: string): Finding[] {
  const [, name, inside] = /^packages\/[^/]+\/([^/]+)\/(.+\.tsx?)$/.exec(file) ?? [];
  if (name === undefined || inside === undefined) return [];
  const findings: Finding[] = [];
  const only = ONLY_IN[name];
  const rules = FOLDERS[name] ?? {};
  const folder = listedFolderOf(inside, rules);
  const allowed = folder === undefined ? undefined : rules[folder];
  for (const specifier of specifiers(text)) {
    const target = specifier.startsWith('.') ? path.posix.join(inside, '..', specifier) : '';
    if (target.startsWith('..')) {
      findings.push({ file, message: `imports ${specifier}, which leaves the package: import ${SCOPE}NAME instead` });
    }
    const other = listedFolderOf(target, rules);
    if (allowed !== undefined && other !== undefined && other !== folder && !isAmong(other, allowed)) {
      findings.push({
        file,
        message: `imports ${specifier}: ${folder}/ may not import ${other}/ (scripts/check/layers.ts)`,
      });
    }
    if (only?.imports.includes(specifier) && inside.startsWith('src/') && inside !== only.file) {
      findings.push({ file, message: `imports ${specifier}: only ${only.file} of this package may import it` });
    }
  }
  return findings;
}

/** Returns the folder of a source within its package; undefined for files directly in src/. */
function folderOf(inside: string): string | undefined {
  return /^src\/([^/]+)\//.exec(inside)?.[1];
}

/** Returns the deepest folder around a source that the rules list, and otherwise its folder directly in src/. */
function listedFolderOf(inside: string, rules: object): string | undefined {
  if (!inside.startsWith('src/')) return undefined;
  const names = path.posix.dirname(inside.slice('src/'.length)).split('/');
  const around = names.map((_, depth) => names.slice(0, depth + 1).join('/'));
  return around.findLast((folder) => Object.hasOwn(rules, folder)) ?? folderOf(inside);
}

function isAmong(folder: string, allowed: readonly string[]): boolean {
  return allowed.some((each) => (each.endsWith('/**') ? `${folder}/`.startsWith(each.slice(0, -2)) : each === folder));
}

/** Returns the specifiers of all imports and re-exports. */
function specifiers(text: string): string[] {
  return [...text.matchAll(/(?<!')\b(?:from|import)\s*\(?\s*'([^']+)'/g)].map(([, specifier = '']) => specifier);
}

/** A dependency for tests also resolves in sources, but the published package would not have it. */
function checkSourceImports(root: string, file: string, dependencies: readonly string[]): Finding[] {
  return specifiers(readFileSync(path.join(root, file), 'utf8'))
    .filter((specifier) => !/^(\.|node:)/.test(specifier))
    .map((specifier) => /^(@[^/]+\/)?[^/]+/.exec(specifier)?.[0] ?? specifier)
    .filter((name) => !dependencies.includes(name))
    .map((name) => ({ file, message: `imports ${name}, which is not among the dependencies of its package` }));
}

function checkPackage(
  root: string,
  folder: string,
  packages: ReadonlyMap<string, string>,
  files: readonly string[],
): Finding[] {
  const name = path.posix.basename(folder);
  const file = `${folder}/package.json`;
  const manifest = readJson<PackageJson>(root, file);
  const dependencies = Object.entries(manifest.dependencies ?? {});
  const findings: Finding[] = checkLayer(file, name, manifest);
  const expected = JSON.stringify(EXPORTS[name] ?? { '.': './src/index.ts' });
  if (JSON.stringify(manifest.exports) !== expected) findings.push({ file, message: `exports must be ${expected}` });
  const unpinned = [...dependencies, ...Object.entries(manifest.devDependencies ?? {})]
    .filter(([dependency, version]) => version !== (dependency.startsWith(SCOPE) ? 'workspace:*' : 'catalog:'))
    .map(([dependency]) => dependency);
  for (const dependency of unpinned) {
    findings.push({
      file,
      message: `${dependency}: versions belong in pnpm-workspace.yaml; use "catalog:" or "workspace:*" here`,
    });
  }
  const workspace = dependencies.flatMap(([dependency]) => (dependency.startsWith(SCOPE) ? [dependency] : []));
  findings.push(...checkGroupOrder(folder, workspace, packages).map((message) => ({ file, message })));
  const wanted = workspace.map((dependency) =>
    path.posix.relative(folder, packages.get(dependency.slice(SCOPE.length)) ?? dependency),
  );
  findings.push(...checkReferences(root, `${folder}/tsconfig.json`, wanted, 'the dependencies in package.json'));
  findings.push(...checkCompiler(root, folder));
  const names = dependencies.map(([dependency]) => dependency);
  const sources = files.filter((other) => other.startsWith(`${folder}/src/`) && /\.tsx?$/.test(other));
  findings.push(...sources.flatMap((source) => checkSourceImports(root, source, names)));
  const circles = checkCircles(root, folder, sources, folderOf);
  const rules = FOLDERS[name];
  findings.push(...circles);
  if (rules && circles.length === 0)
    findings.push(...checkCircles(root, folder, sources, (inside) => listedFolderOf(inside, rules)));
  const filled = files.some((other) => other.startsWith(`${folder}/src/`) && other !== `${folder}/src/index.ts`);
  if (filled && !existsSync(path.join(root, folder, 'README.md'))) {
    findings.push({ file: folder, message: 'has no README.md: write purpose, invariants and entry file' });
  }
  return findings;
}

/** Checks that the folders that `placeOf` returns do not import each other in a circle. Imports of types count too. */
function checkCircles(root: string, folder: string, sources: readonly string[], placeOf: typeof folderOf): Finding[] {
  const edges = new Map<string, Set<string>>();
  for (const source of sources) {
    const inside = path.posix.relative(folder, source);
    const from = placeOf(inside);
    if (from === undefined) continue;
    for (const specifier of specifiers(readFileSync(path.join(root, source), 'utf8'))) {
      const to = specifier.startsWith('.') ? placeOf(path.posix.join(inside, '..', specifier)) : undefined;
      if (to !== undefined && to !== from) edges.set(from, (edges.get(from) ?? new Set<string>()).add(to));
    }
  }
  const circle = findCircle(edges);
  return circle ? [{ file: folder, message: `its folders import each other in a circle: ${circle.join(' -> ')}` }] : [];
}

function checkLayer(file: string, name: string, manifest: PackageJson): Finding[] {
  const layer = LAYERS[name];
  if (layer === undefined) return [{ file, message: 'the package has no layer: add it to scripts/check/layers.ts' }];
  const inSources = [...layer.workspace.map((other) => SCOPE + other), ...layer.npm];
  const forTests = [...TEST_LAYER.workspace, ...(layer.tests ?? [])];
  const inTests = [...inSources, ...forTests.map((other) => SCOPE + other), ...TEST_LAYER.npm];
  const reject = (dependencies: object | undefined, allowed: readonly string[], what: string): Finding[] =>
    Object.keys(dependencies ?? {})
      .filter((dependency) => !allowed.includes(dependency))
      .map((dependency) => ({ file, message: `${name} may not ${what} ${dependency} (scripts/check/layers.ts)` }));
  return [
    ...reject(manifest.dependencies, inSources, 'import'),
    ...reject(manifest.devDependencies, inTests, 'import in its tests'),
  ];
}

/** Checks that a package imports from later groups exactly what {@link GROUP_EXCEPTIONS} says. */
function checkGroupOrder(
  folder: string,
  dependencies: readonly string[],
  packages: ReadonlyMap<string, string>,
): string[] {
  const groupOf = (other = ''): string => other.split('/')[1] ?? '';
  const group = groupOf(folder);
  if (!GROUPS.includes(group))
    return [`${group} is not a group: use one of ${GROUPS.join(', ')} (scripts/check/layers.ts)`];
  const name = path.posix.basename(folder);
  const exceptions = Object.keys(GROUP_EXCEPTIONS[name] ?? {});
  const later = dependencies
    .map((dependency) => dependency.slice(SCOPE.length))
    .filter((other) => GROUPS.indexOf(groupOf(packages.get(other))) > GROUPS.indexOf(group));
  return [
    ...later
      .filter((other) => !exceptions.includes(other))
      .map(
        (other) =>
          `${group}/${name} imports ${other} of the later group ${groupOf(packages.get(other))}: ` +
          'move one of them, or give the reason in GROUP_EXCEPTIONS (scripts/check/layers.ts)',
      ),
    ...exceptions
      .filter((other) => !later.includes(other))
      .map((other) => `${name} no longer needs its exception for ${other}: remove it (scripts/check/layers.ts)`),
  ];
}

/** The compiler options of a package come from the file that its tsconfig.json extends. */
function checkCompiler(root: string, folder: string): Finding[] {
  const file = `${folder}/tsconfig.json`;
  const { references: _, ...given } = readJson<{ references?: unknown }>(root, file);
  const layer = LAYERS[path.posix.basename(folder)];
  const wanted = {
    extends: `../../../tsconfig.${layer?.browser ? 'browser' : 'node'}.json`,
    compilerOptions: { ...COMPILER_OPTIONS, ...(layer?.inferred && { isolatedDeclarations: false }) },
    include: ['src'],
  };
  if (JSON.stringify(given) === JSON.stringify(wanted)) return [];
  return [{ file, message: `without references it must be ${JSON.stringify(wanted)} (scripts/check/layers.ts)` }];
}

function checkRootReferences(root: string, folders: readonly string[]): Finding[] {
  const wanted = [...folders, './tsconfig.tests.json'];
  return checkReferences(root, 'tsconfig.json', wanted, 'the packages and the tests');
}

/** Checks that the table of libraries has each package from npm. */
function checkLibraries(root: string, folders: readonly string[], listed: readonly string[]): Finding[] {
  return folders.flatMap((folder) => {
    const file = `${folder}/package.json`;
    const { dependencies = {}, devDependencies = {} } = readJson<PackageJson>(root, file);
    return Object.keys({ ...dependencies, ...devDependencies })
      .filter((dependency) => !dependency.startsWith(SCOPE) && !listed.includes(dependency))
      .map((dependency) => ({ file, message: `${dependency} has no reason in ${LIBRARIES_TABLE}: add a row` }));
  });
}

/** Compares the README of each package with its folders, the index with the pages, and the architecture with the packages. */
function checkListings(root: string, folders: readonly string[], files: readonly string[]): Finding[] {
  const check = (file: string, errorsOf: (text: string) => string[]): Finding[] =>
    files.includes(file)
      ? errorsOf(readFileSync(path.join(root, file), 'utf8')).map((message) => ({ file, message }))
      : [];
  return [
    ...folders.flatMap((folder) => {
      const own = files.filter((file) => file.startsWith(`${folder}/`)).map((file) => file.slice(folder.length + 1));
      return check(`${folder}/README.md`, (text) => checkFolderList(text, own));
    }),
    ...Object.keys(TOP_FILES).flatMap((top) =>
      check(`${top}/README.md`, (text) => checkSubjectTable(text, top, files)),
    ),
    ...check(INDEX, (text) => checkIndex(text, files)),
    ...check(ARCHITECTURE, (text) => checkPackageTable(text, folders)),
  ];
}

/** Checks that each list in biome.json that exempts whole packages has exactly those of {@link NON_DETERMINISTIC}. */
function checkLintExemptions(root: string, folders: readonly string[]): Finding[] {
  const file = 'biome.json';
  const { plugins = [], overrides = [] } = readJson<BiomeJson>(root, file);
  const wanted = folders.filter((folder) => NON_DETERMINISTIC.includes(path.posix.basename(folder)));
  return [...plugins, ...overrides].flatMap(({ includes = [] }) => {
    const given = includes.flatMap((pattern) => /^!(packages\/[^/]+\/[^/]+)\/\*\*$/.exec(pattern)?.[1] ?? []);
    const difference = given.length === 0 ? undefined : differenceOf(given, wanted);
    const rule = `the packages that are exempt from ${includes[0]} must equal NON_DETERMINISTIC (scripts/check/layers.ts)`;
    return difference === undefined ? [] : [{ file, message: `${rule}: ${difference}` }];
  });
}

/** `tsc -b` does not report a missing reference. The build then succeeds only if the order happens to be right. */
function checkReferences(root: string, file: string, wanted: readonly string[], what: string): Finding[] {
  const { references = [] } = readJson<{ references?: { path: string }[] }>(root, file);
  const given = references.map((reference) => reference.path);
  const difference = differenceOf(given, wanted);
  return difference === undefined ? [] : [{ file, message: `references must equal ${what}: ${difference}` }];
}

/** Says how a list differs from the wanted one, ignoring the order. Returns undefined if they are equal. */
function differenceOf(given: readonly string[], wanted: readonly string[]): string | undefined {
  const missing = wanted.filter((each) => !given.includes(each));
  const extra = given.filter((each) => !wanted.includes(each));
  return missing.length + extra.length === 0 ? undefined : `missing [${missing}], too many [${extra}]`;
}

function readJson<T>(root: string, file: string): T {
  return JSON.parse(readFileSync(path.join(root, file), 'utf8'));
}

if (import.meta.main) {
  const findings = tidy(path.join(import.meta.dirname, '../..'));
  for (const { file, message } of findings) process.stdout.write(`${file}: ${message}\n`);
  process.exitCode = findings.length === 0 ? 0 : 1;
}
