import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { downloadFolder } from '@moldau/harness';
import { cached, type Installed, programsIn, required, step } from '../support/installed.ts';

const SOURCES = path.join(import.meta.dirname, 'porcupine');

/** Builds Porcupine with the model of a key, once. It needs Go. */
export function installPorcupine(): Promise<Installed> {
  return cached(downloadFolder('porcupine', Object.values(programsIn(SOURCES, ''))), (folder) =>
    step('go', ['build', '-C', SOURCES, '-buildvcs=false', '-o', path.join(folder, 'porcupine')]),
  );
}

/** Returns the verdict on each file of operations: `Ok`, `Illegal`, or `Unknown` after a search of a minute. */
export async function porcupine(files: readonly string[]): Promise<string[]> {
  const { stdout } = await promisify(execFile)(path.join(required(await installPorcupine()), 'porcupine'), files);
  return stdout.split('\n').slice(0, -1);
}
