import { setTimeout as delay } from 'node:timers/promises';
import { printable } from '@moldau/base';
import { DATA_DEFAULT, findLog, LogReader } from '@moldau/local-cluster';
import { EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { write } from '../../io.ts';

export interface LogsOptions {
  readonly data?: string;
  readonly lines: number;
  readonly follow?: boolean;
}

const FOLLOW_MS = 200;

/** Prints the end of a log of the local cluster, and with `follow` its new lines until Ctrl-C. @throws DevError */
export async function logs(context: Context, node: string | undefined, options: LogsOptions): Promise<number> {
  const { io } = context;
  const reader = new LogReader(findLog(options.data ?? DATA_DEFAULT, node));
  const listing =
    context.options.output === 'table' ? undefined : context.listing({ kind: 'DevLogLineList', columns: [] });
  const show = async (lines: readonly string[]): Promise<void> => {
    if (listing !== undefined) await listing.add(lines.map((line) => ({ line })));
    else await write(io.stdout, lines.map((line) => `${printable(line)}\n`).join(''));
  };
  io.endWithReader?.();
  await show((await reader.next()).slice(-options.lines));
  while (options.follow === true && !io.interrupted().aborted) {
    await delay(FOLLOW_MS);
    await show(await reader.next());
  }
  return (await listing?.end()) ?? EXIT.done;
}
