import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { ensureInstalled, freePort } from '@moldau/harness';
import { onTestFinished } from 'vitest';
import { START_TIMEOUT_MS, until } from '../../../support/until.ts';

const VERSION = '26.7.3';
/** A short run does not gain from the optimizing compiler. */
const JAVA = { JAVA_OPTS_APPEND: '-XX:TieredStopAtLevel=1' };
const ADMIN = { username: 'admin', password: 'test-password' };

/** Runs Keycloak on loopback, with its database in memory, until the test ends. */
export async function startKeycloak(signal: AbortSignal) {
  const [folder, port] = [await install(signal), await freePort()];
  const origin = `http://127.0.0.1:${port}`;
  const listener = ['--http-enabled=true', '--http-host=127.0.0.1', `--http-port=${port}`, `--hostname=${origin}`];
  const child = spawn(path.join(folder, 'bin/kc.sh'), ['start', '--optimized', '--cache=local', ...listener], {
    env: {
      ...process.env,
      ...JAVA,
      KC_BOOTSTRAP_ADMIN_USERNAME: ADMIN.username,
      KC_BOOTSTRAP_ADMIN_PASSWORD: ADMIN.password,
    },
  });
  // The script passes SIGTERM on to Java, which the SIGKILL of `killOnExit` would leave running.
  const stop = (): boolean => child.kill();
  process.once('exit', stop);
  const closed = once(child, 'close');
  onTestFinished(async () => {
    process.off('exit', stop);
    stop();
    await closed;
  });
  let log = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk: Buffer) => {
      log += chunk;
    });
  const isReady = async (): Promise<boolean> => {
    if (child.exitCode !== null) throw new Error(`Keycloak has ended: ${log}`);
    return log.includes('Listening on') && (await fetch(`${origin}/realms/master`, { method: 'HEAD' })).ok;
  };
  await until('Keycloak serves its first realm', isReady, { deadlineMs: START_TIMEOUT_MS });

  const call = async (target: string, request: RequestInit) => {
    const response = await fetch(origin + target, { ...request, signal });
    const text = await response.text();
    if (!response.ok) throw new Error(`${target} has the status ${response.status}: ${text}`);
    return JSON.parse(text || 'null');
  };
  const token = async (realm: string, form: Record<string, string>): Promise<string> =>
    (await call(`/realms/${realm}/protocol/openid-connect/token`, { method: 'POST', body: new URLSearchParams(form) }))
      .access_token;
  /** Calls the API for administrators, below `/admin/realms`. */
  const admin = async (method: string, target: string, body?: object) => {
    const bearer = await token('master', { grant_type: 'password', client_id: 'admin-cli', ...ADMIN });
    const headers = { authorization: `Bearer ${bearer}`, 'content-type': 'application/json' };
    return await call(`/admin/realms${target}`, { method, headers, body: JSON.stringify(body) });
  };
  return { origin, token, admin };
}

function install(signal: AbortSignal): Promise<string> {
  const artifact = `org.keycloak:keycloak-quarkus-dist:${VERSION}:tar.gz`;
  return ensureInstalled({ name: 'keycloak', packages: [artifact], signal }, async (folder, step) => {
    const archive = path.join(folder, `keycloak-quarkus-dist-${VERSION}.tar.gz`);
    await step('mvn', [
      '--batch-mode',
      '--quiet',
      'dependency:copy',
      `-Dartifact=${artifact}`,
      `-DoutputDirectory=${folder}`,
    ]);
    await step('tar', ['-xzf', archive, '--strip-components=1']);
    rmSync(archive);
    await step(path.join(folder, 'bin/kc.sh'), ['build', '--db=dev-mem'], JAVA);
  });
}
