/** The result of a benchmark. The first cell of a row is its name. */
export interface Table {
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** Sentences that limit the figures. */
  readonly notes?: readonly string[];
  /** Why figures are missing. The performance page takes no such table. */
  readonly failures?: readonly string[];
}

/** Returns Markdown whose columns also line up in a terminal. */
export function markdownOf({ head, rows, notes = [], failures = [] }: Table): string {
  const widths = head.map((_, index) => Math.max(3, ...[head, ...rows].map((row) => row[index]?.length ?? 0)));
  const lines = [head, widths.map((width) => '-'.repeat(width)), ...rows].map(
    (row) => `| ${widths.map((width, index) => (row[index] ?? '').padEnd(width)).join(' | ')} |\n`,
  );
  const remarks = [...failures, ...notes].map((remark) => `- ${remark}\n`);
  return `${lines.join('')}${remarks.length > 0 ? '\n' : ''}${remarks.join('')}`;
}

/** Prints the table. If `npm run bench -- page` has started this process, it also gets the table. */
export async function printTable(table: Table): Promise<void> {
  await new Promise((resolve) => process.stdout.write(`\n${markdownOf(table)}`, resolve));
  if (process.connected) await new Promise((resolve) => process.send?.(table, resolve));
}
