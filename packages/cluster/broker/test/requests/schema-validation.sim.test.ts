import {
  errorNumber,
  present,
  pureChecksum,
  type RecordFields,
  type RecordsVerdict,
  type RecordValidator,
  utf8Decode,
} from '@moldau/base';
import { assignProducer, BATCH_HEADER_BYTES } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { BrokerWorld, batchOf } from '../support/broker-world.ts';

const VALIDATING = { 'confluent.value.schema.validation': 'true', 'retention.ms': '-1' };

/** Rejects values that begin with `bad`, after a time that the first value of a call may state. */
class SimValidator implements RecordValidator {
  readonly counts = undefined;
  readonly seen: string[] = [];
  undecided: string | undefined;
  after: (delayMs: number) => Promise<void> = () => Promise.resolve();

  async validate({ bytes, fields }: RecordFields): Promise<RecordsVerdict> {
    const values = Array.from({ length: fields.length / 4 }, (_, n) => ({
      index: present(fields[4 * n], 'an index'),
      message: utf8Decode(bytes.subarray(fields[4 * n + 2], fields[4 * n + 3])),
    }));
    this.seen.push(...values.map(({ message }) => message));
    await this.after(Number(values[0]?.message) || 0);
    return { errors: values.filter(({ message }) => message.startsWith('bad')), undecided: this.undecided };
  }

  close(): Promise<void> {
    return Promise.resolve();
  }
}

async function setUp(seed: string, { hasValidator } = { hasValidator: true }) {
  const validator = new SimValidator();
  const world = new BrokerWorld(seed, hasValidator ? { recordValidator: validator } : {});
  validator.after = (delayMs) => new Promise((resolve) => world.scheduler.after(delayMs, resolve));
  await world.open(1);
  const topicId = world.controller.createTopic('t', [[1]], VALIDATING);
  const otherId = world.controller.createTopic('other', [[1]], { 'retention.ms': '-1' });
  await world.until(() => [topicId, otherId].every((id) => world.replica(1, id)?.serves === true));
  const producer = world.producer(1);
  const send = (baseSequence: number, ...texts: string[]): number =>
    producer.send(topicId, batchOf(texts, { producerId: 7, producerEpoch: 0, baseSequence }));
  return { validator, topicId, otherId, producer, send };
}

describe('schema validation', () => {
  test('batches keep their order while the first is validated, and other topics do not wait', async () => {
    const { validator, topicId, otherId, producer } = await setUp('order');
    const sent = ['3000', '1', '2'].map((text) => producer.send(topicId, batchOf([text])));
    expect(await producer.produce(otherId, ['bad'])).toMatchObject({ errorCode: 0 });
    expect(validator.seen).toEqual(['3000']);
    for (const [baseOffset, correlation] of sent.entries())
      expect(await producer.answer(correlation)).toMatchObject({ errorCode: 0, baseOffset });
  });

  test('a rejection names its records, and the batches behind it are neither validated nor appended', async () => {
    const { validator, producer, send } = await setUp('refusal');
    const [first, second] = [send(0, 'a', 'bad 1', 'b', 'bad 2'), send(4, 'c')];
    expect(await producer.answer(first)).toMatchObject({
      errorCode: errorNumber('INVALID_RECORD'),
      message: '2 of 4 records are rejected; record 1: bad 1',
      recordErrors: [
        { index: 1, message: 'bad 1' },
        { index: 3, message: 'bad 2' },
      ],
    });
    expect(await producer.answer(second)).toMatchObject({ errorCode: errorNumber('OUT_OF_ORDER_SEQUENCE_NUMBER') });
    expect(validator.seen).not.toContain('c');
  });

  test('an undecided batch must be sent again, and a duplicate gets its offset without the validator', async () => {
    const { validator, producer, send } = await setUp('duplicate');
    expect(await producer.answer(send(0, 'a'))).toMatchObject({ errorCode: 0, baseOffset: 0 });
    validator.undecided = 'the registry is down';
    expect(await producer.answer(send(0, 'a'))).toMatchObject({ errorCode: 0, baseOffset: 0 });
    expect(await producer.answer(send(1, 'b'))).toMatchObject({
      errorCode: errorNumber('NOT_ENOUGH_REPLICAS'),
      message: expect.stringContaining('the registry is down'),
    });
    validator.undecided = undefined;
    expect(await producer.answer(send(1, 'b'))).toMatchObject({ errorCode: 0, baseOffset: 1 });
  });

  test('a value that claims the bytes of the next record is rejected', async () => {
    const { topicId, producer } = await setUp('malformed');
    const batch = batchOf(['a', 'b']);
    // After the length, the attributes, two deltas and the length of the key; as a zigzag varint.
    batch[BATCH_HEADER_BYTES + 5] = 2 * 6;
    assignProducer(batch, { producerId: -1, producerEpoch: -1, baseSequence: -1 }, pureChecksum);
    expect(await producer.answer(producer.send(topicId, batch))).toMatchObject({
      errorCode: errorNumber('INVALID_RECORD'),
      message: expect.stringContaining('the records of a batch cannot be read'),
    });
  });

  test('a broker without a registry rejects the records, and names the setting', async () => {
    const { topicId, producer } = await setUp('without', { hasValidator: false });
    expect(await producer.produce(topicId, ['a'])).toMatchObject({
      errorCode: errorNumber('POLICY_VIOLATION'),
      message: expect.stringContaining('confluent.schema.registry.url'),
    });
  });
});
