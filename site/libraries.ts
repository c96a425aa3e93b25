/** Generates a page for each export of the libraries, with TypeDoc. */
import path from 'node:path';
import { Application, PageEvent, Reflection, ReflectionKind, TSConfigReader } from 'typedoc';
import type { PluginOptions } from 'typedoc-plugin-markdown';
import { packageFolder } from '../scripts/build/packages.ts';
import { root } from '../scripts/check/check.ts';
import { LIBRARIES_FOLDER, type Replacements } from './pages.ts';
import type { SidebarItem } from './sidebar.ts';

/** What a program imports, by the name of the package. */
const LIBRARIES: Readonly<Record<string, string>> = {
  client: '@moldau/client',
  testing: '@moldau/testing',
  streams: '@moldau/streams',
  connect: '@moldau/connect',
  connectors: 'moldau/connectors',
};

const MARKDOWN: PluginOptions = {
  hidePageHeader: true,
  hideBreadcrumbs: true,
  entryFileName: 'index',
  // Unlike a block of code, this form of a signature has links to its types.
  useCodeBlocks: false,
  expandObjects: true,
  indexFormat: 'table',
  parametersFormat: 'table',
  pageTitleTemplates: { member: '{name}', module: ({ name }) => LIBRARIES[name] ?? name },
};

export interface LibraryPages {
  /** Leads links to an entry file, or to an export by its name and file, to the generated page. */
  readonly replacements: Replacements;
  readonly sidebar: SidebarItem[];
}

/** Writes the pages below `pagesFolder`. Fails if TypeDoc warns, for example of a dead `@link`. */
export async function generateLibraries(pagesFolder: string): Promise<LibraryPages> {
  const entryOf = (name: string): string => `${packageFolder(name)}/src/index.ts`;
  const names = Object.keys(LIBRARIES);
  const application = await Application.bootstrapWithPlugins(
    {
      ...MARKDOWN,
      plugin: ['typedoc-plugin-markdown'],
      entryPoints: names.map((name) => path.join(root, entryOf(name)).replaceAll('\\', '/')),
      tsconfig: path.join(import.meta.dirname, 'tsconfig.libraries.json'),
      out: path.join(pagesFolder, LIBRARIES_FOLDER),
      name: 'Libraries',
      readme: 'none',
      // The compiler of the workspace checks the types, and is many times faster.
      skipErrorChecking: true,
      disableSources: true,
      excludeExternals: true,
      excludeInternal: true,
      sortEntryPoints: false,
      // A reader of a library begins with its functions, and a reader of a class with its constructor.
      groupOrder: ['Functions', 'Classes', 'Constructors', 'Properties', 'Accessors', 'Methods', '*'],
      logLevel: 'Warn',
    },
    [new TSConfigReader()],
  );
  const project = await application.convert();
  if (project === undefined) throw new Error('TypeDoc could not read the libraries; see its output above');
  // The name of a module becomes its folder.
  for (const [index, module] of (project.children ?? []).entries()) module.name = names[index] ?? module.name;
  const replacements = new Map<string, string>();
  const sidebar = names.map((name) => ({ text: LIBRARIES[name] ?? name, link: `/${LIBRARIES_FOLDER}/${name}/` }));
  application.renderer.on(PageEvent.END, (page) => {
    const { model, url } = page;
    // The site shows HTML as text. These anchors of type parameters are the only HTML, and nothing links to them.
    page.contents = page.contents?.replaceAll(/<a id="[^"]*"><\/a> ?/g, '') ?? '';
    if (!(model instanceof Reflection) || model.isProject()) return;
    const file = path.relative(root, project.getSymbolIdFromReflection(model)?.fileName ?? '').replaceAll('\\', '/');
    const key = model.kindOf(ReflectionKind.Module) ? entryOf(model.name) : `${file}#${model.name}`;
    replacements.set(key, `${LIBRARIES_FOLDER}/${url}`);
  });
  application.validate(project);
  await application.generateOutputs(project);
  if (application.logger.hasErrors() || application.logger.hasWarnings()) {
    throw new Error('TypeDoc has found faults in the comments of the libraries; see its output above');
  }
  return { replacements, sidebar };
}
