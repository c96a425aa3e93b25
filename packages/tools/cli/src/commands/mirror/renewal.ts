/** A client keeps the certificates of its start, so a copier ends when they are renewed, and its supervisor restarts it. */

import { createHash } from 'node:crypto';
import type { Logger } from '@moldau/base';
import { stopForBug } from '@moldau/host/stop-for-bug';
import { CliError } from '../../cli-error.ts';
import { commandConfigFiles } from '../../connection/command-config.ts';
import { ProfileStore } from '../../connection/profile-store.ts';
import { readSmallFile } from '../../input/small-file.ts';
import type { CliIo } from '../../io.ts';

/** As the default of `ssl.reload.interval.ms` of a node. */
const READ_EVERY_MS = 2_000;

/** Where the settings for one cluster come from. */
interface Login {
  readonly commandConfig: string | undefined;
  readonly profile: string | undefined;
}

/** Returns the files from which these logins take certificates and keys. @throws CliError */
export async function certificateFiles(
  logins: readonly Login[],
  { env, directory }: Pick<CliIo, 'env' | 'directory'>,
): Promise<readonly string[]> {
  const files: (string | undefined)[] = [];
  for (const login of logins) {
    const profile = login.profile ? await new ProfileStore(env).read(login.profile) : undefined;
    const config = login.commandConfig ?? profile?.commandConfig;
    if (config !== undefined) files.push(...(await commandConfigFiles(config, directory)));
    files.push(profile?.ca, profile?.cert, profile?.key);
  }
  return files.filter((file) => file !== undefined);
}

/**
 * Aborts the signal when a file has changed. It reads the files, because events of the file system would miss the swap
 * of symbolic links that Kubernetes uses. A file may be half written, so two reads in a row must agree.
 */
export async function watchRenewal(
  files: readonly string[],
  logger: Pick<Logger, 'info'>,
  everyMs: number = READ_EVERY_MS,
): Promise<Disposable & { readonly signal: AbortSignal }> {
  const ended = new AbortController();
  const first = await Promise.all(files.map(digestOf));
  let last = first;
  const check = async (): Promise<void> => {
    const now = await Promise.all(files.map(digestOf));
    if (ended.signal.aborted) return;
    const isSettled = now.every((digest, index) => digest === last[index]);
    const file = files.find((_, index) => now[index] !== undefined && now[index] !== first[index]);
    last = now;
    if (!isSettled || file === undefined) return void timer.refresh();
    logger.info('a certificate file has changed: the copier ends, so that its next start reads it', { file });
    ended.abort();
  };
  const timer = setTimeout(() => void check().catch(stopForBug), everyMs);
  return {
    signal: ended.signal,
    [Symbol.dispose]: () => {
      clearTimeout(timer);
      ended.abort();
    },
  };
}

/** Returns undefined for a file that cannot be read. That is no renewal: the next start would fail. */
async function digestOf(file: string): Promise<string | undefined> {
  try {
    return createHash('sha256')
      .update(await readSmallFile(file))
      .digest('hex');
  } catch (error) {
    if (error instanceof CliError) return undefined;
    throw error;
  }
}
