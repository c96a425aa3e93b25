/** Finds and reads the logs in a data directory, whether or not its cluster runs. */
import { appendFileSync, createReadStream, existsSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { checkDataDirectory, dataOption } from './data-directory.ts';
import { DevError, DevUsageError } from './dev-error.ts';

/** Returns the file with the output of a supervisor in the background. */
export function supervisorLog(data: string): string {
  return path.join(data, 'dev.log');
}

/** Tells the readers of that file, if there is one, that a cluster in a terminal does not write to it. */
export function noteStartInTerminal(data: string): void {
  const line = 'the lines above are of an earlier run: the next start was without -d, and printed to its terminal\n';
  if (existsSync(supervisorLog(data))) appendFileSync(supervisorLog(data), line);
}

/** Returns the log of a node, by its name or id, or that of the supervisor. @throws DevError if there is none */
export function findLog(data: string, node: string | undefined): string {
  checkDataDirectory(data);
  if (node === undefined && existsSync(supervisorLog(data))) return supervisorLog(data);
  const logOf = (name: string): string => path.join(data, name, 'node.log');
  const names = (existsSync(data) ? readdirSync(data) : []).filter((name) => existsSync(logOf(name)));
  if (names.length === 0)
    throw new DevError(`no cluster has run on ${data}`, { hint: 'name another directory with --data DIR' });
  if (node === undefined) {
    const hint = `look at its terminal, or name a node: npx moldau dev logs 1${dataOption(data)}`;
    throw new DevError(`the cluster on ${data} has not run in the background`, { hint });
  }
  const found = names.find((name) => name === node || name.endsWith(`-${node}`));
  if (found === undefined) throw new DevUsageError(`there is no node ${node}; there are ${names.join(', ')}`);
  return logOf(found);
}

/** Reads a log that grows, and that is renamed to `FILE.1` when it is full. */
export class LogReader {
  readonly #file: string;
  #position = 0;

  constructor(file: string) {
    this.#file = file;
  }

  /** Returns the complete lines that were added since the last call. */
  async next(): Promise<string[]> {
    const size = statSync(this.#file, { throwIfNoEntry: false })?.size;
    if (size === undefined || size === this.#position) return [];
    if (size > this.#position) return await this.#read(this.#file);
    const rest = existsSync(`${this.#file}.1`) ? await this.#read(`${this.#file}.1`) : [];
    this.#position = 0;
    return rest.concat(await this.#read(this.#file));
  }

  async #read(file: string): Promise<string[]> {
    const bytes = await buffer(createReadStream(file, { start: this.#position }));
    this.#position += bytes.lastIndexOf('\n') + 1;
    return bytes.toString().split('\n').slice(0, -1);
  }
}
