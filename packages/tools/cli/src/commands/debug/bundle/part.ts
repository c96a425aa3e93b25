import { EXIT, explain } from '../../../cli-error.ts';
import { type JsonError, toJson } from '../../../output/json.ts';

/** The archive is built in memory. This is enough for the description of 40,000 partitions. */
export const PART_BYTES_MAX: number = 8 * 1024 * 1024;

/** One file of a debug bundle. */
export interface Part {
  /** ASCII, and at most 80 characters: a name in a tar file has 100. */
  readonly name: string;
  /** @param lacks reports what is missing from a text that is returned anyway */
  read(lacks: (message: string) => void): Promise<string>;
}

/** A part after it was read. It has no bytes if that failed. */
export interface CollectedPart {
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly problems: readonly JsonError[];
}

/** Reads a part. A failure becomes one of its problems. @throws after Ctrl-C, and for a bug */
export async function collect({ name, read }: Part): Promise<CollectedPart> {
  const problems: JsonError[] = [];
  const lacks = (message: string): void => void problems.push({ code: 'INCOMPLETE', message: withoutLogins(message) });
  try {
    const bytes = Buffer.from(withoutLogins(await read(lacks)));
    if (bytes.length <= PART_BYTES_MAX) return { name, bytes, problems };
    lacks(`only the first ${PART_BYTES_MAX} bytes are kept`);
    return { name, bytes: bytes.subarray(0, PART_BYTES_MAX), problems };
  } catch (error) {
    return { name, bytes: new Uint8Array(), problems: [...problems, problemOf(error)] };
  }
}

/** @throws the error itself after Ctrl-C, and for a bug */
export function problemOf(error: unknown): JsonError {
  const explained = explain(error);
  if (explained === undefined || explained.exitCode === EXIT.interrupted) throw error;
  return { code: explained.code, message: withoutLogins(explained.message) };
}

/** Returns one line of JSON for each item. */
export function jsonLines(items: readonly unknown[]): string {
  return items.map((item) => `${toJson(item)}\n`).join('');
}

/** A URL is no secret setting, but its user and its query may hold one. */
function withoutLogins(text: string): string {
  return text
    .replace(/(https?:\/\/)[^\s"/]{1,4096}@/gi, '$1(hidden)@')
    .replace(/(https?:\/\/[^\s"?]{1,4096})\?[^\s"\\]+/gi, '$1?(hidden)');
}
