import { SchemaError } from '../errors.ts';
import { SCHEMA_LENGTH_MAX } from '../limits.ts';
import type { NumberRange } from './declarations.ts';

/** The indented text of a .proto file while it is printed. */
export class Lines {
  text = '';
  indent = '';
  #isAtStart = true;

  /** Adds to the current line. A part that ends with a line feed ends it. @throws SchemaError if the text is too long */
  add(part: string): void {
    this.text += this.#isAtStart ? this.indent + part : part;
    this.#isAtStart = part.endsWith('\n');
    if (this.text.length > SCHEMA_LENGTH_MAX)
      throw new SchemaError(`The formatted schema has more than ${SCHEMA_LENGTH_MAX} characters.`);
  }

  indented(body: () => void): void {
    this.indent += '  ';
    body();
    this.indent = this.indent.slice(2);
  }
}

export function rangeText({ first, last }: NumberRange, max: number): string {
  return first === last ? String(first) : `${first} to ${last === max ? 'max' : last}`;
}
