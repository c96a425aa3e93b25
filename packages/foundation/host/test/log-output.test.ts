import { expect, test } from 'vitest';
import { LogOutput } from '../src/index.ts';

/** A file that accepts a number of bytes, and then fails like the system. */
class ScriptedFile {
  text = '';
  roomBytes = Infinity;
  code = 'ENOSPC';
  attempts = 0;

  readonly write = (bytes: Uint8Array): number => {
    this.attempts++;
    const taken = bytes.subarray(0, this.roomBytes);
    if (taken.length === 0)
      throw Object.assign(new Error(`${this.code}: write`), { code: this.code, syscall: 'write' });
    this.text += Buffer.from(taken);
    this.roomBytes -= taken.length;
    return taken.length;
  };
}

test.each(['ENOSPC', 'EIO', 'EPIPE', 'EAGAIN'])(
  'log output: %s loses lines, and a later event reports how many',
  (code) => {
    const file = new ScriptedFile();
    file.code = code;
    const lost: number[] = [];
    const output = new LogOutput({ write: file.write, onLost: (lines) => lost.push(lines) });
    output.write('one\n');
    file.roomBytes = 0;
    output.write('two\n');
    output.write('three\n  its stack\n');
    expect(lost).toEqual([1, 2]);
    file.roomBytes = Infinity;
    output.write('four\n');
    output.write('five\n');
    const [one, missing = '', ...rest] = file.text.split('\n');
    expect([one, ...rest]).toEqual(['one', 'four', 'five', '']);
    expect(JSON.parse(missing)).toEqual({
      level: 'warn',
      time: expect.stringMatching(/^\d{4}-\d\d-\d\dT/),
      event: 'log lines were lost',
      lines: 3,
      reason: code,
    });
  },
);

test('log output: a line truncated by a full disk ends before the next event', () => {
  const file = new ScriptedFile();
  const output = new LogOutput({ write: file.write, format: (json) => `lost ${JSON.parse(json).lines}\n` });
  file.roomBytes = 3;
  output.write('a long line\n');
  file.roomBytes = Infinity;
  output.write('next\n');
  expect(file.text).toBe('a l\nlost 1\nnext\n');
});

test('log output: a briefly slow reader gets all lines, and a stuck one delays the process only once', () => {
  const file = new ScriptedFile();
  file.code = 'EAGAIN';
  const output = new LogOutput({
    write: (bytes) => {
      if (file.attempts === 3) file.roomBytes = Infinity;
      return file.write(bytes);
    },
  });
  file.roomBytes = 0;
  output.write('one\n');
  expect(file.text).toBe('one\n');
  file.roomBytes = 0;
  output.write('two\n');
  const before = file.attempts;
  output.write('three\n');
  expect(file.attempts).toBe(before + 1);
});

test('log output: an error that is not from the system is thrown', () => {
  const output = new LogOutput({
    write: () => {
      throw new TypeError('a bug');
    },
  });
  expect(() => output.write('one\n')).toThrow('a bug');
});
