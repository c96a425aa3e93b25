/**
 * Collects the pages of the site from a checkout. The repository has no public address, so a link cannot lead to it.
 * Instead, each file or folder that a page links to becomes a page too, below `source/`.
 */
import { globSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { INDEX } from '../scripts/check/pages.ts';
import type { Lists } from './lists/lists.ts';

/** Contents by path on the site, with forward slashes. */
export type SiteFiles = Map<string, string | Uint8Array>;

/** Generated pages that replace sources as targets of links. A key is `FILE`, or `FILE#NAME` for a link with this text. */
export type Replacements = ReadonlyMap<string, string>;

/** The folder on the site of the pages that TypeDoc generates. */
export const LIBRARIES_FOLDER = 'reference/libraries';
const PAGES = ['docs/**/*.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md'];
const PICTURE = /\.(png|svg)$/;
/** Matches code too, so that a search skips what only looks like a link. */
const CODE_OR_LINK = /^ *(`{3,})[\s\S]*?^ *\1|`[^`\n]+`|\[((?:`[^`\n]+`|[^[\]`])*)\]\(([^)\s#:]+)(#[^)\s]*)?\)/gm;
/** Generators mark their part of a page with comments. */
const COMMENT_LINE = /^<!--.*-->$/gm;
/** Extensions that name a language of the highlighter. */
const LANGUAGES = new Set(['ts', 'tsx', 'mts', 'js', 'mjs', 'json', 'yaml', 'yml', 'proto', 'sh', 'java', 'py', 'sql']);

/** Returns the pages and pictures, with links that lead to their paths on the site. A dead link stays dead. */
export function collectPages(root: string, replacements: Replacements, lists: Lists): SiteFiles {
  const wanted = new Set(globSync(PAGES, { cwd: root }).map((file) => file.replaceAll('\\', '/')));
  const files: SiteFiles = new Map();
  const isFolder = (file: string): boolean | undefined =>
    statSync(path.join(root, file), { throwIfNoEntry: false })?.isDirectory();
  // The loop also visits what it adds to the set.
  for (const file of wanted) {
    const page = pathOnSite(file);
    if (PICTURE.test(file)) {
      files.set(page, readFileSync(path.join(root, file)));
      continue;
    }
    const rewrite = (match: string, _fence: unknown, text = '', link?: string, anchor = ''): string => {
      if (link === undefined) return match;
      const named = path.posix.join(file.endsWith('/') ? file : path.posix.dirname(file), link).replace(/\/$/, '');
      if (named.startsWith('../') || isFolder(named) === undefined) return match;
      const replacement = replacements.get(`${named}#${text.replaceAll('`', '')}`) ?? replacements.get(named);
      const target = isFolder(named) ? `${named}/` : named;
      if (replacement === undefined) wanted.add(target);
      const relative = path.posix.relative(path.posix.dirname(page), replacement ?? pathOnSite(target));
      // The page of a source has no anchors for its lines.
      return `[${text}](./${relative}${target.endsWith('.md') ? anchor : ''})`;
    };
    const list = lists.has(file) ? `\n${lists.get(file)}\n` : '';
    files.set(page, (markdownOf(root, file) + list).replaceAll(CODE_OR_LINK, rewrite));
  }
  return files;
}

/** Returns the path on the site of a file of the checkout, or of a folder if the name ends with a slash. */
function pathOnSite(file: string): string {
  if (file === INDEX || file === 'docs/') return 'index.md';
  const isAtTop = file.startsWith('docs/') || /^[^/]+\.md$/.test(file);
  // VitePress and many web servers skip names that begin with a dot.
  const place = (isAtTop ? file.replace(/^docs\//, '') : `source/${file}`).replaceAll('/.', '/dot-');
  if (file.endsWith('/')) return `${place}index.md`;
  return file.endsWith('.md') || PICTURE.test(file) ? place : `${place}.md`;
}

function markdownOf(root: string, file: string): string {
  if (file.endsWith('/')) return listFolder(root, file);
  const text = readFileSync(path.join(root, file), 'utf8');
  if (file.endsWith('.md')) return text.replaceAll(COMMENT_LINE, '');
  const extension = path.extname(file).slice(1);
  const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map((run) => run.length)) + 1);
  const code = `${fence}${LANGUAGES.has(extension) ? extension : 'text'}\n${text.trimEnd()}\n${fence}`;
  return `# ${path.posix.basename(file)}\n\nThis is the file \`${file}\` of Moldau's repository.\n\n${code}\n`;
}

/** Links only to the pages of the folder: links to all files would put most of the repository on the site. */
function listFolder(root: string, folder: string): string {
  const names = readdirSync(path.join(root, folder)).filter((name) => !['node_modules', 'dist'].includes(name));
  const items = names.sort().map((name) => {
    if (!name.endsWith('.md')) return `- \`${name}\``;
    const [, title = name] = /^# (.+)/.exec(readFileSync(path.join(root, folder, name), 'utf8')) ?? [];
    return `- [${title}](${name})`;
  });
  return `# ${folder}\n\nThis folder of Moldau's repository has:\n\n${items.join('\n')}\n`;
}
