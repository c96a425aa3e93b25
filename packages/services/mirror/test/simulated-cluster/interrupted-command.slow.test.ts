import { Client, MoldauError } from '@moldau/client';
import { LinkedAbortController, partsOf, unlessError } from '@moldau/client/parts';
import type { AlterMirrorResponse, MirrorTarget } from '@moldau/proto';
import { describe, expect, test, vi } from 'vitest';
import { failBack, failOver, planFailback } from '../../src/index.ts';
import { CALL, LINK, MirrorWorld } from './mirror-world.ts';
import { start } from './rights.ts';

const STATES = {
  begins: ({ phase }: MirrorTarget) => phase === 'handing-over',
  compares: ({ isComparing }: MirrorTarget) => isComparing,
  decides: ({ phase }: MirrorTarget) => phase === 'opening',
  ends: ({ phase, movedTopics }: MirrorTarget) =>
    phase === 'taken-over' || (phase === 'copying' && movedTopics.length > 0),
};

/** Runs a failover that is interrupted or times out while the response to a transition is on its way. Returns its notes. */
async function endEarly(
  world: MirrorWorld,
  options: object,
  when: keyof typeof STATES,
  code: 'ABORTED' | 'TIMED_OUT',
  { isAnswered = false } = {},
): Promise<string[]> {
  await start(world);
  const signal = new LinkedAbortController();
  await using source = world.clusters().source;
  await using target = new Client(world.ports, { bootstrap: world.west.grpc });
  const { calls } = partsOf(target);
  const any = calls.any.bind(calls);
  let error: MoldauError | undefined;
  calls.any = async (attempt, call) => {
    const response = await any(attempt, call);
    const state = (response as Partial<AlterMirrorResponse>).record?.target;
    if (error !== undefined || state === undefined || !STATES[when](state)) return response;
    error = new MoldauError(code, 'ended early');
    if (code === 'ABORTED') signal.abort(error);
    if (!isAnswered && (code === 'TIMED_OUT' || call.signal?.aborted)) throw error;
    return response;
  };
  const notes: string[] = [];
  const note = (text: string) => void notes.push(text);
  const failover = failOver({ name: LINK, source, target, isForced: false, note, ...options }, { ...CALL, signal });
  await expect(failover).rejects.toMatchObject({ code });
  return notes;
}

/** Gives the copier time to go on with the failover. */
async function hasMoved(world: MirrorWorld): Promise<boolean> {
  await world.sleep(15_000);
  const { link, isFailingOver } = await world.status();
  expect(isFailingOver).toBe(false);
  return link.failoverPoints.length > 0;
}

describe.each([
  { what: 'a planned failover', options: {} },
  { what: 'a step', options: { step: { topics: ['pay.a'], groups: [] } } },
  { what: 'a failover without a fence', options: { fences: false } },
])('$what', ({ options }) => {
  test.each(['begins', 'compares'] as const)('is aborted by an interruption while it %s', (when) =>
    MirrorWorld.run({}, async (world) => {
      const notes = await endEarly(world, options, when, 'ABORTED');
      expect(await hasMoved(world)).toBe(false);
      expect(notes).toEqual(['the failover is aborted, and has moved nothing']);
      await world.east.send('pay.a', ['v']);
    }),
  );

  test.each(['decides', 'ends'] as const)('says that an interruption comes too late while it %s', (when) =>
    MirrorWorld.run({}, async (world) => {
      expect((await endEarly(world, options, when, 'ABORTED')).at(-1)).toMatch(/already (decided|happened)/);
      expect(await hasMoved(world)).toBe(true);
    }),
  );
});

test.each([
  { isForced: false, when: 'begins', code: 'TIMED_OUT', text: 'may go on' },
  { isForced: true, when: 'decides', code: 'TIMED_OUT', text: 'may go on' },
  { isForced: true, when: 'decides', code: 'ABORTED', text: 'already decided' },
] as const)(
  'the command and the status say that a failover goes on after $code while it $when',
  ({ isForced, when, code, text }) =>
    MirrorWorld.run({}, async (world) => {
      expect(await endEarly(world, { isForced }, when, code)).toEqual([expect.stringContaining(text)]);
      expect((await world.status()).isFailingOver).toBe(true);
      expect(await hasMoved(world)).toBe(true);
    }),
);

test('the status says that a forced failover was interrupted, and how to finish it', () =>
  MirrorWorld.run({}, async (world) => {
    await endEarly(world, { isForced: true }, 'decides', 'ABORTED', { isAnswered: true });
    expect(await world.problems()).toContain('(it was interrupted): run moldau mirror failover dr --force again');
  }));

test('an interrupted command does not call a failover aborted that another has forced meanwhile', () =>
  MirrorWorld.run({}, async (world) => {
    await start(world);
    const signal = new LinkedAbortController();
    await using source = new Client(world.ports, { bootstrap: 'kafka://unreachable:9092' });
    const notes: string[] = [];
    const note = (text: string) => void notes.push(text);
    const options = { name: LINK, source, target: world.west.client, isForced: false, note };
    const hanging = Promise.allSettled([failOver(options, { timeoutMs: 60_000, signal })]);
    await world.sleep(1_000);
    await world.failOver(true);
    signal.abort(new MoldauError('ABORTED', 'interrupted'));
    expect(await hanging).toMatchObject([{ reason: { code: 'ABORTED' } }]);
    expect(notes).toEqual([expect.stringContaining('has already happened')]);
  }));

test('a repeated failback says that the mirror is reversed, and what remains to do', () =>
  MirrorWorld.run({}, async (world) => {
    await start(world);
    await world.failOver(false);
    const clusters = world.clusters(world.west, world.east);
    const plan = () =>
      planFailback(clusters, { name: LINK, sourceAddresses: world.west.kafka, sourceProfile: '' }, CALL);
    await failBack(clusters, await plan(), CALL);
    await expect(plan()).rejects.toThrow(/has reversed it.*__failback.*mirror run.*mirror check/);
  }));

test('a failback names its saved records although the response to its last step is lost', () =>
  MirrorWorld.run({}, async (world) => {
    await start(world);
    await world.failOver(true, { fences: false });
    await world.east.send('pay.a', ['late']);
    await using target = new Client(world.ports, { bootstrap: world.east.grpc });
    const clusters = { ...world.clusters(world.west, world.east), target };
    const plan = () =>
      planFailback(clusters, { name: LINK, sourceAddresses: world.west.kafka, sourceProfile: '' }, CALL);
    const planned = await plan();
    const savedTopic = '__failback.1.pay.a';
    const { calls } = partsOf(target);
    const any = calls.any.bind(calls);
    calls.any = async (attempt, call) => {
      const response = await any(attempt, call);
      const state = await unlessError('UNKNOWN_TOPIC_OR_PARTITION', world.east.config(savedTopic, 'mirror.state'));
      if (state === 'stopped') throw new MoldauError('TIMED_OUT', 'the response is lost');
      return response;
    };
    const onSaved = vi.fn();
    await expect(failBack(clusters, planned, { ...CALL, onSaved })).rejects.toThrow('the response is lost');
    expect(onSaved.mock.calls).toEqual([[[{ topic: 'pay.a', savedTopic, records: 1 }]]]);
    calls.any = any;
    await expect(plan()).rejects.toThrow('has reversed it');
  }));
