/** Checks the links of the built site. VitePress itself checks neither anchors nor the navigation. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** Returns a line for each link to a missing page or anchor, and for each file that a page loads from another host. */
export function findDeadLinks(folder: string): string[] {
  const names = globSync('**/*.html', { cwd: folder }).map((name) => `/${name.replaceAll('\\', '/')}`);
  const pages = new Map(names.sort().map((name) => [name, readPage(path.join(folder, name))]));
  // A dead link of the navigation is on every page. The first one is enough.
  const found = new Map<string, string>();
  for (const [name, { links, loads }] of pages) {
    for (const address of loads.filter((one) => isExternal(one) && !one.startsWith('data:'))) {
      found.set(address, `${name} loads ${address} from another host`);
    }
    for (const link of links.filter((one) => !isExternal(one))) {
      const { pathname, hash } = new URL(link, `file://${name}`);
      const target = decodeURIComponent(pathname).replace(/\/$/, '/index.html');
      const anchor = decodeURIComponent(hash.slice(1));
      const page = pages.get(target);
      const key = link.startsWith('/') ? link : `${name} ${link}`;
      if (found.has(key)) continue;
      if (page === undefined && !existsSync(path.join(folder, target))) {
        found.set(key, `${name} links to ${target}, which does not exist`);
      } else if (anchor !== '' && !page?.anchors.has(anchor)) {
        found.set(key, `${name} links to ${target}#${anchor}, but that page has no such heading`);
      }
    }
  }
  return [...found.values()];
}

const isExternal = (address: string): boolean => /^([a-z]+:|\/\/)/.test(address);

function readPage(file: string): { anchors: Set<string>; links: string[]; loads: string[] } {
  const html = readFileSync(file, 'utf8');
  const values = (pattern: RegExp): string[] => [...html.matchAll(pattern)].map(([, value = '']) => value);
  return {
    anchors: new Set(values(/<\w+\b[^<>]* id="([^"]+)"/g)),
    links: values(/<a\b[^<>]* href="([^"]+)"/g),
    loads: values(/<(?:img|script|link)\b[^<>]* (?:src|href)="([^"]+)"/g),
  };
}
