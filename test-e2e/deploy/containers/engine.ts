import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { withLock } from '@moldau/harness';
import { getContainerRuntimeClient } from 'testcontainers';
import { vi } from 'vitest';
import { installConda } from '../../support/conda.ts';
import { APT_LOCK } from '../../support/debian.ts';
import { StepError, step } from '../../support/installed.ts';
import { until } from '../../support/until.ts';
import { outputOf, type Sandbox } from './sandbox.ts';
import { ROOT } from './site.ts';

/** Marks the containers that the suite starts without Compose. */
export const OWN_LABEL = 'moldau.test';

const DEBIAN = { dockerd: 'docker.io', 'tini-static': 'tini', ip: 'iproute2' };
const PLACES = ['/usr/bin', '/usr/sbin', '/usr/local/bin', '/sbin'];
const LOG_CHARS_KEPT = 600;

/** Runs `docker` on the suite's engine. @throws StepError */
export function docker(argv: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<string> {
  return outputOf(spawn('docker', argv, { cwd: ROOT, env: { ...process.env, ...env } }));
}

/** Removes the containers with {@link OWN_LABEL}. */
export async function removeOwnContainers(): Promise<void> {
  const own = (await docker(['ps', '--all', '--quiet', `--filter=label=${OWN_LABEL}`])).split('\n').filter(Boolean);
  if (own.length > 0) await docker(['rm', '--force', '--volumes', ...own]);
}

/**
 * Installs what is missing of Docker and `ip`, where that is allowed. Returns the reason if something is still missing.
 * Under systemd the package also starts an engine that changes the machine's firewall.
 */
export async function installDebianPackages(): Promise<string | undefined> {
  const missing = Object.entries(DEBIAN)
    .filter(([program]) => !PLACES.some((place) => existsSync(path.join(place, program))))
    .map(([, name]) => name);
  if (missing.length === 0) return undefined;
  const isAllowed = process.getuid?.() === 0 && process.env['TEST_SYSTEM_PACKAGES'] === 'true';
  if (!isAllowed)
    return `the packages ${missing.join(', ')} are not installed: run as root with --install-system-packages`;
  try {
    const env = { DEBIAN_FRONTEND: 'noninteractive' };
    await step('apt-get', ['-q', 'update'], env);
    await withLock(APT_LOCK, () =>
      step('apt-get', ['-q', '-y', '--no-install-recommends', 'install', ...missing], env),
    );
    return undefined;
  } catch (error) {
    if (!(error instanceof StepError)) throw error;
    return error.message;
  }
}

/** A Docker engine of the suite's own. While it runs, `docker` and testcontainers in this process use only this one. */
export class Engine {
  readonly #sandbox: Sandbox;
  readonly #daemon: ChildProcessWithoutNullStreams;

  private constructor(sandbox: Sandbox, daemon: ChildProcessWithoutNullStreams) {
    this.#sandbox = sandbox;
    this.#daemon = daemon;
  }

  /** @throws StepError if no engine can run here */
  static async start(sandbox: Sandbox): Promise<Engine> {
    if (process.getuid?.() !== 0) throw new StepError('only root can start a Docker engine');
    const place = (name: string): string => path.join(sandbox.directory, name);
    const host = `unix://${place('docker.sock')}`;
    vi.stubEnv('DOCKER_HOST', host);
    vi.stubEnv('DOCKER_CONFIG', place('client'));
    for (const name of ['DOCKER_CONTEXT', 'DOCKER_TLS_VERIFY', 'DOCKER_CERT_PATH']) vi.stubEnv(name, undefined);
    // The reaper's image would have to be pulled.
    vi.stubEnv('TESTCONTAINERS_RYUK_DISABLED', 'true');
    vi.stubEnv('TESTCONTAINERS_HOST_OVERRIDE', 'localhost');
    await provideCompose(place('client/cli-plugins'));
    // The machine's daemon.json is for its own engine. Names that no container has are rejected at once.
    writeFileSync(place('daemon.json'), JSON.stringify({ 'data-root': place('docker'), dns: ['127.0.0.1'] }));
    // A build copies thousands of small files from layer to layer, which is slow on a disk. Volumes stay on the disk.
    mkdirSync(place('docker/overlay2'), { recursive: true });
    await sandbox.run(['mount', '--types=tmpfs', 'tmpfs', place('docker/overlay2')]);
    const daemon = sandbox.spawn(['dockerd', `--config-file=${place('daemon.json')}`, `--host=${host}`]);
    let log = '';
    for (const stream of [daemon.stdout, daemon.stderr]) {
      stream.on('data', (chunk: Buffer) => {
        log = (log + chunk.toString()).slice(-LOG_CHARS_KEPT);
      });
    }
    await until('the engine listens', () => {
      if (daemon.exitCode !== null) throw new StepError(`dockerd: ${log}`);
      return log.includes('API listen on');
    });
    await tryContainer();
    await connectTestcontainers(sandbox.directory);
    return new Engine(sandbox, daemon);
  }

  /** Stops the engine. Its files go with the sandbox. */
  async stop(): Promise<void> {
    await removeOwnContainers();
    // nsenter passes no signal on. /run is the sandbox's own, so this is the pid of this engine.
    const ended = once(this.#daemon, 'exit');
    await this.#sandbox.run(['sh', '-c', 'kill "$(cat /run/docker.pid)"']);
    await ended;
  }
}

/** Debian 12 has only the first generation of Compose. */
async function provideCompose(plugins: string): Promise<void> {
  mkdirSync(plugins, { recursive: true });
  const system = ['/usr/libexec', '/usr/lib', '/usr/local/libexec', '/usr/local/lib'];
  if (system.some((place) => existsSync(path.join(place, 'docker/cli-plugins/docker-compose')))) return;
  const installed = await installConda('compose', ['docker-compose=5.5.1']);
  if (installed.missing !== undefined) throw new StepError(`docker compose is not installed: ${installed.missing}`);
  symlinkSync(path.join(installed.folder, 'bin/docker-compose'), path.join(plugins, 'docker-compose'));
}

/** An engine also starts on machines whose kernel then rejects its containers. */
async function tryContainer(): Promise<void> {
  await step('sh', ['-c', 'tar -h -C "$(dirname "$(command -v tini-static)")" -c tini-static | docker import - probe']);
  await docker(['run', '--rm', 'probe', '/tini-static', '--version']);
}

/** testcontainers chooses its engine once, and would prefer the one in the user's ~/.testcontainers.properties. */
async function connectTestcontainers(emptyHome: string): Promise<void> {
  const { HOME } = process.env;
  vi.stubEnv('HOME', emptyHome);
  await getContainerRuntimeClient();
  vi.stubEnv('HOME', HOME);
}
