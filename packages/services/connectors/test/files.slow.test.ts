import {
  appendFileSync,
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  ConfigError,
  type RawConfig,
  SinkDriver,
  SourceDriver,
  type SourceDriverOptions,
  type Value,
} from '@moldau/connect';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { fileSink, fileSource } from '../src/index.ts';

let root: string;
let folder: string;
let file: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'moldau-files-'));
  folder = join(root, 'allowed');
  file = join(folder, 'a.log');
  mkdirSync(folder);
  return () => rmSync(root, { recursive: true });
});

function source(config: RawConfig = {}, options: SourceDriverOptions = {}) {
  const driver = new SourceDriver(
    fileSource,
    { file: 'a.log', topic: 't', 'poll.interval.ms': '2', ...config },
    { directories: [folder], ...options },
  );
  onTestFinished(() => driver.stop());
  const read = async (count: number): Promise<Value[]> => (await driver.read(count)).map(({ value }) => value);
  return { driver, read };
}

/** Expects a source to stop at a gap, and returns one that accepts it. */
async function pastGap({ driver, read }: ReturnType<typeof source>, what: string): Promise<ReturnType<typeof source>> {
  const failure = await read(1).catch(String);
  expect(failure).toContain(what);
  const [, ids = ''] = /add (\S+) to accepted.gaps/.exec(String(failure)) ?? [];
  return source({ 'accepted.gaps': ids }, { offsets: driver.offsets });
}

function sink(config: RawConfig = {}) {
  const driver = new SinkDriver(fileSink, { file: 'a.log', ...config }, { directories: [folder] });
  onTestFinished(() => driver.stop());
  return { driver, put: (...values: Value[]) => driver.put(values.map((value) => ({ topic: 't', value }))) };
}

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');
const written = (path = file): string => readFileSync(path, 'utf8');

test('FileSource: delivers', async () => {
  const { driver, read } = source();
  writeFileSync(file, 'one\n\ntw');
  expect(await driver.read(2)).toEqual(
    ['one', ''].map((value) => ({ topic: 't', value, valueSchema: { type: 'string' } })),
  );
  appendFileSync(file, 'o\r');
  expect(await read(1)).toEqual(['two']);
  appendFileSync(file, '\nthree\n');
  expect(await read(1)).toEqual(['three']);
});

test('FileSource: resumes', async () => {
  const lines = Array.from({ length: 30_000 }, (_, index) => `${index} ${'ü'.repeat(index % 90)}`);
  writeFileSync(file, `${lines.join('\r\n')}\r\n`);
  const { driver } = source();
  while (driver.records.length < lines.length) {
    await driver.read(1);
    await driver.restart();
  }
  expect(driver.records.map(({ value }) => value).join('\n') === lines.join('\n')).toBe(true);
});

test.each([
  ['UTF-8 with a mark', Buffer.from('\ufeff€ਊü\r\n😀\r\n'), {}],
  ['CR', Buffer.from('€ਊü\r😀\r'), {}],
  ['two files with marks in one', Buffer.from('\ufeff€ਊü\n\ufeff😀\n'), {}],
  ['UTF-16LE', utf16('\ufeff€ਊü\r\n😀\r\n'), { encoding: 'utf-16le' }],
  ['UTF-16BE', utf16('\ufeff€ਊü\n😀\n').swap16(), { encoding: 'utf-16be' }],
  ['UTF-16 without a mark', utf16('€ਊü\n😀\n'), { encoding: 'UTF-16LE' }],
])('FileSource: reads %s that comes byte by byte', async (_, bytes, config) => {
  const { driver, read } = source(config);
  const values: Value[] = [];
  for (const byte of bytes) {
    appendFileSync(file, Buffer.of(byte));
    values.push(...(await driver.readFor(4)).map(({ value }) => value));
    await driver.restart();
  }
  expect([...values, ...(await read(2 - values.length))]).toEqual(['€ਊü', '😀']);
});

test('FileSource: reads Latin-1 as Windows saves it', async () => {
  writeFileSync(file, Buffer.from('\x80 f\xfcr \x93x\x94\n', 'latin1'));
  const { read } = source({ encoding: 'latin1' });
  expect(await read(1)).toEqual(['€ für “x”']);
});

test('FileSource: an offset in a file of UTF-16 stays until the encoding is set, also if errors are tolerated', async () => {
  writeFileSync(file, utf16('\ufeffone\r\n'));
  const first = source({ encoding: 'utf-16le' });
  expect(await first.read(1)).toEqual(['one']);
  appendFileSync(file, utf16('two\r\n'));
  const unset = source({ 'errors.tolerance': 'all' }, { offsets: first.driver.offsets });
  await expect(unset.read(1)).rejects.toThrow('The file "a.log" is not utf-8. Set `encoding`');
  expect(await source({ encoding: 'utf-16le' }, { offsets: unset.driver.offsets }).read(1)).toEqual(['two']);
});

test('FileSource: takes a last line without an end after partial.line.ms, and once', async () => {
  writeFileSync(file, 'one');
  const { read } = source({ 'partial.line.ms': '5' });
  expect(await read(1)).toEqual(['one']);
  appendFileSync(file, '\r\ntwo\n');
  expect(await read(1)).toEqual(['two']);
});

test('FileSource: tombstones', async () => {
  writeFileSync(file, '{"id":9007199254740993}\n \nnull\n');
  expect(await source({ format: 'json' }).read(2)).toEqual([{ id: 9007199254740993n }, null]);
});

const CHANGES: readonly (readonly [string, () => void, readonly string[]])[] = [
  ['truncated, and longer than before', () => writeFileSync(file, 'a longer line\n'), ['a longer line']],
  [
    'renamed',
    () => {
      renameSync(file, join(folder, 'old'));
      appendFileSync(join(folder, 'old'), 'late\ncut');
      writeFileSync(file, 'one\n');
    },
    ['late', 'cut', 'one'],
  ],
  [
    'copied and truncated',
    () => {
      copyFileSync(file, `${file}.1`);
      appendFileSync(`${file}.1`, 'late\n');
      writeFileSync(file, 'new\n');
    },
    ['late', 'new'],
  ],
  [
    'deleted',
    () => {
      rmSync(file);
      writeFileSync(file, 'new\n');
    },
    ['new'],
  ],
  [
    'saved by an editor',
    () => {
      writeFileSync(join(folder, 'temporary'), 'one\ntwo\n');
      renameSync(join(folder, 'temporary'), file);
    },
    ['two'],
  ],
];

test.each(
  CHANGES.flatMap(([name, change, expected]) =>
    ['runs', 'is stopped'].map((when) => ({ name, when, change, expected })),
  ),
)('FileSource: follows a file that is $name while the task $when', async ({ name, when, change, expected }) => {
  writeFileSync(file, 'one\n');
  const first = source();
  await first.read(1);
  if (when !== 'runs') await first.driver.stop();
  change();
  // A running task still has a deleted file open.
  const isGap = name.startsWith('truncated') || (name === 'deleted' && when !== 'runs');
  const { driver, read } = isGap ? await pastGap(first, 'was truncated or replaced') : first;
  expect(await read(expected.length)).toEqual(expected);
  await driver.restart();
  appendFileSync(file, 'end\n');
  expect(await read(1)).toEqual(['end']);
});

test.each([
  ['.2', ['two', 'three', 'four'], []],
  ['.2.gz', ['three', 'four'], [expect.stringContaining('a.log.2.gz')]],
])('FileSource: resumes after several rotations, one of them to a.log%s', async (suffix, expected, warnings) => {
  const writeAt = (path: string, text: string, seconds: number): void => {
    writeFileSync(path, text);
    utimesSync(path, seconds, seconds);
  };
  writeAt(`${file}.4`, 'older\n', 1);
  writeAt(file, 'one\n', 2);
  const first = source();
  await first.read(1);
  await first.driver.stop();
  renameSync(file, `${file}.3`);
  writeAt(file + suffix, 'two\n', 3);
  writeAt(`${file}.1`, 'three\n', 4);
  writeAt(`${file}.bak`, 'no rotation\n', 5);
  writeAt(file, 'four\n', 6);
  const { driver, read } = warnings.length > 0 ? await pastGap(first, 'is compressed') : first;
  for (const line of expected) {
    expect(await read(1)).toEqual([line]);
    await driver.restart();
  }
  expect(driver.status.warnings).toEqual(warnings);
});

/** Reads `one` from a file, and rotates it as logrotate does with `compress`. Returns the source, stopped. */
async function afterCompression(next: string | undefined): Promise<ReturnType<typeof source>> {
  writeFileSync(file, 'one\n');
  utimesSync(file, 1, 1);
  const { driver, read } = source();
  await read(1);
  renameSync(file, `${file}.1`);
  if (next !== undefined) writeFileSync(file, next);
  writeFileSync(`${file}.1.gz`, 'compressed');
  utimesSync(`${file}.1.gz`, 1, 1);
  rmSync(`${file}.1`);
  const committed = () => driver.readFor(10).then(() => driver.offsets[0]?.offset);
  await expect.poll(committed, { timeout: 20_000 }).toMatchObject({ ended: true });
  await driver.stop();
  return { driver, read };
}

test.each([
  ['is missing', undefined, 'two'],
  ['is empty', '', 'two'],
  ['has no whole line', 'and ', 'and two'],
])('FileSource: sees no gap after a file that it has read to its end, while the next one %s', async (_, next, line) => {
  const { read } = await afterCompression(next);
  appendFileSync(file, 'two\n');
  expect(await read(1)).toEqual([line]);
});

test('FileSource: stops at a file that was compressed unread, after one that it has read to its end', async () => {
  const { read } = await afterCompression('');
  renameSync(`${file}.1.gz`, `${file}.2.gz`);
  writeFileSync(`${file}.1.gz`, 'unread');
  await expect(read(1)).rejects.toThrow('"a.log.1.gz" is compressed');
});

test('FileSource: stops each time that its file is overwritten', async () => {
  writeFileSync(file, 'one\n');
  const first = source();
  await first.read(1);
  await first.driver.stop();
  writeFileSync(file, 'other\n');
  const { driver, read } = await pastGap(first, 'was truncated or replaced');
  expect(await read(1)).toEqual(['other']);
  await driver.stop();
  writeFileSync(file, 'the third\n');
  await expect(read(1)).rejects.toThrow('was truncated or replaced');
});

test("FileSource: continues at an offset of Kafka's connector", async () => {
  writeFileSync(file, 'one\ntwo\n');
  const offset = { partition: { filename: 'a.log' }, offset: { position: 4 } };
  expect(await source({}, { offsets: [offset] }).read(1)).toEqual(['two']);
  expect(fileSource.checkOffset?.(offset)).toBeUndefined();
  expect(fileSource.checkOffset?.({ ...offset, offset: { position: -1 } })).toContain('position');
});

test('FileSource: bad input', async () => {
  writeFileSync(file, Buffer.from(`1\n"\xfc"\n{\n2\0\n${'9'.repeat(2_500_001)}\n3\n`, 'latin1'));
  const strict = source({ format: 'json' });
  expect(await strict.read(1)).toEqual([1]);
  await expect(strict.read(1)).rejects.toThrow('The line at byte 2 of "a.log" cannot be read. It is not utf-8.');
  const { driver } = source({ format: 'json', 'errors.tolerance': 'all' });
  expect((await driver.read(2)).map(({ value }) => value)).toEqual([1, 3]);
  expect(driver.rejected.map(({ error }) => error.message)).toEqual(
    ['not utf-8', 'not valid JSON', 'zero byte', 'more than 1048576 bytes'].map((part) =>
      expect.stringContaining(part),
    ),
  );
});

/** Paths that lead out of the allowed folder. */
function outsidePaths(): string[] {
  writeFileSync(join(root, 'secret'), 'secret\n');
  symlinkSync(join(root, 'secret'), join(folder, 'link'));
  symlinkSync(join(root, 'new'), join(folder, 'dangling'));
  symlinkSync(root, join(folder, 'up'));
  return ['../secret', join(root, 'secret'), `${folder}-2/a`, '../secret/a', 'link', 'dangling', 'up/new', '.'];
}

test('FileSource: bad config', async () => {
  expect(() => source({ topic: '' })).toThrow(ConfigError);
  for (const path of outsidePaths())
    await expect(source({ file: path }).read(1)).rejects.toThrow('outside the directories');
  await expect(source({ file }, { directories: [] }).read(1)).rejects.toThrow('allows (none)');
  mkdirSync(file);
  await expect(source().read(1)).rejects.toThrow('not a regular file');
});

test('FileSink: delivers', async () => {
  const { driver, put } = sink();
  await put('für', { id: 9007199254740993n });
  renameSync(file, `${file}.1`);
  await put(5);
  await driver.commit();
  expect([written(`${file}.1`), written(), driver.committed('t')]).toEqual([
    'für\n{"id":9007199254740993}\n',
    '5\n',
    3n,
  ]);
});

test('FileSink: resumes', async () => {
  const { driver, put } = sink();
  await put('one');
  await driver.commit();
  await put('two');
  writeFileSync(file, 'one\ntw');
  await driver.restart();
  expect(written()).toBe('one\ntw\ntwo\n');
});

test('FileSink: tombstones', async () => {
  await sink({ format: 'json' }).put(null, 'null', 'a\nb');
  expect(written()).toBe('null\n"null"\n"a\\nb"\n');
});

test('FileSink: tasks', async () => {
  const tasks = [sink(), sink()];
  for (const { put } of tasks) await put();
  await Promise.all(
    tasks.map(({ put }, index) => put(...Array.from({ length: 1000 }, () => String(index).repeat(999)))),
  );
  const lines = written().trimEnd().split('\n');
  expect([lines.length, new Set(lines).size]).toEqual([2000, 2]);
});

test('FileSink: bad input', async () => {
  await expect(sink().put('a\nb')).rejects.toThrow('line end');
  const { driver, put } = sink({ 'errors.tolerance': 'all' });
  await put('a\rb', 'c');
  expect([written(), driver.rejected.length]).toEqual(['c\n', 1]);
});

test('FileSink: bad config', async () => {
  expect(() => sink({ format: 'csv' })).toThrow(ConfigError);
  for (const path of outsidePaths())
    await expect(sink({ file: path }).put('x')).rejects.toThrow('outside the directories');
  writeFileSync(file, utf16('\ufeffa\n'));
  await expect(sink().put('x')).rejects.toThrow('is not UTF-8');
});

test('FileSource: its note says what it waits for', async () => {
  let note: string | undefined;
  const { read } = source({}, { onNote: (text) => (note = text) });
  await expect.poll(() => note).toBe('waiting for the file "a.log", which does not exist');
  writeFileSync(file, 'a\nz');
  await expect.poll(() => note, { timeout: 20_000 }).toBe('waiting for the end of the last line; see partial.line.ms');
  appendFileSync(file, '\n');
  expect(await read(2)).toEqual(['a', 'z']);
  await expect.poll(() => note).toBeUndefined();
});
