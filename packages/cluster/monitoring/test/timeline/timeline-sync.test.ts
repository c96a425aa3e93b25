import { Timeline } from '@moldau/metadata';
import { type ReadEventsRequest, TimelineService, type WriteEventsRequest } from '@moldau/proto';
import { expect, test } from 'vitest';
import { TimelineSync } from '../../src/timeline/timeline-sync.ts';

const CLOCK = { nowMs: () => 1, wallMs: () => 1 };

test('timeline sync: a new active controller gets only the events that it lacks', async () => {
  const [broker, controller] = [new Timeline(CLOCK, 'b1', () => 0), new Timeline(CLOCK, 'c2', () => 0)];
  for (let index = 0; index < 2000; index++) {
    const kind = index < 1000 ? 'disk-failed' : 'broker-fenced';
    const happening = { kind, summary: 'x'.repeat(400), cause: 'EIO', nodeIds: [1] } as const;
    broker.derive(happening, { id: `m${index}`, timeMs: 1 });
    if (index > 0)
      controller.derive(index === 1 ? { ...happening, cause: '' } : happening, { id: `m${index}`, timeMs: 1 });
  }
  expect(controller.read(undefined).hasMore).toBe(true);
  const sent = Promise.withResolvers<string[]>();
  const call = async (method: unknown, { after, copies }: ReadEventsRequest & WriteEventsRequest) => {
    if (method === TimelineService.readEvents) return controller.read(after);
    sent.resolve(copies?.events.map(({ event }) => event?.id ?? '') ?? []);
    return { run: controller.run };
  };
  let timerCount = 0;
  const after = (_ms: number, fire: () => void) => {
    if (++timerCount > 1000) sent.resolve([]);
    queueMicrotask(fire);
    return { cancel: () => undefined };
  };
  const sync = new TimelineSync(
    { timers: { after }, stopProcess: sent.reject } as never,
    console as never,
    {
      link: { find: async () => ({ address: 'c2' }), channel: () => ({ call }) },
      timeline: broker,
      store: { save: async () => undefined },
      load: { patienceMs: 0 },
    } as never,
  );
  sync.start();
  const ids = await sent.promise;
  await sync.close();
  expect(ids).toEqual(['m0', 'm1']);
});
