import { isDeepStrictEqual } from 'node:util';
import type { Database } from '../sql/database.ts';
import { type CatalogTable, readCatalog, sqlName } from './catalog.ts';
import { type Coverage, type CoveredTable, checkHidden, nextCoverage, type Survey, withTruncate } from './coverage.ts';
import { type Pages, pagesOf, storedCoverage } from './coverage-pages.ts';
import { emptiedPartitions } from './emptied-partitions.ts';
import { checkTopics, findingsOf } from './findings.ts';
import type { Relation } from './pgoutput.ts';
import { type Cursor, isBegun, parseLsn } from './position.ts';
import { checkFirstStart, createPublication, harmedTables, tryToAlter } from './publication.ts';
import { routesOf } from './routes.ts';
import type { CaptureRules, Context } from './rules.ts';

/** The pause after a check is at least this many times its duration, so a large catalog is read less often. */
const PAUSE_FACTOR = 20;
const SENTENCES_SHOWN_MAX = 2;

/** Compares the tables with what the topics have, keeps the publication complete, and reports what it finds. */
export class TableWatch {
  readonly #database: Database;
  readonly #context: Context;
  readonly #rules: CaptureRules;
  readonly #version: number;
  #coverage: Coverage | undefined;
  /** The coverage in the last offset, and its first page. */
  #stored: Coverage | undefined;
  #firstPage: Pages['first'] = {};
  /** The tables of the last survey, by their OIDs. */
  #surveyed = new Map<number, CatalogTable>();
  /** The unread table of which an earlier run has delivered some rows. */
  #resumedOid: number | undefined;
  /** The first transaction that had not ended at the last check, if that has found partitions. */
  #checkedXid: number | undefined;
  #dueMs = 0;
  #isSurprised = false;

  constructor(database: Database, context: Context, rules: CaptureRules, version: number) {
    this.#database = database;
    this.#context = context;
    this.#rules = rules;
    this.#version = version;
  }

  get isDue(): boolean {
    return this.#isSurprised || performance.now() >= this.#dueMs;
  }

  get isStored(): boolean {
    return this.#coverage === this.#stored;
  }

  /** The tables with rows to read. */
  get unread(): readonly CoveredTable[] {
    return this.#coverage?.tables.filter(({ unread }) => unread.length > 0) ?? [];
  }

  /** Prepares the publication for a connector without an offset. Returns whether it was created. */
  async begin(): Promise<boolean> {
    const survey = await this.#survey();
    checkFirstStart(survey);
    if (survey.catalog.publication === null) await createPublication(this.#database, survey);
    const failure = await this.check({ cursor: { table: 0 } });
    if (failure !== undefined) throw failure;
    return survey.catalog.publication === null;
  }

  /** Continues with the stored coverage. The tables before the cursor are read. */
  resume(catchUp: Cursor | undefined): void {
    this.#coverage = storedCoverage(this.#context, this.#rules.topicPrefix);
    const xid = this.#context.offset({ server: this.#rules.topicPrefix })?.['checked_xid'];
    this.#checkedXid = typeof xid === 'number' ? xid : undefined;
    this.#resumedOid = catchUp?.table;
    this.markRead(this.unread.flatMap(({ oid, unread }) => (oid < (catchUp?.table ?? 0) ? unread : [])));
  }

  /**
   * Returns why the task must stop. Store the offsets first: they say which rows to read when that is mended.
   *
   * @param start only at the start of the task, with the cursor of the first snapshot
   */
  async check(start?: { readonly cursor: Cursor | undefined }): Promise<Error | undefined> {
    const rules = this.#rules;
    const { name } = rules.publication;
    let startMs = performance.now();
    let survey = await this.#survey();
    if (survey.catalog.publication === null) {
      return new Error(
        `The publication "${name}" is gone, so changes are missing. Drop the slot and delete the offsets.`,
      );
    }
    const added = new Map(survey.routes.flatMap(({ table, isToPublish }) => (isToPublish ? [[table.oid, table]] : [])));
    for (const table of added.values()) await tryToAlter(this.#database, name, 'ADD', table);
    const harmed = harmedTables(survey);
    for (const table of harmed) await tryToAlter(this.#database, name, 'DROP', table);
    if (added.size + harmed.length > 0) {
      startMs = performance.now();
      survey = await this.#survey();
    }

    const last = this.#coverage;
    const partitioned = this.#stopsAtGaps ? survey.routes.filter(({ table }) => !table.hasFile) : [];
    const emptied = await emptiedPartitions(this.#database, partitioned, { coverage: last, xid: this.#checkedXid });
    this.#checkedXid = partitioned.length > 0 ? survey.catalog.xid : undefined;
    const { coverage, news, failure } = nextCoverage(
      last,
      { ...survey, emptied },
      {
        // Without a stored coverage the offset is from an earlier version, or from an operator.
        isSettled: ({ oid }) =>
          (start?.cursor !== undefined && !isBegun(start.cursor, oid)) || (last === undefined && !added.has(oid)),
        // The rows of a table that is younger than the connector are changes, which each mode delivers.
        isWanted: (table) => rules.isInSnapshot(table) || (last !== undefined && table.oid > last.oidMax),
      },
    );
    if (!isDeepStrictEqual(coverage, last)) this.#coverage = coverage;
    for (const [kind, sentences] of Object.entries({ ...findingsOf(survey.catalog, survey.routes, rules), ...news })) {
      const count = sentences.length > SENTENCES_SHOWN_MAX ? `The first of ${sentences.length} cases: ` : '';
      this.#context.warn(kind, count + sentences.slice(0, SENTENCES_SHOWN_MAX).join(' ') || undefined);
    }
    this.#dueMs = startMs + Math.max(rules.checkIntervalMs, PAUSE_FACTOR * (performance.now() - startMs));
    return failure === undefined ? undefined : new Error(failure);
  }

  /** Throws if rows have left a table without events, unless that is accepted. Call it after the offsets are stored. */
  passGaps(streamedLsn: bigint): void {
    const gaps = (this.#coverage?.tables.flatMap((table) => table.gaps) ?? []).filter(
      ({ lsn }) => lsn === undefined || parseLsn(lsn) <= streamedLsn,
    );
    if (gaps.length === 0) return;
    if (this.#stopsAtGaps) this.#rules.stopAt(gaps);
    this.#update((table) => ({ ...table, gaps: table.gaps.filter((gap) => !gaps.includes(gap)) }));
  }

  /** Takes a TRUNCATE of the stream. */
  noticeTruncate(oid: number, lsn: bigint): void {
    if (this.#surveyed.get(oid)?.hasFile === false)
      this.#update((table) => (table.oid === oid ? withTruncate(table, lsn) : table));
  }

  /** Throws if the names that `notice` has seen would mix or expose data. It changes nothing, so a snapshot may call it. */
  async guard(): Promise<void> {
    if (this.#isSurprised) await this.#survey();
  }

  /** Takes a table as the stream or a snapshot describes it. New names need a check before their events leave. */
  notice(
    relation: Pick<Relation, 'oid' | 'schema' | 'name'> & { readonly columns: readonly { name: string }[] },
  ): void {
    const surveyed = this.#surveyed.get(relation.oid);
    const names = new Set(surveyed?.columns.map(({ name }) => name));
    const isKnown =
      surveyed && sqlName(surveyed) === sqlName(relation) && relation.columns.every(({ name }) => names.has(name));
    if (!isKnown && this.#rules.isCaptured(relation)) this.#isSurprised = true;
    const covered = this.#coverage?.tables.find(({ oid }) => oid === relation.oid);
    if (covered === undefined || sqlName(covered) === sqlName(relation)) return;
    // Its topic misses these changes, and the old name may be back before the next check.
    const hasRows = covered.unread.length < Object.keys(covered.stamps).length || covered.oid === this.#resumedOid;
    if (hasRows) this.forget((table) => table === covered);
  }

  /** Makes the next check read these tables again. */
  forget(isMissed: (table: CoveredTable) => boolean): void {
    this.#update((table) => (isMissed(table) ? { ...table, stamps: {}, unread: [] } : table));
  }

  /** Notes that the rows of these parts are delivered. */
  markRead(parts: readonly number[]): void {
    const read = new Set(parts);
    if (read.size > 0) this.#update((table) => ({ ...table, unread: table.unread.filter((oid) => !read.has(oid)) }));
  }

  /** Has the rows of all tables read again. */
  markAllUnread(): void {
    this.#update((table) =>
      this.#rules.isInSnapshot(table) ? { ...table, unread: Object.keys(table.stamps).map(Number) } : table,
    );
  }

  /** Returns the pages that the next offset must have. */
  takePages(): Pages {
    const checked = this.#checkedXid === undefined ? {} : { checked_xid: this.#checkedXid };
    if (this.#coverage === undefined || this.isStored) return { first: { ...this.#firstPage, ...checked }, others: [] };
    const pages = pagesOf(this.#coverage, this.#rules.topicPrefix);
    this.#stored = this.#coverage;
    this.#firstPage = pages.first;
    return { ...pages, first: { ...pages.first, ...checked } };
  }

  get #stopsAtGaps(): boolean {
    return !this.#rules.skipped.some((operation) => operation === 't' || operation === 'd');
  }

  #update(change: (table: CoveredTable) => CoveredTable): void {
    this.#coverage &&= { ...this.#coverage, tables: this.#coverage.tables.map(change) };
  }

  async #survey(): Promise<Survey> {
    const rules = this.#rules;
    const catalog = await readCatalog(this.#database, this.#version, rules.publication.name);
    const survey = { catalog, routes: routesOf(catalog, rules), rules };
    checkTopics(survey.routes, rules);
    checkHidden(this.#coverage, survey);
    this.#surveyed = new Map(catalog.tables.map((table) => [table.oid, table]));
    this.#isSurprised = false;
    return survey;
  }
}
