/**
 * The init container of a service: `configure-service.mts FROM TO COMMAND...` copies the properties files of a folder, with
 * the variable in place of each {PASSWORD_NAME}. It then repeats a command of `moldau` until it succeeds. The service
 * itself would end without its login, and Kubernetes would pause for minutes before it tries again.
 */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { setTimeout as delay } from 'node:timers/promises';

const PAUSE_MS = 5_000;
/** After this time the pod shows a failure, and Kubernetes starts this container again. */
const WAIT_SECONDS_MAX = 600;

const [from = '', to = '', ...command] = process.argv.slice(2);

for (const file of readdirSync(from).filter((name) => name.endsWith('.properties'))) {
  const text = readFileSync(path.join(from, file), 'utf8');
  writeFileSync(
    path.join(to, file),
    text.replace(/\{(PASSWORD_\w+)\}/g, (_, name) => escaped(process.env[name] ?? '')),
  );
}

const argv = ['--command-config', path.join(to, 'client.properties'), ...command];
while (spawnSync('moldau', argv, { stdio: ['ignore', 'ignore', 'inherit'] }).status !== 0) {
  if (process.uptime() > WAIT_SECONDS_MAX) process.exit(1);
  process.stderr.write('waiting for the brokers, and for the setup job of the release\n');
  await delay(PAUSE_MS);
}

function escaped(value: string): string {
  return value.replace(/\W/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
