import { string } from '@moldau/client';
import type { Delivery } from '../history.ts';
import type { App } from './app.ts';

/** Operators also move each of them alone, and leave the group behind. */
export const GROUP_TOPICS = ['app.orders', 'app.table'];

/** A member of a group, which commits after each record. */
export function readInGroup(app: App): void {
  app.keep(async () => {
    await using consumer = app.client.consumer({
      group: 'app.readers',
      topics: GROUP_TOPICS,
      sessionTimeoutMs: 6_000,
      heartbeatIntervalMs: 1_500,
      autoCommit: false,
      value: string(),
    });
    for await (const { topic, value } of consumer) {
      const read: Delivery = { ...app.now, topic, value: String(value) };
      app.stage.history.reads.push(read);
      await consumer.commit();
      read.doneMs = app.stage.nowMs;
    }
  });
}
