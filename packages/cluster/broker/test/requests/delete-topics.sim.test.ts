import { errorNumber, NO_ERROR, present, RequestError } from '@moldau/base';
import { deleteTopics } from '@moldau/kafka-protocol';
import { ControllerService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { BrokerWorld } from '../support/broker-world.ts';

/** Starts a broker that knows these topics. */
async function worldWith(seed: string, names: readonly string[]) {
  const world = new BrokerWorld(seed, {}, {});
  await world.open(1);
  for (const name of names) world.controller.createTopic(name, [[1]]);
  await world.until(() => world.broker(1).inspect().image.topics.size === names.length);
  const client = world.kafka(1);
  return {
    world,
    remove: async (...topicNames: string[]) => {
      const { responses } = await client.ask(deleteTopics, 5, { topicNames, timeoutMs: 5000 });
      return Object.fromEntries(responses.map(({ name, errorCode }) => [name, errorCode]));
    },
    remaining: () => [...world.controller.image.topics.values()].map(({ name }) => name).sort(),
  };
}

test.each([
  ['existed', ['t']],
  ['did not exist', []],
])('a deletion that arrives late spares the new topic of a name that %s', async (seed, names) => {
  const { world, remove, remaining } = await worldWith(seed, names);
  let arrive: (() => Promise<unknown>) | undefined;
  world.controller.intercept(ControllerService.deleteTopics, (_, handle) => {
    arrive = handle;
    throw new RequestError('REQUEST_TIMED_OUT', 'the request is still on its way');
  });
  expect(await remove('t')).toEqual({ t: errorNumber('REQUEST_TIMED_OUT') });
  world.controller.intercept(ControllerService.deleteTopics, undefined);
  await remove('t');
  world.controller.createTopic('t', [[1]]);

  await world.settle(present(arrive, 'the first request')());
  expect(remaining()).toEqual(['t']);
});

test('a broker deletes topics that were created, or created again, after its last metadata', async () => {
  const { world, remove, remaining } = await worldWith('newer', ['known', 'again', 'other']);
  world.controller.feedDelayMs = 300;
  const topicId = present(world.controller.image.topicIds.get('again'), 'its id');
  world.controller.commit([{ record: { kind: 'removeTopic', value: { topicId } } }]);
  world.controller.createTopic('again', [[1]]);
  world.controller.createTopic('new', [[1]]);

  expect(await remove('new', 'none', 'again', 'known')).toEqual({
    new: NO_ERROR,
    none: errorNumber('UNKNOWN_TOPIC_OR_PARTITION'),
    again: NO_ERROR,
    known: NO_ERROR,
  });
  expect(remaining()).toEqual(['other']);
});

test('a broker whose metadata stays old does not say that a topic is missing', async () => {
  const { world, remove, remaining } = await worldWith('old', ['known']);
  world.controller.feedDelayMs = 5000;
  world.controller.createTopic('new', [[1]]);

  expect(await remove('new')).toEqual({ new: errorNumber('NOT_CONTROLLER') });
  expect(await remove('new', 'known')).toEqual({ new: errorNumber('REQUEST_TIMED_OUT'), known: NO_ERROR });
  expect(remaining()).toEqual(['new']);
});

test('when the deletion of a newer topic fails, the response still reports the deleted ones', async () => {
  const { world, remove, remaining } = await worldWith('partly', ['known']);
  world.controller.feedDelayMs = 300;
  const newId = world.controller.createTopic('new', [[1]]);
  world.controller.intercept(ControllerService.deleteTopics, ({ topicIds }, handle) => {
    if (topicIds.includes(newId)) throw new RequestError('REQUEST_TIMED_OUT', 'no answer');
    return handle();
  });

  expect(await remove('new', 'known')).toEqual({ new: errorNumber('REQUEST_TIMED_OUT'), known: NO_ERROR });
  expect(remaining()).toEqual(['new']);
});

test('a slow deletion spares a topic that was deleted and created again meanwhile', async () => {
  const { world, remove, remaining } = await worldWith('slow', ['t']);
  world.controller.intercept(ControllerService.deleteTopics, async (_, handle) => {
    world.controller.intercept(ControllerService.deleteTopics, undefined);
    await new Promise<void>((resolve) => world.scheduler.after(4000, resolve));
    const topicId = present(world.controller.image.topicIds.get('t'), 'its id');
    world.controller.commit([{ record: { kind: 'removeTopic', value: { topicId } } }]);
    world.controller.createTopic('t', [[1]]);
    return handle();
  });

  expect(await remove('t')).toEqual({ t: errorNumber('NOT_CONTROLLER') });
  expect(remaining()).toEqual(['t']);
});
