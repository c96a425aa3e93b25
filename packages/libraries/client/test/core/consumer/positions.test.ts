import { expectValues, TEXTS, TIME_MS } from '@moldau/sim-host/test-values';
import { test } from 'vitest';
import type { OffsetAndMetadata } from '../../../src/index.ts';
import { take } from '../../support/outcomes.ts';
import { describeOnCluster } from '../../support/test-cluster.ts';

const PLACE = { topic: 't', partition: 0 };
const OFFSETS = { zero: 0n, one: 1n, bigint: 1n, digits: 1n };

describeOnCluster('positions and ids of every type', (cluster) => {
  async function prepared() {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a', 'b']);
    return cluster.client();
  }

  test.each(['consumer', 'admin'])('a commit of the %s comes back or is rejected', async (group) => {
    const client = await prepared();
    const admin = client.admin();
    const consumer =
      group === 'admin'
        ? undefined
        : client.consumer({ group, topics: ['t'], autoOffsetReset: 'earliest', autoCommit: false });
    await consumer?.[Symbol.asyncIterator]().next();
    const commit = async (fields: Partial<OffsetAndMetadata>) => {
      const offsets = [{ ...PLACE, offset: 2n, ...fields }];
      await (consumer?.commit(offsets) ?? admin.alterGroupOffsets(group, offsets));
      return (await admin.listGroupOffsets(group))[0];
    };
    await expectValues(async (offset) => (await commit({ offset }))?.offset, {
      converted: { ...OFFSETS, time: BigInt(TIME_MS) },
      rejection: /^MoldauError: offset: .+ is not a valid offset: /,
    });
    await expectValues(async (metadata) => (await commit({ metadata }))?.metadata, {
      kept: TEXTS,
      converted: { undefined: '', null: '' },
      rejection: /^MoldauError: metadata must be /,
    });
    await consumer?.close();
  });

  test('the admin finds and deletes records only by an offset or a time', async () => {
    const admin = (await prepared()).admin();
    const offsetAt = async (at: { timestamp: number }) => (await admin.listOffsets([{ ...PLACE, at }]))[0]?.offset;
    await expectValues(offsetAt, { rejection: /^MoldauError: at must be / });
    await expectValues((timestamp) => offsetAt({ timestamp }), {
      converted: { zero: 0n, one: 0n, bigint: 0n, digits: 0n, time: -1n },
      // Negative times have meanings in Kafka, so the broker judges them.
      rejection: /^MoldauError: (at must be |-7 is not a valid timestamp|the broker answered INVALID_REQUEST)/,
    });
    await expectValues(async (before) => (await admin.deleteRecords([{ ...PLACE, before }]))[0], {
      converted: OFFSETS,
      rejection:
        /^MoldauError: (before: .+ is not a valid offset|records can be deleted up to offset 2|.*OFFSET_OUT_OF_RANGE)/,
    });
  });

  test('a consumer starts, seeks and ends only at an offset or a time', async () => {
    const client = await prepared();
    const rules = { kept: 'bigint', rejection: /^MoldauError: (a start position|until\[0\].offset) must be / };
    const assignments = [{ ...PLACE, from: 0n }];
    await expectValues(
      async (from) => (await take(client.consumer({ assignments: [{ ...PLACE, from }] }), 1))[0]?.offset,
      rules,
    );
    await expectValues(
      async (offset) => BigInt((await take(client.consumer({ assignments, until: [{ ...PLACE, offset }] }), 2)).length),
      rules,
    );
    const consumer = client.consumer({ assignments });
    const messages = consumer[Symbol.asyncIterator]();
    await messages.next();
    await expectValues(async (to) => {
      consumer.seek('t', 0, to);
      return (await messages.next()).value?.offset;
    }, rules);
  });

  test('the ids of groups, members and transactions must be text', async () => {
    const client = await prepared();
    const rejection = /^MoldauError: .*(group|instanceId|transactionalId)/;
    const optional = { kept: 'undefined text digits bom', rejection };
    await expectValues(
      (group) =>
        client
          .consumer({ group, topics: ['t'] })
          .close()
          .then(() => group),
      { kept: 'text digits bom', rejection },
    );
    await expectValues(
      (instanceId) =>
        client
          .consumer({ group: 'g', instanceId, topics: ['t'] })
          .close()
          .then(() => instanceId),
      optional,
    );
    await expectValues(
      (transactionalId) =>
        client
          .producer({ transactionalId })
          .close()
          .then(() => transactionalId),
      optional,
    );
  });
});
