const ESCAPE = '\u001b[';
const ROWS_DEFAULT = 24;

/** Redraws lines in place on a terminal. */
export class Screen {
  readonly #out: NodeJS.WriteStream;
  readonly #showCursor = (): void => void this.#out.write(`${ESCAPE}?25h`);
  #height = 0;

  constructor(out: NodeJS.WriteStream) {
    this.#out = out;
    // Hides the cursor, which would jump about. It is shown again however this process ends.
    out.write(`${ESCAPE}?25l`);
    process.once('exit', this.#showCursor);
  }

  draw(lines: readonly string[]): void {
    // Line wrapping is off while drawing, because a wrapped line would make the number of lines to move up wrong. Some
    // terminals report that they have no rows.
    const rows = lines.slice(0, (this.#out.rows || ROWS_DEFAULT) - 1);
    const back = this.#height > 0 ? `${ESCAPE}${this.#height}A` : '';
    const body = rows.map((line) => `${line}${ESCAPE}K\n`).join('');
    this.#out.write(`${ESCAPE}?7l${back}\r${body}${ESCAPE}J${ESCAPE}?7h`);
    this.#height = rows.length;
  }

  close(): void {
    process.off('exit', this.#showCursor);
    this.#showCursor();
  }
}
