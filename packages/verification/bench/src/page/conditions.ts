import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { availableParallelism, cpus, totalmem } from 'node:os';
import { DevError } from '@moldau/local-cluster';
import { sourcesOf } from './section-sources.ts';
import type { Section } from './sections.ts';

export const PAGE = 'docs/reference/performance.md';

/** Lines of `git ls-tree` for what nodes and clients run. Pages, tests and the benchmarks themselves are not among them. */
const PRODUCT =
  /\t(packages\/(?!verification\/)[^/]+\/[^/]+\/(?!test\/|README)|scripts\/(start\/|build\/|\w+\.mjs)|pnpm-lock\.yaml)/;
const OUTPUT_BYTES_MAX = 64 * 1024 * 1024;

/**
 * Returns the commit, and for each section a hash of the code that it runs: the product and its own benchmark.
 *
 * @throws DevError if a file besides the page has changes
 */
export function committedCode(
  root: string,
  sections: readonly Section[],
): { commit: string; hashes: ReadonlyMap<string, string> } {
  const git = (...argv: string[]): string => outputOf('git', ['-C', root, ...argv]);
  const changes = git('status', '--porcelain', '--untracked-files=normal', '--', '.', `:!${PAGE}`);
  if (changes !== '')
    throw new DevError(`the figures would belong to no commit, because the checkout has changes:\n${changes}`, {
      hint: 'commit them, or make a trial with --quick',
    });
  const lines = git('ls-tree', '-r', '-z', 'HEAD').split('\0');
  const fileOf = (line: string): string => line.slice(line.indexOf('\t') + 1);
  const files = new Set(lines.map(fileOf));
  const hashOf = (section: Section): string => {
    const sources = sourcesOf(section, root, files);
    return hash('sha256', lines.filter((line) => PRODUCT.test(line) || sources.has(fileOf(line))).join());
  };
  return {
    commit: git('rev-parse', '--short=8', 'HEAD'),
    hashes: new Map(sections.map((section) => [section.name, hashOf(section)])),
  };
}

/** Describes this machine, with the file system of the directory. @throws DevError */
export function machineText(data: string): string {
  const fileSystem = outputOf('findmnt', ['--noheadings', '--output=FSTYPE', '--target', data]).split('\n').at(-1);
  const memory = `${Math.round(totalmem() / 2 ** 30)} GiB of memory`;
  return `${availableParallelism()} cores (${cpus()[0]?.model}), ${memory}, ${fileSystem} and Node ${process.versions.node}`;
}

function outputOf(program: string, argv: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync(program, argv, { encoding: 'utf8', maxBuffer: OUTPUT_BYTES_MAX });
  if (status !== 0) throw new DevError(`${program} failed: ${error?.message ?? stderr.trim()}`);
  return stdout.trimEnd();
}
