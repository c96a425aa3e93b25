/** When a publication makes PostgreSQL reject UPDATE and DELETE. The conditions are those of its CheckCmdReplicaIdentity. */

import { type Catalog, type CatalogTable, sqlName } from './catalog.ts';

/**
 * Returns why the changes of a table cannot be published, and what to do. A partition has its own identity, and the row
 * filter and the column list of the table that it is published as.
 */
export function identityProblem(table: CatalogTable, publishedAs: CatalogTable, catalog: Catalog): string | undefined {
  const name = sqlName(table);
  const rejects = (reason: string): string =>
    `In a publication, PostgreSQL rejects UPDATE and DELETE because ${reason}`;
  const identity = table.columns.filter(({ isIdentity }) => isIdentity);
  if (identity.length === 0 && !table.isFull) {
    return rejects(
      `${name} has no replica identity. Give it a primary key that is not deferrable, or REPLICA IDENTITY FULL.`,
    );
  }

  const { columns, columnList, rowFilter } = publishedAs;
  const inIdentity = new Set(identity.map((column) => column.name));
  const filtered = columns.find(
    (each) => rowFilter?.includes(`:varattno ${each.number} `) && !inIdentity.has(each.name),
  );
  if (filtered !== undefined) {
    return rejects(`the row filter of ${name} uses "${filtered.name}". Add that column to the replica identity.`);
  }
  if (columnList !== null) {
    const isCovered =
      !table.isFull && columns.every((each) => columnList.includes(each.number) || !inIdentity.has(each.name));
    return isCovered
      ? undefined
      : rejects(`the column list of ${name} does not cover its replica identity. Remove the list.`);
  }

  const unsent = identity.filter(
    ({ generated }) => generated === 'v' || (generated === 's' && !catalog.publication?.hasGenerated),
  );
  if (catalog.version >= 18 && unsent[0] !== undefined) {
    return rejects(
      `the replica identity of ${name} has the generated column "${unsent[0].name}". ` +
        'Choose another identity, or publish stored columns with publish_generated_columns.',
    );
  }
  // Older servers take the write, but the event cannot tell the row.
  if (table.isFull || unsent[0] === undefined) return undefined;
  return `PostgreSQL does not send the generated column "${unsent[0].name}" of the key of ${name}. Set REPLICA IDENTITY FULL.`;
}
