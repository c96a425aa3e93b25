/** The settings of VitePress. They make it read Markdown as GitHub does. */
import type { DefaultTheme, MarkdownOptions, UserConfig } from 'vitepress';
import { anchorOf } from '../scripts/check/pages.ts';
import { LIBRARIES_FOLDER } from './pages.ts';
import { searchedPart, searchTerms, searchWeight } from './search.ts';
import type { SidebarItem } from './sidebar.ts';

export interface Navigation {
  readonly manual: SidebarItem[];
  readonly libraries: SidebarItem[];
}

const MARKDOWN: MarkdownOptions = {
  anchor: { slugify: anchorOf },
  // Otherwise `<name>` is a component of Vue, and `{name}` an attribute.
  html: false,
  attrs: { disable: true },
  config(markdown) {
    // Vue would evaluate `{{ name }}`. Blocks of code are protected already.
    for (const name of ['text', 'code_inline']) {
      const render = markdown.renderer.rules[name];
      if (render === undefined) throw new Error(`markdown-it has no rule ${name}`);
      markdown.renderer.rules[name] = (...args) => render(...args).replaceAll('{{', '&#123;&#123;');
    }
  },
};

export function configOf({ manual, libraries }: Navigation): UserConfig<DefaultTheme.Config> {
  const overview = { text: 'Overview', link: `/${LIBRARIES_FOLDER}.md` };
  return {
    title: 'Moldau',
    description: "The manual of Moldau, an event-streaming platform of Apache Kafka's kind in TypeScript",
    // Without an icon, browsers ask for one that does not exist.
    head: [['link', { rel: 'icon', href: 'data:,' }]],
    // Otherwise each page has a copy of the navigation and of the list of all pages.
    metaChunk: true,
    // dead-links.ts checks them.
    ignoreDeadLinks: true,
    markdown: MARKDOWN,
    // The index of the search is one large file, which is loaded only when somebody searches.
    vite: { build: { chunkSizeWarningLimit: 4000 } },
    themeConfig: {
      nav: manual.map(({ text }) => ({ text, link: `/#${anchorOf(text)}` })),
      sidebar: {
        '/': manual,
        ...(libraries.length > 0 && {
          [`/${LIBRARIES_FOLDER}/`]: [{ text: 'Libraries', items: [overview, ...libraries] }],
        }),
      },
      outline: [2, 3],
      search: {
        provider: 'local',
        options: {
          detailedView: true,
          _render: (text, page, markdown) => {
            const part = searchedPart(page.relativePath, text);
            return part === '' ? '' : markdown.render(part, page);
          },
          miniSearch: {
            options: { tokenize: searchTerms },
            searchOptions: {
              combineWith: 'AND',
              fuzzy: false,
              // A query is not split into the parts of its names, so that it finds the whole name.
              tokenize: (query) => query.match(/\w+(?:[.-]\w+)*/g) ?? [],
              boostDocument: searchWeight,
            },
          },
        },
      },
    },
  };
}
