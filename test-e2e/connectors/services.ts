/** Starts the servers that the connectors for services are tested with. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { inspect } from 'node:util';
import { initAuthority } from '@moldau/cli/authority';
import type { DriverOptions } from '@moldau/connect';
import { killOnExit } from '@moldau/harness';
import { afterAll } from 'vitest';
import { until } from '../support/until.ts';
import { installServices } from './install.ts';

export const { debian, python, seaweed } = await installServices();
export const certificates: Certificates = await makeCertificates();

/** Returns the environment of a program that was unpacked with its libraries. */
export function debianEnv(folder: string): Record<string, string> {
  const machine = `${{ x64: 'x86_64', arm64: 'aarch64' }[process.arch as string] ?? process.arch}-linux-gnu`;
  return { LD_LIBRARY_PATH: [`usr/lib/${machine}`, `lib/${machine}`].map((each) => path.join(folder, each)).join(':') };
}

/** Starts a server with no other environment than `env`, and waits until it listens. Returns what ends it. */
export async function startServer(
  [program = '', ...argv]: readonly string[],
  { port, env }: { readonly port: number; readonly env: Record<string, string> },
): Promise<() => Promise<void>> {
  const child = spawn(program, argv, { env });
  killOnExit(child);
  let said = '';
  for (const output of [child.stdout, child.stderr])
    output.on('data', (text) => {
      said = (said + text).slice(-2000);
    });
  const exited = once(child, 'exit');
  await until(`${program} listens`, () => {
    if (child.exitCode !== null) throw new Error(`${program} has ended: ${said}`);
    return isListening(port);
  });
  return async () => {
    child.kill('SIGKILL');
    await exited;
  };
}

/** Whether a port of loopback takes connections. */
export function isListening(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1');
  return once(socket, 'connect')
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
}

/** A temporary folder with an authority, and certificates for this machine and for a client. */
export interface Certificates {
  readonly folder: string;
  readonly caFile: string;
  /** Has the key and the certificate. */
  readonly serverFile: string;
  readonly server: { readonly ca: string; readonly cert: string; readonly key: string };
  readonly client: { readonly ca: string; readonly cert: string; readonly key: string };
}

async function makeCertificates(): Promise<Certificates> {
  const folder = mkdtempSync(path.join(tmpdir(), 'moldau-services-'));
  const directory = path.join(folder, 'security');
  await initAuthority({ directory });
  const caFile = path.join(directory, 'ca.pem');
  const serverFile = path.join(directory, 'nodes/localhost/keystore.pem');
  const optionsOf = (file: string): Certificates['server'] => {
    const store = readFileSync(file, 'utf8');
    return { ca: readFileSync(caFile, 'utf8'), cert: store, key: store };
  };
  const client = optionsOf(path.join(directory, 'users/admin/keystore.pem'));
  afterAll(() => rmSync(folder, { recursive: true }));
  return { folder, caFile, serverFile, server: optionsOf(serverFile), client };
}

/** Returns options of TLS as the settings of a connector. */
export function tlsSettings({ ca, cert, key }: Certificates['server']): Record<string, string> {
  return { 'ssl.truststore.certificates': ca, 'ssl.keystore.certificate.chain': cert, 'ssl.keystore.key': key };
}

type Logger = NonNullable<DriverOptions['logger']>;

/** Returns a logger that keeps each event with its fields. */
export function recordingLogger(lines: string[] = [], bound: object = {}): Logger & { readonly lines: string[] } {
  const log = (event: string, fields = {}): void => void lines.push(`${event} ${inspect({ ...bound, ...fields })}`);
  const child = (fields: object): Logger => recordingLogger(lines, { ...bound, ...fields });
  return { lines, debug: log, info: log, warn: log, error: log, child };
}

/** Returns the name and the message of the error with which a call fails. */
export function failureOf(call: Promise<unknown>): Promise<string> {
  return call.then(() => 'no failure', String);
}

/** Returns the numbers from `start` up to, but not including, `end`. */
export function range(start: number, end: number): number[] {
  return Array.from({ length: end - start }, (_, index) => start + index);
}
