/** Checks of Markdown pages against the checkout. */
import path from 'node:path';

/** A longer guide has more than one task, or options that belong in the reference. */
const GUIDE_WORDS_MAX = 1_200;
const UPGRADE_GUIDE = 'docs/guide/upgrade.md';
/** The home page of the manual. The site derives its sidebar from it. */
export const INDEX = 'docs/README.md';
const LISTED = /^docs\/(tutorial|guide|reference|design)\/.+\.md$/;
/** A number close behind the name, as in "`metadata.version` 16" or "metadata.version of at least 16", or before it. */
const LEVEL =
  /metadata[.-]version\W*(?:[a-z]+\W+){0,6}?(?<!\n[#\s]*)\d+\b|\blevel \d+(?:\]\(\S+\))? of\W+metadata\.version/;

/** Files of the checkout, relative to its root, to check the paths in pages. */
export class Checkout {
  readonly #paths: readonly string[];

  constructor(files: readonly string[]) {
    const folders = files.flatMap((file) => file.split('/').map((_, depth, all) => all.slice(0, depth).join('/')));
    this.#paths = [...new Set([...folders, ...files])];
  }

  has(wanted: string): boolean {
    return this.#paths.includes(wanted);
  }

  /** Whether a file or folder below `folder` has a path with this end. `*` stands for any name between two slashes. */
  hasEnd(end: string, folder: string): boolean {
    const pattern = RegExp(`(^|/)${end.split('*').map(RegExp.escape).join('[^/]*')}$`);
    return this.#paths.some((one) => one.startsWith(folder) && pattern.test(one));
  }
}

/** Returns the errors of a page: a wrong title, or links and paths that do not exist. */
export function checkPage(file: string, text: string, checkout: Checkout): string[] {
  const prose = text.replaceAll(/^```[\s\S]*?^```/gm, '');
  return [
    ...checkTitle(text, prose),
    ...checkLinks(file, prose, checkout),
    ...checkPaths(file, prose, checkout),
    ...(file.startsWith('docs/guide/') ? checkGuide(file, text) : []),
  ];
}

/** Returns an error for each page of the manual among the files that is not an item of a list in the index. */
export function checkIndex(index: string, files: readonly string[]): string[] {
  const listed = [...index.matchAll(/^- \[.+?\]\(([^)#]+)\)/gm)].map(([, link = '']) => path.posix.join('docs', link));
  return files
    .filter((file) => LISTED.test(file) && !listed.includes(file))
    .map((file) => `does not list ${file}: add a line "- [Title](${path.posix.relative('docs', file)}): what for"`);
}

/** Returns the anchor that GitHub gives a heading with this text. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{M}\p{Nd}_ -]/gu, '')
    .replaceAll(' ', '-');
}

function checkGuide(file: string, text: string): string[] {
  const errors: string[] = [];
  // As `wc -w` counts.
  const words = text.match(/\S+/g)?.length ?? 0;
  if (words > GUIDE_WORDS_MAX) {
    errors.push(`has ${words} words, the limit is ${GUIDE_WORDS_MAX}: split it, or move options to docs/reference`);
  }
  const [level] = LEVEL.exec(text) ?? [];
  if (level !== undefined && file !== UPGRADE_GUIDE) {
    errors.push(`names a level of metadata.version ("${level.replaceAll(/\s+/g, ' ')}"): only ${UPGRADE_GUIDE} may`);
  }
  return errors;
}

function checkTitle(text: string, prose: string): string[] {
  const titles = prose.match(/^# .+$/gm) ?? [];
  if (titles.length === 1 && text.startsWith('# ')) return [];
  return [`has ${titles.length} lines "# Title": write one, as the first line`];
}

function checkLinks(file: string, prose: string, checkout: Checkout): string[] {
  return [...prose.matchAll(/\]\(([^)#:]+)(?:#[^)]*)?\)/g)]
    .map(([, link = '']) => link)
    .filter((link) => !checkout.has(path.posix.join(file, '..', link).replace(/\/$/, '')))
    .map((link) => `links to ${link}, which does not exist`);
}

/**
 * Checks paths such as `src/x/` and `x/y.ts`. In a package's README, paths that start with src or test are relative to
 * the package.
 */
function checkPaths(file: string, prose: string, checkout: Checkout): string[] {
  const [own = ''] = /^packages\/[^/]+\/[^/]+\//.exec(file) ?? [];
  return (
    [...prose.matchAll(/`((?:[\w.*-]+\/)+(?:[\w.*-]+\.(?:ts|mjs|md|proto|txt))?)`/g)]
      .map(([, named = '']) => named)
      // A single folder may be one that a running node creates. `NN-name.ts` stands for many files.
      .filter((named) => /\/./.test(named) && !named.includes('NN'))
      .filter((named) => !checkout.hasEnd(named.replace(/\/$/, ''), /^(src|test)\//.test(named) ? own : ''))
      .map((named) => `names ${named}, which does not exist`)
  );
}
