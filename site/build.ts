import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { build } from 'vitepress';
import { INDEX } from '../scripts/check/pages.ts';
import type { Navigation } from './config.ts';
import type { LibraryPages } from './libraries.ts';
import type { Lists } from './lists/lists.ts';
import { collectPages } from './pages.ts';
import { sidebarOf } from './sidebar.ts';

export interface SiteOptions {
  /** The folder that has docs/. */
  readonly checkout: string;
  readonly out: string;
  readonly lists: Lists;
  /** Generates the reference of the libraries below this folder. Without it, links to exports lead to their sources. */
  readonly libraries: ((pagesFolder: string) => Promise<LibraryPages>) | undefined;
}

/** Lays out a temporary project for VitePress, and builds it. */
export async function buildSite({ checkout, out, lists, libraries }: SiteOptions): Promise<void> {
  // The pages import Vue, so they must be below this package. Each build has its own folder.
  const parent = path.join(import.meta.dirname, 'dist');
  mkdirSync(parent, { recursive: true });
  const project = mkdtempSync(path.join(parent, 'build-'));
  const write = (file: string, content: string | Uint8Array): void => {
    mkdirSync(path.dirname(path.join(project, file)), { recursive: true });
    writeFileSync(path.join(project, file), content);
  };
  try {
    const generated = await libraries?.(project);
    const pages = collectPages(checkout, generated?.replacements ?? new Map(), lists);
    for (const [file, content] of pages) write(file, content);
    const index = pages.get('index.md');
    if (typeof index !== 'string') throw new Error(`${checkout} has no ${INDEX}, which is the home page of the site`);
    const navigation: Navigation = {
      manual: sidebarOf(index),
      libraries: generated?.sidebar ?? [],
    };
    write(
      '.vitepress/config.ts',
      `import { configOf } from '../../../config.ts';\nexport default configOf(${JSON.stringify(navigation)});\n`,
    );
    write(
      '.vitepress/theme/index.ts',
      "export { default } from 'vitepress/theme-without-fonts';\nimport '../../../../style.css';\n",
    );
    await build(project, { outDir: out });
  } finally {
    rmSync(project, { recursive: true, force: true });
  }
}
