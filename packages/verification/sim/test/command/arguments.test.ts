import { expect, test } from 'vitest';
import { parseCommand } from '../../src/command/arguments.ts';

test('sim --nightly: runs new seeds for 10 hours, or the given seeds for the given time', () => {
  expect(parseCommand(['--nightly'], 7)).toMatchObject({
    kind: 'nightly',
    seedStart: 7,
    seedEnd: 10_007,
    minutes: 600,
  });
  expect(parseCommand(['--nightly', '--seeds', '1..20', '--minutes', '0.5'], 7)).toMatchObject({
    kind: 'nightly',
    seedStart: 1,
    seedEnd: 21,
    minutes: 0.5,
  });
});

test('sim --mixed: --with chooses features and actions, and needs it', () => {
  const args = ['--seed', '1', '--with', 'mirror,fork'];
  expect(parseCommand([...args, '--mixed'], 7)).toMatchObject({ isMixed: true, mix: ['mirror', 'fork'] });
  expect(() => parseCommand(args, 7)).toThrow('--with needs --mixed');
  expect(() => parseCommand(['--ci', '--mixed', '--with', 'spoon'], 7)).toThrow('unknown feature or action spoon');
});

test('sim --tiered: goes with other options, and the faults of the bucket need it', () => {
  const args = ['--seeds', '1..3', '--only', 'late-put,kill'];
  expect(parseCommand([...args, '--tiered'], 7)).toMatchObject({ isTiered: true, only: ['late-put', 'kill'] });
  expect(() => parseCommand(args, 7)).toThrow('the fault late-put needs --tiered');
});

test('sim --jobs: is a kind of seed of its own', () => {
  expect(parseCommand(['--queues', '--seed', '1'], 7)).toMatchObject({ isMixed: true, hasQueues: true });
  expect(() => parseCommand(['--queues', '--losses', '--seed', '1'], 7)).toThrow('name queues in --with');
  expect(parseCommand(['--keys', '--seed', '1'], 7)).toMatchObject({ isMixed: true, hasKeys: true });
  expect(() => parseCommand(['--keys', '--queues', '--seed', '1'], 7)).toThrow('name keys in --with');
  expect(parseCommand(['--jobs', '--seeds', '1..3'], 7)).toMatchObject({ kind: 'seeds', hasJobs: true });
  expect(() => parseCommand(['--jobs', '--ci', '--tiered'], 7)).toThrow('--jobs does not go with');
});

test('sim --lasting: is a kind of seed of its own', () => {
  expect(parseCommand(['--lasting', '--seeds', '1..3'], 7)).toMatchObject({ kind: 'seeds', isLasting: true });
  expect(() => parseCommand(['--lasting', '--ci', '--units'], 7)).toThrow('--lasting does not go with');
});

test('sim --slice: takes a share of the planted bugs, and of nothing else', () => {
  expect(parseCommand(['--all-planted', '--slice', '2/4'], 7).slice).toEqual({ number: 2, count: 4 });
  for (const slice of ['0/4', '5/4', '2'])
    expect(() => parseCommand(['--all-planted', '--slice', slice], 7)).toThrow('K/N');
  expect(() => parseCommand(['--ci', '--slice', '2/4'], 7)).toThrow('--slice needs --all-planted');
});

test('sim --further: takes the choice, which decides the kinds of its seeds too', () => {
  expect(parseCommand(['--further=abc'], 7)).toMatchObject({ kind: 'further', choice: 'abc' });
  expect(() => parseCommand(['--further=abc', '--tiered'], 7)).toThrow('--further goes only with --workers');
});
