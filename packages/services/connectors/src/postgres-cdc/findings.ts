/** What is wrong with the tables and the publication as they are now. */

import { topicClash } from '../sql/topic-name.ts';
import { type Catalog, type CatalogTable, sqlName } from './catalog.ts';
import { identityProblem } from './identity.ts';
import { partsOf, type Route } from './routes.ts';
import { type CaptureRules, dottedName, type Pattern } from './rules.ts';

/** Sentences by their kind. Each kind is one warning in the status. */
export type Findings = Readonly<Record<string, readonly string[]>>;

/** Returns the warnings. A kind without sentences has passed. */
export function findingsOf(catalog: Catalog, routes: readonly Route[], rules: CaptureRules): Findings {
  const { tables } = catalog;
  const captured = new Set(routes.map(({ table }) => table.oid));
  const columns = routes.flatMap(({ table }) => table.columns.map(({ name }) => dottedName(table, name)));
  return {
    writes: rejectedWrites(catalog),
    gaps: routes.flatMap(({ table, gap, isToPublish }) => {
      if (isToPublish) return `The connector waits for a lock on ${sqlName(table)} to publish it.`;
      return gap === undefined || (gap.kind === 'unpublished' && !rules.hasIncludeList) ? [] : gap.text;
    }),
    operations: lackingOperations(catalog, rules).map(lackingText),
    children: tables
      .filter(({ oid, parent }) => parent?.isPartition === false && captured.has(parent.oid) && !captured.has(oid))
      .filter((table) => !rules.isExcluded(table))
      .map(
        (table) =>
          `The table ${sqlName(table)} inherits from a captured table, but is not captured. Include or exclude it.`,
      ),
    identities: routes.flatMap(({ table, parts }) =>
      parts
        .filter(({ leaf }) => !leaf.isFull && identityOf(leaf).join() !== identityOf(table).join())
        .map(
          ({ leaf }) =>
            `The partition ${sqlName(leaf)} has another replica identity than ${sqlName(table)}, so its events lack old values. Give both the same.`,
        ),
    ),
    'new partitions': routes
      .filter(({ table, parts, gap }) => gap === undefined && !table.hasPrimaryKey && parts[0]?.leaf !== table)
      .map(
        ({ table }) =>
          `A new partition of ${sqlName(table)} will not inherit a replica identity. Give it one when you create it, or its UPDATE and DELETE fail.`,
      ),
    keys: routes.flatMap(({ table }) =>
      rules
        .customKeyOf(
          table,
          table.columns.flatMap(({ name, isIdentity }) => (isIdentity ? [] : name)),
        )
        .map(
          (name) =>
            `The column "${name}" of message.key.columns is not in the replica identity of ${sqlName(table)}. A delete will fail, and an update leaves the old key behind. Set REPLICA IDENTITY FULL.`,
        ),
    ),
    'table patterns': unmatched(
      rules.expected.tables,
      tables.map((table) => dottedName(table)),
    ),
    'column patterns': unmatched(rules.expected.columns, columns),
  };
}

/** Throws if two tables would share a topic. */
export function checkTopics(routes: readonly Route[], rules: CaptureRules): void {
  const clash = topicClash(
    routes
      .filter(({ parts, isToPublish }) => isToPublish || parts.some(({ published }) => published.length > 0))
      .map(({ table }) => ({ label: `table ${sqlName(table)}`, topic: rules.topicOf(table) })),
  );
  if (clash !== undefined) throw new Error(clash);
}

/** Returns the operations that the settings want and the publication leaves out. */
export function lackingOperations({ publication }: Catalog, { skipped }: CaptureRules): string[] {
  const operations = Object.entries({ c: 'insert', u: 'update', d: 'delete', t: 'truncate' } as const);
  return operations.flatMap(([op, name]) =>
    publication?.publishes[name] === false && !skipped.includes(op) ? name : [],
  );
}

/** Returns the sentence about such an operation. */
export function lackingText(operation: string): string {
  return `The publication does not publish ${operation}. Change its option publish, or skipped.operations.`;
}

function rejectedWrites(catalog: Catalog): string[] {
  const { publication } = catalog;
  if (!publication?.publishes.update && !publication?.publishes.delete) return [];
  return partsOf(catalog).flatMap(
    ({ leaf, published: [top] }) => (top && identityProblem(leaf, publication.isViaRoot ? top : leaf, catalog)) ?? [],
  );
}

function identityOf({ columns }: CatalogTable): string[] {
  return columns.flatMap(({ name, isIdentity }) => (isIdentity ? name : [])).sort();
}

function unmatched(patterns: readonly Pattern[], names: readonly string[]): string[] {
  return patterns
    .filter(({ matches }) => !names.some(matches))
    .map(({ setting, text }) => `The pattern ${text} of ${setting} matches nothing.`);
}
