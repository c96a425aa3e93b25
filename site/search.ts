/** What the search of the site finds. */
import { LIBRARIES_FOLDER } from './pages.ts';

/**
 * Returns the words of a text. A name such as `--dry-run`, `retention.ms` or `NOT_LEADER` counts as a whole and by its
 * parts. VitePress sends the source of this function to the browser, so it may use nothing outside itself.
 */
export function searchTerms(text: string): string[] {
  const names = text.match(/\w+(?:[.-]\w+)*/g) ?? [];
  return names.flatMap((name) => (/[._-]/.test(name) ? [name, ...name.split(/[._-]+/).filter(Boolean)] : name));
}

/**
 * Returns the Markdown of a page that goes into the index. Sources and decisions are left out. Of the libraries the
 * index has the exports and their members with the comments, but not the signatures and parameters.
 */
export function searchedPart(page: string, text: string): string {
  if (/^(source|decisions)\//.test(page)) return '';
  // Without their languages, blocks of code are not highlighted a second time.
  if (!page.startsWith(`${LIBRARIES_FOLDER}/`)) return text.replaceAll(/^( *```)\w+$/gm, '$1');
  if (page.endsWith('/index.md')) return '';
  const sections = text.split(/^(?=#+ )/m).filter((section) => /^(#|###) /.test(section));
  return sections.join('').replaceAll(/^> .*\n/gm, '');
}

/** Returns the factor for the score of a section, by its address. This function runs in the browser too. */
export function searchWeight(address: string): number {
  // These pages define names in long tables, which would score below each page that mentions the name.
  if (/\/reference\/(settings|commands|errors|metrics)\.html/.test(address)) return 2;
  // A property named `backup` must not hide the guide.
  return /\/design\/|\/libraries\/\w+\/(interfaces|type-aliases)\//.test(address) ? 0.4 : 1;
}
