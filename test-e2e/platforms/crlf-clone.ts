import path from 'node:path';
import { commitCheckout } from '../support/checkout.ts';
import { Running, run } from '../support/user-program.ts';
import { DISK_TESTS, type Machine, type Setup, SHELL_ENV, USER_FOLDER } from './machine.ts';

/** Linux, in a new clone with the setting of Git for Windows. `npm start` installs it. */
export async function crlfCloneMachine({ scratch }: Setup): Promise<Machine> {
  const repository = path.join(scratch, 'moldau.git');
  const folder = path.join(scratch, USER_FOLDER, 'moldau');
  await commitCheckout(repository);
  await run('git', ['clone', '--quiet', '--config', 'core.autocrlf=true', repository, folder]);
  const env = { ...SHELL_ENV, XDG_CONFIG_HOME: scratch };
  const start = (line: string): Running => new Running('sh', ['-c', line], { cwd: folder, env });
  const program = 'npm run --silent program --';
  return {
    folder,
    profiles: path.join(scratch, 'moldau/profiles'),
    commands: { moldau: 'node_modules/.bin/moldau', up: 'npm start --', program },
    start,
    startDiskTests: () => start(DISK_TESTS.replace('node', program)),
  };
}
