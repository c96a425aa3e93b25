/** The table that gives the reason for each package from npm. */
export const LIBRARIES_TABLE = 'docs/decisions/libraries.md';

/** Returns the packages that the first column of the table names. */
export function listedLibraries(table: string): string[] {
  const cells = table.match(/^\|[^|]+/gm) ?? [];
  return cells.flatMap((cell) => [...cell.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name));
}
