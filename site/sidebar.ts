/** An entry of the navigation, in the shape that VitePress takes. */
export interface SidebarItem {
  readonly text: string;
  readonly link?: string;
  readonly collapsed?: boolean;
  readonly items?: SidebarItem[];
}

/**
 * Derives the sidebar from the home page: a section for each `##`, a group for each `###`, and an entry for each item of
 * a list that begins with a link. Sections without entries are left out.
 */
export function sidebarOf(index: string): SidebarItem[] {
  const [, ...sections] = index.split(/^## /m);
  return sections
    .map((section) => {
      const [own = '', ...groups] = section.split(/^### /m);
      const items = [...entriesOf(own), ...groups.map((group) => folded(group, entriesOf(group)))];
      return { ...folded(section, items.filter(isFilled)), collapsed: groups.length === 0 && items.length > OPEN_MAX };
    })
    .filter(isFilled);
}

/** A section with more entries, and no groups, starts closed. It would push the next ones off the screen. */
const OPEN_MAX = 8;

const isFilled = ({ items }: SidebarItem): boolean => items?.length !== 0;

function folded(part: string, items: SidebarItem[]): SidebarItem {
  return { text: part.split('\n', 1).join(), collapsed: true, items };
}

function entriesOf(part: string): SidebarItem[] {
  return [...part.matchAll(/^- \[(.+?)\]\((?:\.\/)?([^):]+)\)/gm)].map(([, text = '', link]) => ({
    // VitePress takes the text as HTML.
    text: text.replaceAll('`', '').replaceAll('<', '&lt;'),
    link: `/${link}`,
  }));
}
