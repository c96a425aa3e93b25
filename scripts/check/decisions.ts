/** Checks of docs/decisions: its index, its table of libraries, and the citations of its numbers. */
import path from 'node:path';

export const DECISIONS_INDEX = 'docs/decisions/README.md';
export const LIBRARIES_TABLE = 'docs/decisions/libraries.md';

/** What the index and the table of libraries list. */
export class Decisions {
  readonly #pages: readonly string[];
  readonly #numbers: readonly number[];
  readonly #libraries: readonly string[];

  constructor({ index, table }: { readonly index: string; readonly table: string }) {
    const items = [...index.matchAll(/^- \[(\d+)?.+?\]\(([^)#]+)(?:#[^)]*)?\)/gm)];
    const rows = [...table.matchAll(/^\| \[?(\d+)[^|]*\|([^|]+)\|/gm)];
    this.#pages = items.map(([, , link = '']) => path.posix.join(DECISIONS_INDEX, '..', link));
    this.#numbers = [...items, ...rows].flatMap(([, number]) => (number === undefined ? [] : Number(number)));
    this.#libraries = rows.flatMap(([, , cell = '']) => cell.match(/`[^`]+`/g) ?? []);
  }

  hasLibrary(name: string): boolean {
    return this.#libraries.includes(`\`${name}\``);
  }

  /** Returns an error if the file is a decision that the index lacks, and one for each unknown number that it cites. */
  check(file: string, text: string): string[] {
    const isUnlisted = file.startsWith('docs/decisions/') && file !== DECISIONS_INDEX && !this.#pages.includes(file);
    const unknown = [...text.matchAll(/\b[Dd]ecision (\d+)\b/g)]
      .map(([, number]) => Number(number))
      .filter((number) => !this.#numbers.includes(number));
    return [
      ...(isUnlisted ? [`is not in ${DECISIONS_INDEX}: add a line "- [Title](${path.posix.basename(file)})"`] : []),
      ...unknown.map(
        (number) => `cites decision ${number}, which neither ${DECISIONS_INDEX} nor ${LIBRARIES_TABLE} has`,
      ),
    ];
  }
}
