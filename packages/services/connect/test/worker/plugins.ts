/** Connectors for the tests of the worker. They tell the test what happens through a BroadcastChannel. */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { defineSink, defineSource, defineTransform, field, RetriableError } from '../../src/index.ts';

const about = { version: '1.0.0', description: 'For tests.' };
const channel = new BroadcastChannel('connectors');
channel.unref();
const tell = (connector: string, event: string): void => channel.postMessage({ connector, event });
let failureCount = 0;

/** Writes `PART:N` for each N below `count`. The parts are divided among the tasks. */
export const numbers = defineSource({
  ...about,
  name: 'Numbers',
  aliases: ['numbers'],
  config: {
    topic: field.string({ doc: 'Where to.' }),
    count: field.int({ doc: 'Records of each part.', default: 10, min: 0 }),
    parts: field.int({ doc: 'Source partitions.', default: 1 }),
    batch: field.int({ doc: 'Records of a batch.', default: 5 }),
    'pause.ms': field.int({ doc: 'After each round.', default: 0 }),
    outages: field.int({ doc: 'How often it loses its database, after a batch.', default: 0 }),
    'bad.at': field.int({ doc: 'Here it rejects input, and writes a record that is too large.', default: -1 }),
    password: field.password({ doc: 'Not used.', default: '' }),
  },
  tasksMax: ({ parts }) => parts,
  isExactlyOnce: ({ parts }) => parts < 100,
  topics: ({ topic }) => ({ topic: [topic] }),
  checkOffset: ({ offset }) => (offset === null || 'next' in offset ? undefined : 'An offset needs next.'),
  async *poll({ connector, config, taskId, taskCount, offset, signal, reject }) {
    const parts = Array.from({ length: config.parts }, (_, part) => part).filter((part) => part % taskCount === taskId);
    const next = new Map(parts.map((part) => [part, Number(offset({ part })?.['next'] ?? 0)]));
    tell(connector, `start ${taskId}`);
    while ([...next.values()].some((start) => start < config.count)) {
      for (const [part, start] of next) {
        const end = Math.max(start, Math.min(start + config.batch, config.count));
        const isBad = start <= config['bad.at'] && config['bad.at'] < end;
        if (isBad) reject('unreadable', new Error('no number'));
        const records = Array.from({ length: end - start }, (_, index) => ({
          topic: config.topic,
          value: start + index === config['bad.at'] ? 'x'.repeat(2_000_000) : `${part}:${start + index}`,
        }));
        next.set(part, end);
        const onCommitted = () => (end === config.count ? tell(connector, `committed ${part}`) : undefined);
        yield { records, offsets: [{ partition: { part }, offset: { next: end } }], onCommitted };
      }
      if (failureCount++ < config.outages) throw new RetriableError('the database is gone');
      if (config['pause.ms'] > 0) await sleep(config['pause.ms'], undefined, { signal });
    }
    if (!signal.aborted) await once(signal, 'abort');
    tell(connector, `stop ${taskId}`);
  },
});

export const faulty = defineSource({
  ...about,
  name: 'Faulty',
  config: {
    fault: field.choice(['throw', 'uncaught', 'exit', 'loop', 'heap', 'buffers', 'deaf', 'outage'], {
      doc: 'What it does.',
    }),
    password: field.password({ doc: 'It shows up in errors.', default: '' }),
  },
  isExactlyOnce: ({ fault }) => fault === 'exit',
  async *poll({ config: { fault, password }, logger }) {
    const kept: unknown[] = [];
    logger.warn('login', { url: `db://ann:${encodeURIComponent(password)}@host`, options: { password } });
    if (fault === 'throw') throw new Error('no login', { cause: new Error(`${password} is wrong`) });
    if (fault === 'outage') throw new RetriableError('the database is gone');
    if (fault === 'uncaught') queueMicrotask(() => JSON.parse(password));
    if (fault === 'exit') process.exit(3);
    // At the heap limit of its thread, one growing array would end the whole process.
    while (fault === 'heap' && kept.length < 50_000_000) kept.push(0.5);
    while (fault === 'buffers' && kept.length < 100) {
      kept.push(Buffer.alloc(4_000_000));
    }
    // The thread has no turn while its memory is measured.
    while (['loop', 'heap', 'buffers'].includes(fault))
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    yield { records: [] };
    await sleep(1_000_000);
  },
});

export const others = [
  /** Tells each value. It rejects the value `reject`, and loses its database at the first `outage`. */
  defineSink({
    ...about,
    name: 'Collect',
    config: {
      start: field.int({ doc: 'Offset at which it starts by itself.', default: -1 }),
      durable: field.int({ doc: 'Highest offset that flush reports.', default: -1 }),
    },
    open: ({ connector, config, reject }) => ({
      async put(records) {
        for (const record of records) {
          if (record.value === 'outage' && failureCount++ === 0) throw new RetriableError('the database is gone');
          if (record.value === 'reject') reject(record, new Error('not wanted'));
          else tell(connector, `${record.topic} ${String(record.value)}`);
        }
      },
      flush: async (ends) =>
        config.durable < 0 ? undefined : ends.map((end) => ({ ...end, offset: BigInt(config.durable) })),
      assigned: async (partitions) =>
        config.start < 0 ? undefined : partitions.map((each) => ({ ...each, offset: BigInt(config.start) })),
      revoked: async () => tell(connector, 'revoked'),
    }),
  }),
  /** Takes the password `right`. It tells the size of each put, and holds the value `hold` until its file exists. */
  defineSink({
    ...about,
    name: 'Guarded',
    config: {
      password: field.password({ doc: 'With `expired` the failure may pass.', default: 'right' }),
      file: field.string({ doc: 'What it waits for.', default: '' }),
    },
    open({ connector, config: { password, file }, warn, setGauge }) {
      if (password !== 'right') throw new (password === 'expired' ? RetriableError : Error)('no login');
      return {
        async put(records) {
          warn('password', `${password} is weak`);
          setGauge('put_records', records.length);
          while (records[0]?.value === 'hold' && !existsSync(file)) await sleep(20);
          tell(connector, String(records.length));
        },
      };
    },
  }),
  /** Fails twice at the value `slow`, and drops the value `drop`. */
  defineTransform({
    ...about,
    name: 'Moody',
    config: {},
    create: () => {
      let attempts = 0;
      return (record) => {
        if (record.value === 'slow' && attempts++ < 2) throw new RetriableError('not yet');
        return record.value === 'drop' ? null : record;
      };
    },
  }),
];
