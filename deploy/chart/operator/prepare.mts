/** The hook's process. It prepares the rendering WANTED. */
import { execFileSync } from 'node:child_process';
import process from 'node:process';
import { setTimeout as delay } from 'node:timers/promises';
import { Hook } from './hook.mts';
import { Kubernetes } from './kubernetes.mts';

const COMMAND_TIMEOUT_MS = 120_000;

const { WANTED = '' } = process.env;
const hook = new Hook(new Kubernetes(process.env), {
  roles: JSON.parse(WANTED),
  levelOfImage: levelOfImage(),
  print: (line) => process.stdout.write(`${line}\n`),
  pause: delay,
});
process.on('SIGTERM', () => process.exit(1));
process.exit(await hook.run());

/** The hook runs in the image that the nodes are to get. */
function levelOfImage(): number {
  const text = execFileSync('moldau', ['version', '--output=json'], { encoding: 'utf8', timeout: COMMAND_TIMEOUT_MS });
  return JSON.parse(text).items[0].metadataVersionMax;
}
