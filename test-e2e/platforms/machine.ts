/** A user's machine with Moldau on it, and the parts of its set-up that the platforms share. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type Running, run } from '../support/user-program.ts';

export const ROOT: string = path.join(import.meta.dirname, '../..');
/** The user's folder on every machine. Its name has a space, and letters that Latin-1 has and lacks. */
export const USER_FOLDER = 'Antonín Dvořák';
export const PROGRAMS = 'test-e2e/platforms/programs';
/** Runs the conformance tests of the disk in a checkout. */
export const DISK_TESTS = 'node node_modules/vitest/vitest.mjs run --config test-e2e/platforms/guest/disk-tests.ts';

export interface Machine {
  /** The working directory of commands, by a path that the test can use. */
  readonly folder: string;
  /** The folder in which the user's profiles belong. */
  readonly profiles: string;
  readonly commands: Commands;
  /** Starts a line in the user's shell. */
  start(line: string): Running;
  /** Starts {@link DISK_TESTS} with the machine's Node and file system. */
  startDiskTests(): Running;
}

/** What the user types, before the arguments. */
interface Commands {
  /** The command without npx, which takes many seconds under an emulator. */
  readonly moldau: string;
  readonly up: string;
  readonly program: string;
}

export interface Setup {
  /** An empty folder. */
  readonly scratch: string;
  /** Ends what the machine has started. */
  readonly stack: AsyncDisposableStack;
  /** Returns the files of `npm run pack`. */
  readonly packed: () => Promise<readonly string[]>;
}

export const PROJECT_COMMANDS: Omit<Commands, 'moldau'> = { up: 'npx moldau dev up', program: 'node' };

/** Variables of every shell. npx must never fetch a foreign package with the name moldau. */
export const SHELL_ENV: Readonly<Record<string, string>> = {
  MOLDAU_CONFIG_DIR: '',
  NO_COLOR: '1',
  npm_config_yes: 'false',
  npm_config_update_notifier: 'false',
};

/** Creates a project with these packages. The machine's own npm installs them, which is faster than an emulated one. */
export async function installProject(folder: string, npmArguments: readonly string[]): Promise<void> {
  mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(folder, 'package.json'), JSON.stringify({ private: true, type: 'module' }));
  await run('npm', ['install', '--no-audit', '--no-fund', '--ignore-scripts', '--prefer-offline', ...npmArguments], {
    cwd: folder,
  });
}

/** Copies the programs to the place that they have in a clone. */
export function copyPrograms(folder: string): void {
  for (const file of [PROGRAMS, 'test-e2e/support/until.ts']) {
    cpSync(path.join(ROOT, file), path.join(folder, file), { recursive: true });
  }
}

/**
 * Returns the bundler that Vitest loads, with its version. The checkout has only native binaries for this machine, so an
 * emulated Vitest takes them from the project, through NODE_PATH.
 */
export function bundlerPackage(): string {
  const manifest = path.join(ROOT, 'scripts/node_modules/rolldown/package.json');
  return `rolldown@${JSON.parse(readFileSync(manifest, 'utf8')).version}`;
}
