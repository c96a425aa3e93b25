import { readFileSync, writeFileSync } from 'node:fs';
import { pageWith, type Section } from './results-page.ts';

/** `lacks`: the client does not have the feature. `untested`: this suite does not test it with the client. */
export type Outcome = 'passed' | 'failed' | 'lacks' | 'untested';

const MARKS: Readonly<Record<Outcome, string>> = {
  passed: 'yes',
  failed: 'FAILED',
  lacks: '–',
  untested: 'not tested',
};
/** Shown without an outcome: the client could not be installed, or the test did not run. */
const NOT_TRIED = 'not tried';

/** Results of each feature with each client. */
export class Table<ClientName extends string> {
  readonly #clients: readonly ClientName[];
  readonly #section: Section;
  readonly #outcomes = new Map<string, Map<ClientName, Outcome>>();
  readonly #versions = new Map<ClientName, string>();

  constructor(clients: readonly ClientName[], section: Section) {
    this.#clients = clients;
    this.#section = section;
  }

  version(client: ClientName, version: string): void {
    this.#versions.set(client, version);
  }

  /** Adds a row. Rows keep this order. */
  row(feature: string): void {
    this.#outcomes.set(feature, new Map());
  }

  note(feature: string, client: ClientName, outcome: Outcome): void {
    this.#outcomes.get(feature)?.set(client, outcome);
  }

  get isWhole(): boolean {
    const isGood = (outcome?: Outcome): boolean => outcome !== undefined && outcome !== 'failed';
    return [...this.#outcomes.values()].every((row) => this.#clients.every((client) => isGood(row.get(client))));
  }

  /** Returns the table as Markdown. */
  toString(): string {
    const rows = [
      ['', ...this.#clients],
      ['version', ...this.#clients.map((client) => this.#versions.get(client) ?? 'not installed')],
      ...[...this.#outcomes].map(([feature, row]) => [
        feature,
        ...this.#clients.map((client) => markOf(row.get(client))),
      ]),
    ];
    const lines = rows.map((cells) => `| ${cells.join(' | ')} |`);
    return [lines[0], `|${'---|'.repeat(this.#clients.length + 1)}`, ...lines.slice(1)].join('\n');
  }

  /**
   * Writes the table to the page.
   *
   * @throws if a feature failed or was not tested, because the page could not explain that
   */
  writeInto(file: string): void {
    if (!this.isWhole) throw new Error(`${file} was not changed: a feature failed or was not tested`);
    writeFileSync(file, pageWith(readFileSync(file, 'utf8'), { [this.#section]: this.toString() }));
  }
}

function markOf(outcome: Outcome | undefined): string {
  return outcome === undefined ? NOT_TRIED : MARKS[outcome];
}
