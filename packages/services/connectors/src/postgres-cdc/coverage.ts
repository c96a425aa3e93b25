/**
 * Which rows the topics have. The stream says nothing when a table is replaced, published, renamed or attached, so the
 * connector remembers how each part of a table reached the stream. A part that now reaches it in another way may have
 * changed unseen, and its rows are read. Rows that have left with a part cannot be named, so they are a gap.
 *
 * This costs a query of the catalog each 10 s, and up to 3 kB in each offset. Event triggers would need a superuser,
 * and run in the application's transactions. Failing at each change would cost a snapshot of all tables. Debezium's
 * signals need a table to write to, and a person who notices the gap.
 */

import { hash } from 'node:crypto';
import { type Gap, gapAt } from '../services/gap.ts';
import { type Catalog, type CatalogTable, sqlName } from './catalog.ts';
import { type Findings, lackingOperations, lackingText } from './findings.ts';
import { parseLsn } from './position.ts';
import type { Part, Route } from './routes.ts';
import { type CaptureRules, dottedName, type Named } from './rules.ts';

export interface Coverage {
  /** A table with a higher OID was created later. */
  readonly oidMax: number;
  /** Operations that the publication left out from the start. */
  readonly lacking: readonly string[];
  readonly tables: readonly CoveredTable[];
}

export interface CoveredTable extends Named {
  readonly oid: number;
  /** A hash of its columns. */
  readonly shape: string;
  /** The names of its masked and excluded columns, by their numbers. */
  readonly hidden: Readonly<Record<string, string>>;
  /** How each part reaches the stream, by its OID. Empty while none does. */
  readonly stamps: Readonly<Record<string, string>>;
  /** The file of each part that has been rewritten, by its OID. */
  readonly files: Readonly<Record<string, number>>;
  /** Whether the stream has had a TRUNCATE of it since the last check. */
  readonly isTruncated: boolean;
  /** The parts whose rows are still to be read. */
  readonly unread: readonly number[];
  /** Losses of rows that are not accepted yet. The catalog does not show them for long. */
  readonly gaps: readonly TableGap[];
}

interface TableGap extends Gap {
  /** Up to this position the stream may still have a TRUNCATE of the whole table, which explains it. */
  readonly lsn?: string | undefined;
}

export interface Survey {
  readonly catalog: Catalog;
  readonly routes: readonly Route[];
  readonly rules: CaptureRules;
}

export interface ReadPolicy {
  /** Whether its rows need no reading, because the first snapshot has them. */
  isSettled(table: CatalogTable): boolean;
  /** Whether its rows are wanted if its name is new. */
  isWanted(table: CatalogTable): boolean;
}

/** Names that are remembered after their tables are gone, in case they come back. */
const GONE_TABLES_MAX = 100;

/** Returns the coverage after a survey, what has happened since the last, and why the task must stop. */
export function nextCoverage(
  last: Coverage | undefined,
  { catalog, routes, rules, emptied }: Survey & { readonly emptied: ReadonlySet<number> },
  policy: ReadPolicy,
): { coverage: Coverage; news: Findings; failure: string | undefined } {
  const known = new Map(last?.tables.map((table) => [sqlName(table), table]));
  const lacking = lackingOperations(catalog, rules);
  const dropped = lacking.find((operation) => last?.lacking.includes(operation) === false);
  let failure = dropped && lackingText(dropped);
  const news: Record<string, string[]> = {};
  const tables: CoveredTable[] = [];

  for (const route of dropped === undefined ? routes : []) {
    const { table } = route;
    const name = sqlName(table);
    const old = known.get(name);
    if (isFatal(route, old, { catalog, rules })) failure ??= route.gap?.text;
    const parts = route.parts.filter(({ published }) => published.length > 0);
    if (parts.length === 0) continue;
    known.delete(name);
    const unseen = policy.isSettled(table) ? [] : parts.filter((part) => isUnseen(part, { table, old, last }));
    const isRead = old !== undefined || policy.isWanted(table);
    const columns = table.columns.map(({ number, name, type }) => [number, name, type]);
    const shape = hash('sha256', columns.join(), 'base64').slice(0, 8);
    const stamps = Object.fromEntries(parts.map((part) => [part.leaf.oid, stampOf(part)]));
    const now: CoveredTable = {
      ...{ schema: table.schema, name: table.name, oid: table.oid },
      shape,
      hidden: Object.fromEntries(
        table.columns
          .filter(({ name }) => rules.isColumnHidden(dottedName(table, name)))
          .map(({ number, name }) => [number, name]),
      ),
      stamps,
      files: Object.fromEntries(parts.flatMap(({ leaf }) => (leaf.file === null ? [] : [[leaf.oid, leaf.file]]))),
      isTruncated: false,
      unread: isRead ? unseen.map(({ leaf }) => leaf.oid) : [],
      gaps:
        old === undefined || policy.isSettled(table)
          ? []
          : [...old.gaps, ...gapsOf(old, { table, parts, shape, stamps }, { emptied, lsn: catalog.lsn })],
    };
    tables.push(now);
    if (!isRead && unseen.length > 0)
      news['not read'] = [
        `The table ${name} is captured without the rows that it had, as the settings of the snapshot say.`,
      ];
    if (old !== undefined) Object.assign(news, newsOf(old, now));
  }

  const gone = [...known.values()].map((table) => ({ ...table, stamps: {}, unread: [] }));
  const coverage = {
    oidMax: catalog.tables.at(-1)?.oid ?? 0,
    lacking: lacking.filter((operation) => last?.lacking.includes(operation) !== false),
    tables: [...tables, ...(failure === undefined ? gone.slice(0, GONE_TABLES_MAX) : gone)],
  };
  return { coverage, news, failure };
}

/** Throws if a masked or excluded column has got a name under which the settings show it. */
export function checkHidden(last: Coverage | undefined, { routes, rules }: Survey): void {
  const owners = new Map(
    last?.tables
      .toReversed()
      .flatMap((table) => [table.oid, ...Object.keys(table.stamps)].map((oid) => [Number(oid), table])),
  );
  for (const { table, parts } of routes) {
    const streamed = parts.filter(({ published }) => published.length > 0);
    const chain = streamed[0]?.chain ?? [];
    const formers = new Set(streamed.flatMap(({ leaf }) => [table, leaf]).flatMap(({ oid }) => owners.get(oid) ?? []));
    for (const { name, number } of table.columns) {
      const own = dottedName(table, name);
      const hidden = [
        ...chain.slice(0, chain.indexOf(table)).map((above) => dottedName(above, name)),
        ...[...formers].map((former) =>
          dottedName(former, (former.oid === table.oid && former.hidden[number]) || name),
        ),
      ].find((other) => other !== own && rules.isColumnHidden(other));
      if (hidden === undefined || rules.isColumnHidden(own) || !rules.isColumnWanted(own)) continue;
      throw new Error(
        `The settings hide the column ${hidden}, but its values now arrive as ${own}. Hide that name too, or remove the first.`,
      );
    }
  }
}

/** A topic that has had events must not fall silent. A new table must not stop the capture of the others. */
function isFatal(
  { table, gap, parts }: Route,
  old: CoveredTable | undefined,
  { catalog, rules }: Omit<Survey, 'routes'>,
): boolean {
  if (gap === undefined || old === undefined) return gap?.kind === 'misnamed';
  // The connector has taken it out for the application's sake, warns of that, and will put it back.
  if (gap.kind === 'unpublishable' && old.oid === table.oid && catalog.publication?.isManaged) return false;
  const isDeselected = gap.kind === 'unpublished' && old.oid === table.oid && !rules.hasIncludeList;
  return !isDeselected && parts.every(({ published }) => published.length === 0);
}

function stampOf({ published: [top, ...below] }: Part): string {
  return [top?.membership, ...below.map(({ parent }) => parent?.xid)].join();
}

/** Whether a part may have rows that the topic lacks. */
function isUnseen(
  part: Part,
  { table, old, last }: { table: CatalogTable; old: CoveredTable | undefined; last: Coverage | undefined },
): boolean {
  const {
    leaf,
    published: [top, ...below],
  } = part;
  const isSame = old?.oid === table.oid && Object.keys(old.stamps).length > 0;
  if (isSame && old.stamps[leaf.oid] === stampOf(part)) return old.unread.includes(leaf.oid);
  // The stream has all rows of a table that was created in its published place.
  const isNew = leaf.oid > Math.max(last?.oidMax ?? Number.POSITIVE_INFINITY, Number(top?.membership));
  return !(isNew && [leaf, ...below, ...(isSame ? [] : [table])].every(({ isAsCreated }) => isAsCreated));
}

/** Returns a gap if rows have left the table without events. */
function gapsOf(
  old: CoveredTable,
  { table, parts, shape, stamps }: Pick<Route, 'table' | 'parts'> & Pick<CoveredTable, 'shape' | 'stamps'>,
  { emptied, lsn }: { readonly emptied: ReadonlySet<number>; readonly lsn: string },
): TableGap[] {
  const gap = (cause: string): Gap =>
    gapAt(
      [old.oid, old.stamps, old.files, stamps],
      `The table ${sqlName(table)} ${cause}. The rows that are gone have no delete events, so delete them in each copy. ` +
        'If copies may always keep such rows, set skipped.operations=t.',
    );
  if (old.oid !== table.oid) return [gap('was replaced')];
  // A partitioned table without partitions is a part, and is only in the chains once it has some.
  const present = new Set(parts.flatMap(({ chain }) => chain.map(({ oid }) => String(oid))));
  if (Object.keys(old.stamps).some((oid) => !present.has(oid))) return [gap('has lost a partition')];
  if (wasAway(old, stamps)) return [gap('was not published under this name for a time')];
  const leaves = parts.map(({ leaf }) => leaf).filter(({ oid, hasFile }) => hasFile && oid in old.stamps);
  const first = leaves.find(({ oid }) => emptied.has(oid));
  // A TRUNCATE of the whole table has an event, and a new type of a column writes all rows anew.
  const isExplained = (old.isTruncated || old.shape !== shape) && leaves.every(({ oid }) => emptied.has(oid));
  if (first === undefined || isExplained) return [];
  const cause = `has a truncated partition, ${sqlName(first)}, unless VACUUM FULL or the like has rewritten that while it had no older rows`;
  return [{ ...gap(cause), lsn }];
}

/** Notes the event of a TRUNCATE. It explains the gap of the first check after it, which may be still to come. */
export function withTruncate(table: CoveredTable, lsn: bigint): CoveredTable {
  const explained = table.gaps.find((gap) => gap.lsn !== undefined && parseLsn(gap.lsn) >= lsn);
  return explained
    ? { ...table, gaps: table.gaps.filter((gap) => gap !== explained) }
    : { ...table, isTruncated: true };
}

/** Whether the stream may have lacked changes of a part. */
function wasAway(old: CoveredTable, stamps: CoveredTable['stamps']): boolean {
  const before = Object.entries(old.stamps);
  return before.length === 0 || before.some(([oid, stamp]) => (stamps[oid] ?? stamp) !== stamp);
}

function newsOf(old: CoveredTable, now: CoveredTable): Findings {
  const name = sqlName(now);
  const oids = Object.keys(old.stamps).filter((oid) => oid in now.stamps);
  if (old.oid !== now.oid || wasAway(old, now.stamps)) {
    return {
      replaced: [
        `The table ${name} was replaced or not published for a time. The topic gets its rows, but no deletes for those that are gone.`,
      ],
    };
  }
  return {
    ...(old.shape !== now.shape && {
      altered: [`The columns of ${name} have changed. The topic has each row in its old form until the row changes.`],
    }),
    // The catalog does not say which command it was. To read the rows after each VACUUM FULL would flood the topic.
    ...(oids.some((oid) => now.files[oid] !== old.files[oid]) && {
      rewritten: [
        `The table ${name} was rewritten. VACUUM FULL and CLUSTER do no harm, and TRUNCATE has an event. ` +
          'If the table was unlogged for a time, or ALTER TABLE has changed values, start once with snapshot.mode=always.',
      ],
    }),
  };
}
