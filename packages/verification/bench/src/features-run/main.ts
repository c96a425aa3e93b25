/**
 * The process of one side of a row. Arguments: the group, the row, `ways` or `peers`, and the name of the load. It
 * answers each size with the figures of a pass. A failure ends it.
 */

import type { Pass, Row } from './row.ts';
import { type FromLoad, provide, type ToLoad } from './services.ts';
import { fail } from './steps.ts';

const [group, row, kind, name = ''] = process.argv.slice(2);
let pass: Pass | undefined;

process.on('message', (message: ToLoad) =>
  'size' in message ? void answer(message.size).catch(fail) : provide(message.name, message.service),
);
process.on('disconnect', () => process.exit(1));

async function answer(size: number): Promise<void> {
  pass ??= await setUp();
  process.send?.({ figures: await pass(size) } satisfies FromLoad);
}

async function setUp(): Promise<Pass> {
  const { ROWS }: { ROWS: readonly Row[] } = await import(`./rows/${group}.ts`);
  const load = ROWS.find((each) => each.name === row)?.[kind === 'ways' ? 'ways' : 'peers'][name];
  if (load === undefined) throw new Error(`${group}.${row} has no load "${name}"`);
  return await load();
}
