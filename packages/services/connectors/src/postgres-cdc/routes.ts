/** Decides for each table that the settings want whether the stream has its changes, and under which name. */

import { getOrCreate } from '@moldau/base';
import { type Catalog, type CatalogTable, sqlName } from './catalog.ts';
import { identityProblem } from './identity.ts';
import type { CaptureRules } from './rules.ts';

/** A table that has a topic, or should have one. */
export interface Route {
  readonly table: CatalogTable;
  /** Its lowest partitions, or the table itself. */
  readonly parts: readonly Part[];
  /** Whether the connector should add it to the publication. */
  readonly isToPublish: boolean;
  /** Why the stream lacks changes of it. */
  readonly gap: Gap | undefined;
}

export interface Part {
  readonly leaf: CatalogTable;
  /** From the root of its partitions down to the leaf. */
  readonly chain: readonly CatalogTable[];
  /** The end of the chain, from the first table that is in the publication. Empty if the stream lacks the leaf. */
  readonly published: readonly CatalogTable[];
}

interface Gap {
  readonly kind: 'misnamed' | 'unlogged' | 'unpublished' | 'unpublishable';
  readonly text: string;
}

/** Returns the routes of the captured tables. */
export function routesOf(catalog: Catalog, rules: CaptureRules): Route[] {
  const streamedAs = ({ published }: Part): CatalogTable | undefined =>
    published.at(catalog.publication?.isViaRoot ? 0 : -1);
  const wantedAs = (part: Part): CatalogTable | undefined => {
    const streamed = streamedAs(part);
    if (streamed !== undefined && rules.isCaptured(streamed)) return streamed;
    if (streamed !== undefined && rules.isExcluded(streamed)) return undefined;
    // To exclude a table excludes its partitions.
    const first = part.chain.find((table) => rules.isCaptured(table) || rules.isExcluded(table));
    return first !== undefined && rules.isCaptured(first) ? first : undefined;
  };
  const byTable = new Map<CatalogTable | undefined, Part[]>();
  for (const part of partsOf(catalog)) getOrCreate(byTable, wantedAs(part), () => []).push(part);
  return [...byTable].flatMap(([table, parts]): Route[] => {
    if (table === undefined) return [];
    const other = parts.map(streamedAs).find((streamed) => streamed !== undefined && streamed !== table);
    if (other === undefined) return [{ table, parts, ...standingOf({ table, parts }, catalog, rules) }];
    const text =
      `The publication sends the changes of ${sqlName(table)} as those of ${sqlName(other)}, which is not captured. ` +
      'Change its option publish_via_partition_root, or table.include.list.';
    const lost = parts.map((part) => ({ ...part, published: [] }));
    return [{ table, parts: lost, isToPublish: false, gap: { kind: 'misnamed', text } }];
  });
}

/** Returns a part for each table of the database that has no partitions. */
export function partsOf({ tables }: Catalog): Part[] {
  const byOid = new Map(tables.map((table) => [table.oid, table]));
  const parentOf = ({ parent }: CatalogTable): CatalogTable | undefined =>
    parent?.isPartition ? byOid.get(parent.oid) : undefined;
  const parents = new Set(tables.map(parentOf));
  return tables
    .filter((table) => !parents.has(table))
    .map((leaf) => {
      const chain = [leaf];
      for (let above = parentOf(leaf); above !== undefined; above = parentOf(above)) chain.unshift(above);
      const first = chain.findIndex(({ membership }) => membership !== null);
      return { leaf, chain, published: first < 0 || leaf.kind !== 'logged' ? [] : chain.slice(first) };
    });
}

function standingOf(
  { table, parts }: Pick<Route, 'table' | 'parts'>,
  catalog: Catalog,
  rules: CaptureRules,
): Pick<Route, 'isToPublish' | 'gap'> {
  const gap = (kind: Gap['kind'], text: string) => ({ isToPublish: false, gap: { kind, text } });
  const logged = parts.filter(({ leaf }) => leaf.kind === 'logged');
  if (logged.every(({ published }) => published.length > 0)) {
    const silent = parts.find(({ leaf }) => leaf.kind !== 'logged')?.leaf;
    if (silent === undefined) return { isToPublish: false, gap: undefined };
    return gap(
      'unlogged',
      `The table ${sqlName(silent)} is ${silent.kind}, so the WAL lacks its changes. Make it a logged table, or exclude it.`,
    );
  }
  const missing = `The table ${sqlName(table)} is not in the publication.`;
  if (rules.publication.mode !== 'filtered') return gap('unpublished', `${missing} Add it, or exclude it.`);
  const problem = [...logged.map(({ leaf }) => leaf), table]
    .map((each) => identityProblem(each, table, catalog))
    .find(Boolean);
  if (problem !== undefined) return gap('unpublishable', `${missing} ${problem} Or exclude it.`);
  if (table.isOwned && catalog.publication?.mayAlter !== false) return { isToPublish: true, gap: undefined };
  return gap('unpublishable', `${missing} Only the owner of both can add it, on the primary. Add it, or exclude it.`);
}
