import type { Isolation } from '@moldau/client';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { InternalOptions } from '../../input/allow-internal.ts';
import { type KeyOptions, keyOfOptions } from '../../input/key.ts';
import { parseStartOffset } from '../../input/start-offset.ts';
import { placesToRead } from '../../partitions/record-places.ts';
import { consumeAsMember, placesOfGroup } from './consume-group.ts';
import { consumeKey } from './consume-key.ts';
import { printPlaces } from './print-places.ts';
import { recordPrinter } from './record-printer.ts';

export interface ConsumeOptions extends KeyOptions, InternalOptions {
  readonly after?: string;
  readonly last?: boolean;
  readonly offset: string;
  readonly count?: number;
  readonly partitions?: readonly number[];
  readonly untilEnd?: boolean;
  readonly format?: string;
  readonly group?: string;
  readonly isolation: Isolation;
  readonly rack?: string;
}

/** Prints records until `count`, until the log end offsets at the start of the command, or until Ctrl-C. */
export async function consume(context: Context, topics: readonly string[], options: ConsumeOptions): Promise<number> {
  const { count, untilEnd = false, format, group } = options;
  context.io.endWithReader?.();
  const { output } = context.options;
  if (output === 'json' && count === undefined && !untilEnd && options.last !== true) {
    throw usageError('-o json prints one document and needs an end', 'use -o jsonl, or add -n N or --until-end');
  }
  if (format !== undefined && output !== 'table') throw usageError('-f and -o cannot be used together');
  const key = keyOfOptions(options);
  if (key !== undefined) return await consumeKey(context, topics, key, options);
  if ((options.after ?? options.last) !== undefined) throw usageError('--after and --last need -k');
  if (group !== undefined && context.options.dryRun !== true)
    return await consumeAsMember(context, topics, { ...options, group });
  const start = parseStartOffset(options.offset, Date.now());
  const printer = recordPrinter(context, format);
  const places =
    group === undefined
      ? await placesToRead(context, topics, start, options)
      : await placesOfGroup(context, topics, { ...options, group });
  const isFromFirst = group === undefined && start.kind !== 'offset';
  return await printPlaces(context, places, printer, { ...options, isFromFirst });
}
