import { present } from '@moldau/base';
import { string } from '@moldau/client';
import { POINT_GAP_MS_MAX } from '../checkers/backup/points-keep-coming.ts';
import { holdDown, release } from '../faults/crash-after-truncation.ts';
import { pick } from '../pick.ts';
import { clientMachine, expectMoldauError } from '../workloads/client-machine.ts';
import { LEDGER_TOPIC } from '../world/observe/transaction-ghosts.ts';
import { partitionsOfTopic } from '../world/topic-partitions.ts';
import { SHARED_TOPIC, type Stage } from './stage.ts';

const FRAIL_TOPIC = 'frail';
const WRITE_MS_MAX = 3_000;
/** A point that began earlier may not have noticed the outage. */
const NOTICE_MS = 6_000;
/** Broker 1 dies. The brokers of the frail topic decide what becomes of it. */
const OUTAGES = [
  { what: 'is below its minimum', brokerIds: [1, 2] },
  { what: 'has no leader', brokerIds: [1] },
] as const;

/** A broker dies for good, in the middle of a write to a topic that cannot do without it. The other topics can. */
export async function outlastOutage(stage: Stage): Promise<void> {
  const { world, random } = stage;
  const { ghost } = world;
  const { what, brokerIds } = present(pick(random, OUTAGES), 'an outage');
  const isTransaction = stage.has('transactions');
  await stage.errand('creator', ({ client }) =>
    client.admin().createTopics([{ name: FRAIL_TOPIC, assignments: [{ partition: 0, brokerIds }] }]),
  );
  const writer = clientMachine(world, 'frail-writer', (client) => {
    const write = async (): Promise<void> => {
      const plain = client.producer({ value: string(), lingerMs: 0 });
      await plain.send(FRAIL_TOPIC, { value: 'first' });
      if (!isTransaction) return void (await plain.send(FRAIL_TOPIC, { value: 'second' }));
      await client.producer({ value: string(), transactionalId: 'frail' }).transaction(async (transaction) => {
        await transaction.send(LEDGER_TOPIC, { value: 'frail entry', partition: 0 });
        await transaction.send(FRAIL_TOPIC, { value: 'second' });
      });
    };
    write()
      .catch((error: unknown) => expectMoldauError(world, error, ['OUTCOME_UNKNOWN']))
      .catch((error: unknown) => world.fail(error));
  });
  writer.start();
  const key = (): string => partitionsOfTopic(world, FRAIL_TOPIC)[0]?.key ?? '';
  // With one replica a transaction is decided, and lacks its marker. With two, the last one has what is not replicated.
  const isMoment = (): boolean =>
    isTransaction && brokerIds.length === 1
      ? ghost.transactions.events.some(
          (each) => each.kind === 'step' && each.transactionalId === 'frail' && each.state === 'PrepareCommit',
        )
      : ghost.log(brokerIds.at(-1) ?? 1, key()).endOffset > 1;
  await world.runUntil(isMoment, WRITE_MS_MAX);
  holdDown(world, [1]);
  writer.kill();
  const sinceMs = world.nowMs;
  const healthy = partitionsOfTopic(world, SHARED_TOPIC).map((each) => each.key);
  ghost.backup.outage = { sinceMs, healthy, what: `${FRAIL_TOPIC} ${what}${isTransaction ? ' in a transaction' : ''}` };
  const hasPoint = (): boolean =>
    ghost.backup.saved.some(
      ({ beganMs, cuts }) => beganMs > sinceMs + NOTICE_MS && healthy.every((each) => cuts.has(each)),
    );
  await world.runUntil(hasPoint, 2 * POINT_GAP_MS_MAX);
  ghost.backup.outage = undefined;
  release(world, [1]);
}
