/** Returns a table in Markdown, without the columns that have no content. Without rows, it returns the empty text. */
export function table(headers: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return '';
  const used = (cells: readonly string[]): string[] => cells.filter((_, at) => rows.some((row) => row[at] !== ''));
  const line = (cells: readonly string[]): string =>
    `| ${used(cells)
      .map((cell) => cell.replaceAll('|', '\\|'))
      .join(' | ')} |`;
  return [line(headers), `|${'---|'.repeat(used(headers).length)}`, ...rows.map(line)].join('\n');
}

/** Returns a cell with each name as code. */
export const quoted = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(', ');
