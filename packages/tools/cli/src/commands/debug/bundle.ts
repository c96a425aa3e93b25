import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import { gzipSync } from 'node:zlib';
import { PLATFORM } from '@moldau/host/platform';
import { createTar } from 'nanotar';
import type { Context } from '../../context.ts';
import { packageCommit, packageVersion } from '../../package-version.ts';
import { adminParts } from './bundle/admin-parts.ts';
import { clusterParts } from './bundle/cluster-parts.ts';
import { logPart, nodeParts } from './bundle/node-parts.ts';
import { type CollectedPart, collect, jsonLines, type Part } from './bundle/part.ts';

export interface BundleOptions {
  readonly file?: string;
  readonly admin?: readonly string[];
  /** true: the node has no properties file. */
  readonly node?: string | true;
  readonly log?: string;
}

const FOLDER = 'moldau-bundle';
/** Two empty blocks end a tar file. nanotar only pads, which may leave fewer. */
const END_OF_ARCHIVE = new Uint8Array(1024);

/** Writes the archive, also if parts are missing. The exit code then is 1. */
export async function writeBundle(context: Context, options: BundleOptions): Promise<number> {
  const time = new Date().toISOString();
  const file = path.resolve(
    context.io.directory,
    options.file ?? `${FOLDER}-${time.replace(/[-:]|\.\d+/g, '')}.tar.gz`,
  );
  const parts = [
    await versionPart(time),
    ...adminParts(context, options.admin ?? []),
    ...clusterParts(context),
    ...(options.node === undefined ? [] : nodeParts(options.node === true ? undefined : options.node, context.io.env)),
    ...(options.log === undefined ? [] : [logPart(options.log)]),
  ];
  const collected = await Promise.all(parts.map(collect));
  const errors = collected.flatMap(({ name, problems }) => problems.map((problem) => ({ name, ...problem })));
  const files = [
    ...collected.filter(({ bytes, problems }) => bytes.length > 0 || problems.length === 0),
    { name: 'problems.jsonl', bytes: Buffer.from(jsonLines(errors)) },
  ];
  if (context.options.dryRun === true) context.note('nothing was written: --dry-run');
  else {
    await writeFile(file, archiveOf(files), { flag: 'wx', mode: 0o600 });
    context.note(`wrote ${file}; it names topics, groups, users and hosts, so read it before you send it`);
  }
  return await context.show({
    kind: 'BundlePartList',
    items: files.map(({ name, bytes }) => ({ file, name, sizeBytes: bytes.length })),
    errors,
    columns: [
      { header: 'PART', value: (each) => each.name },
      { header: 'BYTES', value: (each) => each.sizeBytes, right: true },
    ],
  });
}

/** Finds the commit at once. In a checkout that waits for git, which would use up the timeouts of the other parts. */
async function versionPart(time: string): Promise<Part> {
  const [platform, arch] = PLATFORM.name.split(' ');
  const version = { time, moldau: packageVersion(), node: process.versions.node, platform, arch };
  const text = jsonLines([{ ...version, commit: await packageCommit() }]);
  return { name: 'version.jsonl', read: () => Promise.resolve(text) };
}

function archiveOf(files: readonly Pick<CollectedPart, 'name' | 'bytes'>[]): Uint8Array {
  const tar = createTar(files.map(({ name, bytes }) => ({ name: `${FOLDER}/${name}`, data: bytes })));
  return gzipSync(Buffer.concat([tar, END_OF_ARCHIVE]));
}
