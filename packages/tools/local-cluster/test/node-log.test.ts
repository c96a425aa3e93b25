import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { needsSystem } from '@moldau/sim-host/test-platform';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { LogReader } from '../src/log-files.ts';
import { NodeLog } from '../src/node-log.ts';

let directory = '';
beforeEach(() => {
  directory = mkdtempSync(path.join(tmpdir(), 'moldau-node-log-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

test('node log: events of level error are reported, also when a chunk ends within a line', () => {
  const errors: string[] = [];
  const log = new NodeLog(path.join(directory, 'node.log'), (line) => errors.push(line));
  log.write(Buffer.from('{"level":"info","event":"listening"}\n{"level":"error","event":"disk off'));
  log.write(Buffer.from('line","err":{"message":"EIO"}}\nnot an event\n{"level":"error","event":"a bug"}\n'));
  log.close();
  expect(errors).toEqual(['disk offline: EIO', 'a bug']);
});

test('node log: a long log is limited to two files of 8 MiB', () => {
  const file = path.join(directory, 'node.log');
  const log = new NodeLog(file, () => undefined);
  const chunk = Buffer.alloc(1024 * 1024, 'x\n');
  for (let i = 0; i < 20; i++) log.write(chunk);
  log.write(Buffer.from('last words'));
  log.close();
  expect(statSync(file).size + statSync(`${file}.1`).size).toBeLessThanOrEqual(16 * 1024 * 1024);
  expect(readFileSync(file, 'utf8').endsWith('last words')).toBe(true);
  expect(log.tail.endsWith('last words')).toBe(true);
});

test('node log: lines lost to a full disk are reported once', (context) => {
  needsSystem(context, 'Linux', 'the full disk is /dev/full');
  const file = path.join(directory, 'node.log');
  symlinkSync('/dev/full', file);
  const told: string[] = [];
  const log = new NodeLog(file, (line) => told.push(line));
  log.write(Buffer.from('one\n'));
  log.write(Buffer.from('{"level":"error","event":"a bug"}\n'));
  log.close();
  expect(told).toEqual([expect.stringMatching(/^log lines are lost: ENOSPC/), 'a bug']);
  expect(log.tail).toBe('one\n{"level":"error","event":"a bug"}\n');
});

test('node log: a file that cannot be opened is written as soon as it can', () => {
  const file = path.join(directory, 'missing', 'node.log');
  const log = new NodeLog(file, () => undefined);
  log.write(Buffer.from('one\n'));
  mkdirSync(path.dirname(file));
  log.write(Buffer.from('two\n'));
  log.close();
  const [missing = '', two] = readFileSync(file, 'utf8').split('\n');
  expect(JSON.parse(missing)).toMatchObject({ lines: 1, reason: 'ENOENT' });
  expect(two).toBe('two');
});

test('node log: a reader gets each whole line once, also across the change of files', async () => {
  const file = path.join(directory, 'node.log');
  const reader = new LogReader(file);
  appendFileSync(file, 'first\nsec');
  expect(await reader.next()).toEqual(['first']);
  appendFileSync(file, 'ond\n');
  renameSync(file, `${file}.1`);
  appendFileSync(file, '3\n');
  expect(await reader.next()).toEqual(['second', '3']);
  expect(await reader.next()).toEqual([]);
});
