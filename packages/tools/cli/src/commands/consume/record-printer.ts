import { EXIT } from '../../cli-error.ts';
import type { Context, OpenListing } from '../../context.ts';
import { write } from '../../io.ts';
import { recordFormat } from '../../output/record-format.ts';
import { type JsonRecord, jsonLines, jsonRecord, type ShownRecord } from '../../output/record-json.ts';

/** Prints records as they arrive. */
export interface RecordPrinter {
  print(messages: readonly ShownRecord[]): Promise<void>;
  /** Returns the exit code. */
  end(): Promise<number>;
}

/** @param format value of `-f`; undefined prints each value on a line @throws CliError for an invalid format */
export function recordPrinter(context: Context, format: string | undefined): RecordPrinter {
  const render = recordFormat(format ?? '%v\n', { isTerminal: context.io.stdout.isTTY });
  if (context.options.output === 'table') {
    return {
      print: (messages) => write(context.io.stdout, render(messages)),
      end: () => Promise.resolve(EXIT.done),
    };
  }
  let listing: OpenListing<JsonRecord> | undefined;
  // Created at the first records or at the end, so that an earlier failure prints an error and not a list of records.
  const begun = (): OpenListing<JsonRecord> => (listing ??= context.listing({ kind: 'RecordList', columns: [] }));
  const print: RecordPrinter['print'] =
    context.options.output === 'jsonl'
      ? (messages) => write(context.io.stdout, jsonLines(messages))
      : (messages) => begun().add(messages.map(jsonRecord));
  return { print, end: () => begun().end() };
}
