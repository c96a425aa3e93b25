import { isStringifiable, printableLines } from '@moldau/base';

/** One failure, in JSON output. */
export interface JsonError {
  readonly code: string;
  readonly message: string;
  readonly hint?: string;
  /** The item that failed, if the command had several. */
  readonly name?: string;
}

/**
 * Converts a value to JSON. 64-bit numbers are numbers while JavaScript represents them exactly, and strings above
 * that.
 */
export function toJson(value: unknown, indent?: number): string {
  const json = JSON.stringify(value, withBigints, indent);
  // JSON itself escapes only the control characters of ASCII.
  return printableLines(json);
}

/** The document that every command prints with `-o json`, also after a failure. */
export function envelope(kind: string, items: readonly unknown[], errors: readonly JsonError[] = []): string {
  const parts = new EnvelopeParts(kind);
  return parts.items(items) + parts.end(errors);
}

/** The same document in parts, because a topic or a segment may be larger than the memory. */
export class EnvelopeParts {
  readonly #kind: string;
  #begun = false;
  #hasItems = false;

  constructor(kind: string) {
    this.#kind = kind;
  }

  items(items: readonly unknown[]): string {
    let text = this.#begun ? '' : `{\n  "apiVersion": "v1",\n  "kind": ${toJson(this.#kind)},\n  "items": [`;
    this.#begun = true;
    for (const item of items) {
      text += `${this.#hasItems ? ',' : ''}\n    ${indentJson(item, '    ')}`;
      this.#hasItems = true;
    }
    return text;
  }

  /** Call this once, after at least one call of {@link items}. */
  end(errors: readonly JsonError[]): string {
    return `${this.#hasItems ? '\n  ' : ''}],\n  "errors": ${indentJson(errors, '  ')}\n}\n`;
  }
}

/** Returns JSON with each line indented. That changes no string, because JSON escapes their line ends. */
function indentJson(value: unknown, indent: string): string {
  return toJson(value, 2).replaceAll('\n', `\n${indent}`);
}

function withBigints(this: Readonly<Record<string, unknown>>, name: string, converted: unknown): unknown {
  if (typeof converted === 'bigint') return bigintJson(converted);
  // The `toJSON` of the client's results has made strings of their offsets.
  return isStringifiable(this[name]) ? this[name] : converted;
}

export function bigintJson(value: bigint): number | string {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : String(value);
}
