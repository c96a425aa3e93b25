import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { promisify } from 'node:util';
import { initAuthority } from '@moldau/cli/authority';
import { findFreePorts, HOST } from '@moldau/local-cluster';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { CommandProcess } from '../support/command.ts';
import { onPath } from './chart/tools.ts';

const UNIT = readFileSync(new URL('../../deploy/systemd/moldau@.service', import.meta.url), 'utf8');
const PAGE = readFileSync(new URL('../../docs/guide/systemd.md', import.meta.url), 'utf8');

const root = mkdtempSync(path.join(tmpdir(), 'moldau-systemd-'));
afterAll(() => rmSync(root, { recursive: true, maxRetries: 20, retryDelay: 100 }));

/** Returns the words of a command of the unit. A word `$NAME` becomes the words of its value, as in systemd. */
function commandOf(directive: string, instance: string, variables: Readonly<Record<string, string>> = {}): string[] {
  const [, line = ''] = new RegExp(`^${directive}=-?(.*)$`, 'm').exec(UNIT) ?? [];
  return line
    .replaceAll('%i', instance)
    .split(' ')
    .flatMap((word) => (/^\$\w+$/.test(word) ? (variables[word.slice(1)]?.split(' ') ?? []) : word))
    .map((word) => word.replaceAll(/\$\{(\w+)\}/g, (_, name: string) => variables[name] ?? ''));
}

test('systemd: systemd-analyze has nothing to say about the unit', (context) => {
  context.skip(onPath('systemd-analyze') === undefined, 'the machine has no systemd-analyze');
  const file = path.join(root, 'moldau@.service');
  // It also checks that the programs are installed.
  writeFileSync(file, UNIT.replaceAll(/^(Exec\w+=-?)\w+/gm, `$1${process.execPath}`));
  const { status, stdout, stderr } = spawnSync('systemd-analyze', ['verify', file], { encoding: 'utf8' });
  const own = (stdout + stderr).split('\n').filter((line) => line.includes('moldau'));
  expect({ status, own }).toEqual({ status: 0, own: [] });
});

test('systemd: the commands of the unit run the nodes of the page, and ask whether they may stop', async (context) => {
  context.skip(onPath('curl') === undefined, 'the machine has no curl');
  const ports = new Map(
    (await findFreePorts(5)).map((free, index) => [['9092', '19090', '19100', '19644', '19645'][index], free]),
  );
  const onThisMachine = (text: string): string =>
    text
      .replaceAll(/,\d+@[\w.:]+/g, '')
      .replaceAll('m1.example.com', HOST)
      .replaceAll(/(?<=:)\d+/g, (port) => String(ports.get(port)))
      .replaceAll(/\/(etc|var\/lib)\/moldau/g, root);
  const ofPage = (pattern: RegExp): string => onThisMachine(pattern.exec(PAGE)?.[1] ?? '');
  await initAuthority({ directory: path.join(root, 'security'), nodes: [HOST] });
  const security = readFileSync(path.join(root, 'security/nodes', HOST, 'security.properties'), 'utf8');
  const instances = {
    broker: { ADMIN_URL: ofPage(/^ADMIN_URL=(https:.*)$/m), CURL_OPTIONS: ofPage(/^CURL_OPTIONS=(.*)$/m) },
    controller: { ADMIN_URL: ofPage(/ADMIN_URL=(\S+) > \S+controller.env/) },
  };
  const nodes = Object.entries(instances).map(([name, variables]) => {
    const settings = ofPage(new RegExp(`^# /etc/moldau/${name}.properties\n([^\`]*)`, 'm'));
    writeFileSync(path.join(root, `${name}.properties`), settings + security);
    const admin = name === 'broker' ? ['--set', `admin.listener=${variables.ADMIN_URL}`] : [];
    const node = new CommandProcess([...commandOf('ExecStart', name).slice(1).map(onThisMachine), ...admin]);
    onTestFinished(() => node.kill());
    return { name, variables, node };
  });
  await nodes[0]?.node.untilSaid(/"registered"/);
  for (const { name, variables, node } of nodes) {
    const [program = '', ...argv] = commandOf('ExecStop', name, { ...variables, STOP_WAIT_SECONDS: '30' });
    expect((await promisify(execFile)(program, argv)).stdout).toMatch(/^may stop within \d+ s$/m);
    node.child.kill('SIGTERM');
    expect(await node.ended).toBe(0);
  }
});

test('systemd: a node that could not start is tried again, more slowly than one that crashed', async () => {
  // A file that comes late ends a node like a name or an address that does.
  const node = new CommandProcess(['server', '--config', path.join(root, 'late.properties')]);
  const code = await node.ended;
  expect(UNIT.match(/^(Restart|\w+ExitStatus|StartLimit\w+)=.*/gm)).toEqual([
    'StartLimitIntervalSec=0',
    'Restart=on-failure',
  ]);
  const script = /^ExecStopPost=sh -c '(.*)'$/m.exec(UNIT)?.[1]?.replaceAll('$$', '$');
  const pauseAfter = async (status: unknown): Promise<string> => {
    const env = { EXIT_STATUS: String(status) };
    return (await promisify(execFile)('/bin/sh', ['-c', `sleep() { printf $1; }; ${script}`], { env })).stdout;
  };
  expect(await Promise.all([code, 0, 70, 'KILL'].map(pauseAfter))).toEqual(['9', '', '', '']);
});
