import { lstat, open, opendir, stat } from 'node:fs/promises';
import path from 'node:path';
import { ConfigError, publicSettings } from '@moldau/settings';
import { usageError } from '../../../cli-error.ts';
import { readSmallText } from '../../../input/small-file.ts';
import type { CliIo } from '../../../io.ts';
import { jsonLines, type Part, problemOf } from './part.ts';

/** Files that a bundle lists. That many lines fit into one part. */
const FILES_MAX = 40_000;
const LOG_TAIL_BYTES = 2 * 1024 * 1024;
/** Other lines are not from the logger of a node, so nothing is known about what they hold. */
const EVENT = /^\{"level":"\w+","time":".*\}\r?$/;

type PublicSettings = ReturnType<typeof publicSettings>;

/** Returns the settings of a local node, and the names and sizes of its files. No file of its data is opened. */
export function nodeParts(file: string | undefined, env: CliIo['env']): Part[] {
  // The file may be a pipe, which can be read only once.
  let reading: Promise<PublicSettings> | undefined;
  const given = (): Promise<PublicSettings> => {
    reading ??= readGiven(file, env);
    return reading;
  };
  const shown = ({ name = '(unknown)', text = '(hidden)', where }: PublicSettings[number]): unknown => ({
    name,
    value: text,
    where,
  });
  return [
    { name: 'node/settings.jsonl', read: async () => jsonLines((await given()).map(shown)) },
    {
      name: 'node/files.jsonl',
      read: async (lacks) => jsonLines(await listFiles(directoriesOf(await given()), lacks)),
    },
  ];
}

/** Returns the last events of a log. */
export function logPart(file: string): Part {
  return {
    name: 'node/log.jsonl',
    async read(lacks) {
      const lines = await lastLines(file);
      const events = lines.filter((line) => EVENT.test(line));
      if (events.length < lines.length)
        lacks(`${lines.length - events.length} lines of ${file} are left out, because they are no events in JSON`);
      return events.map((line) => `${line}\n`).join('');
    },
  };
}

async function readGiven(file: string | undefined, env: CliIo['env']): Promise<PublicSettings> {
  const source =
    file === undefined
      ? {}
      : { file: { path: file, text: await readSmallText(file), directory: path.resolve(file, '..') } };
  try {
    return publicSettings({ ...source, env, sets: [] });
  } catch (error) {
    throw error instanceof ConfigError ? usageError(error.message) : error;
  }
}

function directoriesOf(given: PublicSettings): string[] {
  const textOf = (setting: string): string => given.findLast(({ name }) => name === setting)?.text ?? '';
  const named = [textOf('metadata.log.dir'), ...textOf('log.dirs').split(',')].map((each) => each.trim());
  const directories = named.filter((each) => each !== '').map((each) => path.resolve(each));
  if (directories.length === 0) throw usageError('the settings name neither metadata.log.dir nor log.dirs');
  return directories;
}

/** Lists breadth first, so that a limit leaves out the deepest files. Links below the directories are not followed. */
async function listFiles(roots: readonly string[], lacks: (message: string) => void): Promise<unknown[]> {
  const files: unknown[] = [];
  const directories = new Set(roots);
  for (const directory of directories) {
    try {
      for await (const entry of await opendir(directory)) {
        if (files.length === FILES_MAX) {
          lacks(`only ${FILES_MAX} files are listed`);
          return files;
        }
        const file = path.join(directory, entry.name);
        if (entry.isDirectory()) directories.add(file);
        files.push(await describeFile(file));
      }
    } catch (error) {
      lacks(problemOf(error).message);
    }
  }
  return files;
}

async function describeFile(file: string): Promise<unknown> {
  try {
    const { size, mtime, mode } = await lstat(file);
    return { file, sizeBytes: size, modified: mtime, mode: mode.toString(8) };
  } catch (error) {
    // A running node deletes files at any time.
    return { file, problem: problemOf(error).message };
  }
}

async function lastLines(file: string): Promise<string[]> {
  const found = await stat(file);
  // Opening a pipe could wait for ever.
  if (!found.isFile()) throw usageError(`${file} is not a regular file`);
  const position = Math.max(found.size - LOG_TAIL_BYTES, 0);
  const handle = await open(file);
  try {
    const { buffer, bytesRead } = await handle.read({ buffer: Buffer.alloc(found.size - position), position });
    const lines = buffer.toString('utf8', 0, bytesRead).split('\n');
    // The first line may lack its start, and the node may be writing the last.
    return lines.slice(position > 0 ? 1 : 0, -1);
  } finally {
    await handle.close();
  }
}
