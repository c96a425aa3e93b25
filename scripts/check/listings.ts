/** Compares the lists of folders and of packages in pages with the disk, in both directions. */

/** The names in backticks at the start of a table row or of a list item, with commas between them. */
const ENTRY = /^(?:\| *|- )(`[^`]+`(?:, `[^`]+`)*)/gm;
/** A row of the table of packages. Its group is in bold, or is that of the row above. */
const PACKAGE_ROW = /^\| *(?:\*\*([\w-]+)\*\*)? *\| *(`[^|]+`) *\|/gm;

/**
 * Returns the errors of a package's README. Each folder directly in `src/` must begin a table row or a list item, alone
 * or with others. Each folder or source that begins one must exist. The README may leave out `src/`.
 *
 * @param files all files of the package, relative to its folder
 */
export function checkFolderList(text: string, files: readonly string[]): string[] {
  const listed = [...text.matchAll(ENTRY)]
    .flatMap(([, entry = '']) => namesIn(entry))
    .filter((name) => /^[\w-][\w./-]*(\/|\.tsx?)$/.test(name))
    .map((name) => (/^(src|test)\//.test(name) ? name : `src/${name}`));
  const folders = new Set(files.flatMap((file) => /^src\/[^/]+\//.exec(file)?.[0] ?? []));
  return [
    ...[...folders]
      .filter((folder) => !listed.includes(folder))
      .map((folder) => `does not list ${folder}: begin a table row or a list item with it, and say what it holds`),
    ...listed
      .filter((name) => !files.some((file) => (name.endsWith('/') ? file.startsWith(name) : file === name)))
      .map((name) => `lists ${name}, which does not exist`),
  ];
}

/**
 * Returns the errors of the table of groups and their packages.
 *
 * @param folders of all packages, each as `packages/GROUP/NAME`
 */
export function checkPackageTable(text: string, folders: readonly string[]): string[] {
  const listed: string[] = [];
  let group = '';
  for (const [, bold, names = ''] of text.matchAll(PACKAGE_ROW)) {
    group = bold ?? group;
    listed.push(...namesIn(names).map((name) => `packages/${group}/${name}`));
  }
  return compareRows(listed, folders);
}

/** Returns an error for each folder without a row, and for each row without a folder. */
export function compareRows(listed: readonly string[], folders: readonly string[]): string[] {
  return [
    ...folders.filter((folder) => !listed.includes(folder)).map((folder) => `does not list ${folder}: add its row`),
    ...listed.filter((folder) => !folders.includes(folder)).map((folder) => `lists ${folder}, which does not exist`),
  ];
}

function namesIn(text: string): string[] {
  return [...text.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name);
}
