import { isDeepStrictEqual } from 'node:util';
import { counted } from '@moldau/base';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { isObject, jsonOf, listIn, type Rest, type RestOptions, restClient, textIn, valueIn } from './rest-client.ts';

interface Offset {
  readonly partition: unknown;
  readonly offset: unknown;
}

export async function getOffsets(context: Context, name: string, options: RestOptions): Promise<number> {
  return await show(context, await read(await restClient(context, options), name));
}

export async function setOffset(
  context: Context,
  name: string,
  given: { readonly partition: string; readonly offset: string },
  options: RestOptions,
): Promise<number> {
  const [, topic, number] = /^([\w.-]+)\/(\d+)$/.exec(given.partition) ?? [];
  const partition =
    topic === undefined ? jsonOf(given.partition) : { kafka_topic: topic, kafka_partition: Number(number) };
  const offset =
    topic !== undefined && /^\d+$/.test(given.offset) ? { kafka_offset: Number(given.offset) } : jsonOf(given.offset);
  if (!isObject(partition) || (offset !== null && !isObject(offset)))
    throw usageError(
      'the partition and the offset must be JSON objects',
      `write '{"filename":"a.log"}' '{"position":0}', or for a sink orders/0 42`,
    );
  const rest = await restClient(context, options);
  const old =
    (await readStopped(rest, name)).find((each) => isDeepStrictEqual(each.partition, partition))?.offset ?? null;
  return await change(
    context,
    [{ partition, old, offset }],
    `this changes an offset of ${name}, which may then skip or repeat records`,
    () => rest('PATCH', ['connectors', name, 'offsets'], { body: { offsets: [{ partition, offset }] } }),
  );
}

export async function resetOffsets(context: Context, name: string, options: RestOptions): Promise<number> {
  const rest = await restClient(context, options);
  const changes = (await readStopped(rest, name)).map(({ partition, offset }) => ({
    partition,
    old: offset,
    offset: null,
  }));
  return await change(
    context,
    changes,
    `this deletes ${counted(changes.length, 'offset')} of ${name}, which then starts from the beginning`,
    () => rest('DELETE', ['connectors', name, 'offsets']),
  );
}

async function change(
  context: Context,
  changes: readonly (Offset & { readonly old: unknown })[],
  what: string,
  send: () => Promise<unknown>,
): Promise<number> {
  for (const { partition, old, offset } of changes)
    context.note(`${JSON.stringify(partition)}: from ${JSON.stringify(old)} to ${JSON.stringify(offset)}`);
  if (await context.mayChange(`${what}. To undo it, set the old offsets again; only this output keeps them`))
    await send();
  return await show(context, changes);
}

async function read(rest: Rest, name: string): Promise<Offset[]> {
  return listIn(await rest('GET', ['connectors', name, 'offsets']), 'offsets').map((each) => ({
    partition: valueIn(each, 'partition') ?? null,
    offset: valueIn(each, 'offset') ?? null,
  }));
}

/** The worker would reject too, but only after the confirmation, and not in a dry run. */
async function readStopped(rest: Rest, name: string): Promise<Offset[]> {
  if (textIn(await rest('GET', ['connectors', name, 'status']), 'connector', 'state') === 'STOPPED')
    return await read(rest, name);
  throw new CliError('FAILED', `the connector ${name} is not stopped`, {
    exitCode: EXIT.someFailed,
    hint: 'npx moldau connect stop NAME',
  });
}

function show(context: Context, items: readonly Offset[]): Promise<number> {
  return context.show({
    kind: 'ConnectorOffsetList',
    items,
    columns: [
      { header: 'PARTITION', value: ({ partition }) => JSON.stringify(partition) },
      { header: 'OFFSET', value: ({ offset }) => JSON.stringify(offset) },
    ],
  });
}
