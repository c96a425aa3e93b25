/** Reads, changes and resets the offsets of connectors (KIP-875). */
import { setTimeout as sleep } from 'node:timers/promises';
import { MoldauError, type PartitionName } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';
import { abortBatches, batchIds, fenceZombies } from '../cluster/fencing.ts';
import type { JsonObject, SourceOffset } from '../sdk/connector.ts';
import type { ConnectorRecord } from '../storage/connector-record.ts';
import { findConnector, GROUP_ID, sinkGroup, validate } from '../worker/validation.ts';
import type { WorkerParts } from '../worker/worker-parts.ts';
import { requireConnector } from './connector-routes.ts';
import { fieldsOf, type Reply, RestError, type Route } from './route.ts';

const POLL_MS = 50;

export function offsetRoutes(parts: WorkerParts): Route[] {
  return [
    ['GET', '/connectors/:name/offsets', ({ name }) => list(parts, name)],
    ['PATCH', '/connectors/:name/offsets', ({ name, body }) => change(parts, name, offsetsIn(body))],
    ['DELETE', '/connectors/:name/offsets', ({ name }) => change(parts, name, 'reset')],
  ];
}

async function list(parts: WorkerParts, name: string): Promise<Reply> {
  const { configs, offsets, client } = parts;
  await configs.log.readToEnd();
  if (requireConnector(name, configs.get(name)).type === 'source')
    return { body: { offsets: await offsets.read(name) } };
  const group = await unlessError('GROUP_ID_NOT_FOUND', client.admin().describeGroup(await groupOf(parts, name)));
  const committed = (group?.partitions ?? [])
    .filter(({ committedOffset }) => committedOffset !== undefined)
    .map(({ topic, partition, committedOffset }) => ({
      partition: { kafka_topic: topic, kafka_partition: partition },
      offset: { kafka_offset: Number(committedOffset) },
    }));
  return { body: { offsets: committed } };
}

async function change(parts: WorkerParts, name: string, wanted: readonly SourceOffset[] | 'reset'): Promise<Reply> {
  const { configs } = parts;
  await configs.log.readToEnd();
  const record = requireConnector(name, configs.get(name));
  if (record.state !== 'STOPPED')
    throw new RestError(
      400,
      `The offsets of ${name} can be changed only in the state STOPPED: stop the connector first`,
    );
  await (record.type === 'source' ? changeSource(parts, name, record, wanted) : changeSink(parts, name, wanted));
  await configs.log.readToEnd();
  if (configs.get(name).state !== 'STOPPED')
    throw new RestError(409, `Connector ${name} was resumed during the change: stop it, and check its offsets`);
  const done = wanted === 'reset' ? 'reset' : 'altered';
  return { body: { message: `The offsets for this connector have been ${done} successfully` } };
}

async function changeSource(
  parts: WorkerParts,
  name: string,
  record: ConnectorRecord,
  wanted: readonly SourceOffset[] | 'reset',
): Promise<void> {
  const { client, configs, offsets, plugins, settings } = parts;
  const connector = findConnector(plugins, record.config);
  for (const offset of wanted === 'reset' ? [] : wanted) {
    const problem = connector?.type === 'source' ? connector.checkOffset?.(offset) : undefined;
    if (problem !== undefined) throw new RestError(400, problem);
  }
  await awaitStop(parts, name, () => Promise.resolve(true));
  await fenceZombies({ client, configs, groupId: settings.groupId }, name);
  for (let task = 0; record.isExactlyOnce && task < record.taskCount; task++)
    await abortBatches(client, batchIds(settings.groupId, { connector: name, task }, connector), parts.logger);
  const all = wanted === 'reset' ? (await offsets.read(name)).map((each) => ({ ...each, offset: null })) : wanted;
  await offsets.write(name, all);
}

async function changeSink(parts: WorkerParts, name: string, wanted: readonly SourceOffset[] | 'reset'): Promise<void> {
  const admin = parts.client.admin();
  const group = await groupOf(parts, name);
  const all = wanted === 'reset' ? [] : wanted.map(sinkOffset);
  // The thread of a task that was ended has not left its group.
  await awaitStop(
    parts,
    name,
    async () => !(await unlessError('GROUP_ID_NOT_FOUND', admin.describeGroup(group)))?.members.length,
  );
  const set = all.flatMap(({ offset, ...partition }) => (offset === undefined ? [] : [{ ...partition, offset }]));
  const deleted = all.filter(({ offset }) => offset === undefined);
  try {
    if (wanted === 'reset') await unlessError('GROUP_ID_NOT_FOUND', admin.deleteGroup(group));
    if (set.length > 0) await admin.alterGroupOffsets(group, set);
    if (deleted.length > 0) await unlessError('GROUP_ID_NOT_FOUND', admin.deleteGroupOffsets(group, deleted));
  } catch (error) {
    const codes = ['UNKNOWN_TOPIC_OR_PARTITION', 'INVALID_TOPIC_EXCEPTION', 'INVALID_ARGUMENT'];
    throw error instanceof MoldauError && codes.includes(error.code) ? new RestError(400, error.message) : error;
  }
}

async function groupOf({ configs, settings, plugins }: WorkerParts, name: string): Promise<string> {
  const { resolved, problems } = await validate(configs.get(name).config, { ...settings, plugins });
  if (GROUP_ID in problems) throw new RestError(500, `${GROUP_ID}: ${problems[GROUP_ID]}`);
  return sinkGroup(name, resolved);
}

/** Waits until no task of a stopped connector can commit any more. */
async function awaitStop(parts: WorkerParts, name: string, isIdle: () => Promise<boolean>): Promise<void> {
  const { statuses, membership, settings } = parts;
  const endMs = performance.now() + settings.taskStopMsMax + settings.sessionTimeoutMs;
  for (; performance.now() < endMs; await sleep(POLL_MS)) {
    await statuses.log.readToEnd();
    if (statuses.tasksOf(name, membership.workers).length === 0 && (await isIdle())) return;
  }
  throw new RestError(409, `Tasks of ${name}, or other members of its group, are still running: try again`);
}

function offsetsIn(body: unknown): SourceOffset[] {
  const list = fieldsOf(body, 'The body').get('offsets');
  if (!Array.isArray(list) || list.length === 0) throw new RestError(400, 'The body needs a list of offsets');
  return list.map((each) => {
    const fields = fieldsOf(each, 'Each item of offsets');
    const offset = fields.get('offset');
    return {
      partition: requireFlatObject(fields.get('partition'), 'A partition'),
      offset: offset === null ? null : requireFlatObject(offset, 'An offset'),
    };
  });
}

function requireFlatObject(value: unknown, what: string): JsonObject {
  const entries = [...fieldsOf(value, what)].map(([name, field]) => {
    const isExact = typeof field === 'number' && Math.abs(field) <= Number.MAX_SAFE_INTEGER;
    if (field === null || typeof field === 'string' || typeof field === 'boolean' || isExact) return [name, field];
    throw new RestError(400, `${what} may have only strings, booleans, null and numbers below 2^53`);
  });
  return Object.fromEntries(entries);
}

function sinkOffset({ partition, offset }: SourceOffset): PartitionName & { readonly offset: bigint | undefined } {
  const whole = (fields: JsonObject, name: string): string => {
    const text = String(fields[name]);
    if (/^\d{1,15}$/.test(text)) return text;
    throw new RestError(400, `${name} must be a whole number from 0`);
  };
  const topic = partition['kafka_topic'];
  if (typeof topic !== 'string') throw new RestError(400, 'kafka_topic must be a string');
  return {
    topic,
    partition: Number(whole(partition, 'kafka_partition')),
    offset: offset === null ? undefined : BigInt(whole(offset, 'kafka_offset')),
  };
}
