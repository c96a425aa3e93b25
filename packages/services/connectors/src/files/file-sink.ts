import { constants } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import {
  allowedPath,
  type ConfigOf,
  DataError,
  defineSink,
  field,
  RetriableError,
  type SinkConnector,
  type SinkContext,
  type SinkRecord,
  type SinkTask,
  stringifyJson,
  textOf,
} from '@moldau/connect';
import { syncDirectory } from '@moldau/host';
import { beginsAs, openRegular, readAt, successorOf } from './open-file.ts';

const CONFIG = {
  file: field.string({ doc: 'The file, in a directory that the worker allows. Its folder must exist.' }),
  format: field.choice(['lines', 'json'], {
    doc: '`lines` writes the text of each value, and rejects one that has a line end. `json` writes each value as JSON.',
    default: 'lines',
  }),
};

type Context = SinkContext<ConfigOf<typeof CONFIG>>;

/** Appends the value of each record to a file, as a line. */
export const fileSink: SinkConnector = defineSink({
  name: 'FileSink',
  aliases: ['org.apache.kafka.connect.file.FileStreamSinkConnector', 'FileStreamSinkConnector', 'FileStreamSink'],
  version: '1',
  exactNumbers: true,
  description:
    'Appends the value of each record to a file as a line of UTF-8, at least once. A tombstone is `null`. It starts a new file when the old one is moved or deleted.',
  config: CONFIG,
  files: ({ file }) => ({ file }),
  async open(context) {
    const task = new FileTask(context);
    await task.put([]);
    return task;
  },
});

class FileTask implements SinkTask {
  readonly #context: Context;
  #handle: FileHandle | undefined;

  constructor(context: Context) {
    this.#context = context;
  }

  async put(records: readonly SinkRecord[]): Promise<void> {
    const bytes = Buffer.from(records.map((record) => this.#lineOf(record)).join(''));
    await retriableIfFull(async () => {
      const handle = await this.#current();
      // `appendFile` would write in parts, and the lines of another task could come between them.
      for (let done = 0; done < bytes.length; ) done += (await handle.write(bytes, done)).bytesWritten;
    });
  }

  async flush(): Promise<undefined> {
    await retriableIfFull(async () => this.#handle?.datasync());
  }

  async close(): Promise<void> {
    await this.#handle?.close();
    this.#handle = undefined;
  }

  #lineOf(record: SinkRecord): string {
    const { value, valueSchema: schema } = record;
    try {
      const text = this.#context.config.format === 'json' ? stringifyJson(value) : textOf({ value, schema });
      if (/[\r\n]/.test(text))
        throw new DataError('The value has a line end, and would become several lines. Set format=json.');
      return `${text}\n`;
    } catch (error) {
      if (!(error instanceof DataError)) throw error;
      this.#context.reject(record, error);
      return '';
    }
  }

  async #current(): Promise<FileHandle> {
    const path = allowedPath(this.#context.directories, this.#context.config.file);
    if (this.#handle !== undefined && (await successorOf(this.#handle, path)) === undefined) return this.#handle;
    await this.#handle?.datasync();
    await this.close();
    this.#handle = await openForLines(path);
    return this.#handle;
  }
}

async function openForLines(path: string): Promise<FileHandle> {
  const handle = await openRegular(path, constants.O_RDWR | constants.O_APPEND | constants.O_CREAT);
  try {
    if (!(await beginsAs('utf-8', handle)))
      throw new Error(`${JSON.stringify(path)} is not UTF-8, which this connector writes. Choose another file.`);
    const [last] = await readAt(handle, Math.max(0, (await handle.stat()).size - 1), Buffer.alloc(1));
    // A crash may have cut the last line. It must not spoil the next one.
    if (last !== undefined && last !== 0x0a) await handle.write('\n');
    // The name of a new file must be durable before offsets are committed.
    await syncDirectory(dirname(path));
    return handle;
  } catch (error) {
    await handle.close();
    throw error;
  }
}

async function retriableIfFull(write: () => Promise<void>): Promise<void> {
  await write().catch((error: NodeJS.ErrnoException) => {
    throw error.code === 'ENOSPC' || error.code === 'EDQUOT'
      ? new RetriableError('The disk of the file is full.', { cause: error })
      : error;
  });
}
