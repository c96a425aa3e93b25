/** The files of JSON that Kafka's tools take for reassignments, elections and deletions of records. */

import { statSync } from 'node:fs';
import path from 'node:path';
import { INT32_MAX } from '@moldau/base';
import type { PartitionName } from '@moldau/client';
import { list, readShape, wholeNumber } from '@moldau/shapes';
import { z } from 'zod';
import { usageError } from '../cli-error.ts';
import type { Context } from '../context.ts';
import { documentsOf, onlyDocument } from '../input/documents.ts';
import { quotable } from '../input/quotable.ts';
import { readSmallText } from '../input/small-file.ts';
import { keyOf } from './partition-arguments.ts';

/** Enough for 100,000 partitions. */
const FILE_BYTES_MAX = 32 * 1024 * 1024;
/** `kafka-reassign-partitions --generate` prints the current plan, and after this line the new one. */
const PROPOSED = /^Proposed partition reassignment configuration\s*$/m;
/** `--execute` prints the current plan between these two lines. */
const ROLLBACK = /^Current partition replica assignment\s*$(.*?)^Save this to use as /ms;

const ID = quotable(wholeNumber(0, INT32_MAX));
const PLAN = z.strictObject({
  version: quotable(z.literal(1)).optional(),
  topics: list(z.strictObject({ topic: z.string() })).default([]),
  partitions: list(
    z.strictObject({
      topic: z.string(),
      partition: ID,
      replicas: list(ID).optional(),
      log_dirs: list(z.string()).optional(),
    }),
  ).default([]),
});
const DELETIONS = z.strictObject({
  version: quotable(z.literal(1)).optional(),
  partitions: list(
    z.strictObject({ topic: z.string(), partition: ID, offset: quotable(wholeNumber(-1, Number.MAX_SAFE_INTEGER)) }),
  ),
});

export interface ReplicaDirectory extends PartitionName {
  readonly brokerId: number;
  readonly path: string;
}

/** The partitions that a command is about. */
export interface Plan {
  /** Each is TOPIC or TOPIC/PARTITION. */
  readonly names: readonly string[];
  /** The partitions whose replicas the file gives: all of them, or none. */
  readonly placements: readonly (PartitionName & { readonly replicas: readonly number[] })[];
  /** The replicas whose data directory the file names. */
  readonly directories: readonly ReplicaDirectory[];
}

/** Returns the partitions of the arguments or of `-f`. One argument that names a file and no topic is read too. @throws CliError */
export async function planOf(context: Context, names: readonly string[], file: string | undefined): Promise<Plan> {
  if (file !== undefined && names.length > 0) throw usageError('give partitions or -f, not both');
  const chosen = file ?? (await fileAmong(context, names));
  return chosen === undefined ? { names, placements: [], directories: [] } : await readPlan(context, chosen);
}

async function fileAmong(context: Context, [name, ...others]: readonly string[]): Promise<string | undefined> {
  if (name === undefined || others.length > 0 || !/\.(json|ya?ml)$/i.test(name)) return undefined;
  if (statSync(path.resolve(context.io.directory, name), { throwIfNoEntry: false }) === undefined) return undefined;
  const topics = await (await context.admin()).describeTopics([], context.call);
  return topics.some((topic) => topic.name === name) ? undefined : name;
}

/** Reads the file of `kafka-delete-records`: the first offset to keep in each partition, or -1 for none. @throws CliError */
export async function readDeletions(
  context: Context,
  file: string,
): Promise<readonly (PartitionName & { readonly offset: number })[]> {
  const { partitions } = await readFile(context, file, DELETIONS);
  checkNames(partitions.map(keyOf), file);
  return partitions;
}

async function readFile<T>(context: Context, file: string, shape: z.ZodType<T>): Promise<T> {
  const text = await readSmallText(path.resolve(context.io.directory, file), FILE_BYTES_MAX);
  const [whole = '', proposed] = text.split(PROPOSED);
  if (proposed !== undefined) context.note(`${file} has the current and the proposed plan: the proposed one is used`);
  const [, rollback] = proposed === undefined ? (ROLLBACK.exec(whole) ?? []) : [];
  if (rollback !== undefined) context.note(`${file} is the output of --execute: its plan for a rollback is used`);
  return readShape(shape, onlyDocument(await documentsOf(proposed ?? rollback ?? whole, file), file), {
    where: file,
    fail: usageError,
  });
}

function checkNames(names: readonly string[], file: string): void {
  if (names.length === 0) throw usageError(`${file} has no partitions`);
  const known = new Set<string>();
  for (const name of names) {
    if (known.has(name)) throw usageError(`${file} has ${name} twice`);
    known.add(name);
  }
}

async function readPlan(context: Context, file: string): Promise<Plan> {
  const { topics, partitions } = await readFile(context, file, PLAN);
  const names = [...topics.map(({ topic }) => topic), ...partitions.map(keyOf)];
  checkNames(names, file);
  const placements = partitions.flatMap(({ topic, partition, replicas = [] }) =>
    replicas.length === 0 ? [] : [{ topic, partition, replicas }],
  );
  const given = partitions.filter(({ replicas }) => replicas !== undefined);
  if (given.length > 0 && placements.length < names.length)
    throw usageError(`${file} gives no replicas for some of its partitions`);
  const directories = partitions.flatMap(({ topic, partition, replicas = [], log_dirs: paths }) => {
    if (paths?.some((each) => each !== 'any') !== true) return [];
    if (paths.length !== replicas.length)
      throw usageError(`${file}: ${topic}/${partition} needs one entry of log_dirs for each replica`);
    return replicas.map((brokerId, index) => ({ topic, partition, brokerId, path: paths[index] ?? 'any' }));
  });
  return { names, placements, directories: directories.filter((each) => each.path !== 'any') };
}
