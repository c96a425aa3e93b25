import { present } from '@moldau/base';
import type { Message, ProducerRecord } from '@moldau/client';
import type { ConnectRecord, SinkRecord } from '../data/record.ts';
import { roundedData, roundedRecord } from '../data/rounding.ts';
import { DEBEZIUM_PLACEHOLDER, mayHavePlaceholder, withoutPlaceholders } from '../data/unsent.ts';
import type { Data } from '../data/value.ts';
import type { RawConfig } from '../sdk/config.ts';
import { configOf } from '../sdk/parse-config.ts';
import { type AsyncConverter, type ConverterContext, findPlugin, type Plugin } from '../sdk/plugin.ts';
import { roundingFor } from '../sdk/rounding-for.ts';
import { type ChainStep, createChain } from '../transforms/chain.ts';
import type { CommonSettings } from '../worker/connector-settings.ts';
import { CONVERTER_TYPES, findConnector } from '../worker/validation.ts';
import type { TaskNotices } from './task-notices.ts';

/** Where a record failed, in Kafka's terms. */
export interface Step {
  readonly stage:
    | 'TASK_POLL'
    | 'TASK_PUT'
    | 'TRANSFORMATION'
    | `${'KEY' | 'VALUE' | 'HEADER'}_CONVERTER`
    | 'KAFKA_PRODUCE';
  readonly plugin: string;
}

interface ConverterStep extends Step {
  readonly converter: AsyncConverter;
  readonly round: (data: Data) => Data;
}

type MaybePromise<T> = T | Promise<T>;

/** A record of a source, as bytes. */
export interface OutgoingRecord extends ProducerRecord {
  readonly topic: string;
  readonly headers?: readonly { readonly name: string; readonly value: Uint8Array | null }[] | undefined;
}

/** A sink would store the placeholder as if it were the value. */
const withoutUnavailable = withoutPlaceholders(DEBEZIUM_PLACEHOLDER);

/** The transforms and converters of a task. Both directions return null for a record that a transform has dropped. */
export class Pipeline {
  /** The step that ran last. After an error it is the one that threw. */
  step: Step;
  readonly #key: ConverterStep;
  readonly #value: ConverterStep;
  readonly #header: ConverterStep;
  readonly #chain: readonly (ChainStep & Step)[];
  readonly #roundForSink: (record: SinkRecord) => SinkRecord;
  readonly #notices: TaskNotices;

  constructor(
    config: RawConfig,
    settings: CommonSettings,
    plugins: readonly Plugin[],
    { signal, notices }: { readonly signal: AbortSignal; readonly notices: TaskNotices },
  ) {
    const create = (part: ConverterContext['part'], stage: Step['stage']): ConverterStep => {
      const name = `${part}.converter` as const;
      const plugin = present(findPlugin(plugins, CONVERTER_TYPES[name], settings[name]), 'a validated converter');
      const own = configOf(plugin, config, `${name}.`);
      const converter =
        plugin.type === 'converter'
          ? plugin.create(own, { part, signal, exactNumbers: plugin.exactNumbers })
          : plugin.create(own);
      return { stage, plugin: plugin.name, converter, round: roundingFor(plugin, roundedData<Data>) };
    };
    this.#key = create('key', 'KEY_CONVERTER');
    this.#value = create('value', 'VALUE_CONVERTER');
    this.#header = create('header', 'HEADER_CONVERTER');
    this.#chain = createChain(config, plugins, notices).map((step) => ({ ...step, stage: 'TRANSFORMATION' }));
    const connector = present(findConnector(plugins, config), 'a validated connector');
    this.#roundForSink = roundingFor(connector, roundedRecord<SinkRecord>);
    this.#notices = notices;
    this.step = this.#value;
  }

  encode(original: ConnectRecord): MaybePromise<OutgoingRecord | null> {
    const record = this.#transform(original);
    if (record === null) return null;
    const { topic, partition, timestamp, headers } = record;
    const parts: Data[] = [
      { value: record.key ?? null, schema: record.keySchema },
      { value: record.value, schema: record.valueSchema },
      ...(headers ?? []),
    ];
    return this.#inOrder(
      parts,
      // A tombstone stays one, also if it has a schema.
      ({ converter, round }, data) => (data.value === null ? null : converter.encode(round(data), topic)),
      (bytes) => ({
        topic,
        partition,
        timestamp,
        key: bytes[0] ?? null,
        value: bytes[1] ?? null,
        headers: headers?.map(({ name }, index) => ({ name, value: bytes[2 + index] ?? null })),
      }),
    );
  }

  decode(message: Message, epoch?: SinkRecord['epoch']): MaybePromise<SinkRecord | null> {
    const parts = [message.key, message.value];
    for (const header of message.headers) parts.push(header.value);
    return this.#inOrder(
      parts,
      ({ converter }, bytes) => converter.decode(bytes, message.topic),
      (decoded) => this.#sinkRecord(message, epoch, decoded),
    );
  }

  #sinkRecord(message: Message, epoch: SinkRecord['epoch'], decoded: readonly Data[]): SinkRecord | null {
    const { topic, partition, offset, timestamp } = message;
    const part = (index: number): Data => present(decoded[index], 'a decoded part');
    const original: SinkRecord = {
      topic,
      partition,
      timestamp: timestamp < 0 ? undefined : timestamp,
      key: part(0).value,
      keySchema: part(0).schema,
      value: part(1).value,
      valueSchema: part(1).schema,
      headers: message.headers.map(({ name }, index) => ({ name, ...part(2 + index) })),
      origin: { topic, partition, offset },
      epoch,
    };
    const transformed = this.#transform(original);
    if (transformed === null) return null;
    const record = transformed === original ? original : { ...transformed, origin: original.origin, epoch };
    return this.#roundForSink(message.value && mayHavePlaceholder(message.value) ? withoutUnavailable(record) : record);
  }

  #transform(original: ConnectRecord): ConnectRecord | null {
    let record: ConnectRecord | null = original;
    for (const step of this.#chain) {
      this.step = step;
      record = step.apply(record);
      if (record === null) break;
    }
    return record;
  }

  /** Converts the key, the value and the headers, one after the other. It makes no promise unless a converter does. */
  #inOrder<Part, Converted, Result>(
    parts: readonly Part[],
    convert: (step: ConverterStep, part: Part) => MaybePromise<Converted>,
    finish: (converted: readonly Converted[]) => Result,
    done: Converted[] = [],
  ): MaybePromise<Result> {
    for (const part of done.length === 0 ? parts : parts.slice(done.length)) {
      const step = done.length === 0 ? this.#key : done.length === 1 ? this.#value : this.#header;
      this.step = step;
      const converted = convert(step, part);
      if (converted instanceof Promise)
        return this.#notices
          .during(`the registry or other service of ${step.plugin}`, converted)
          .then((late: Converted) => this.#inOrder(parts, convert, finish, [...done, late]));
      done.push(converted);
    }
    return finish(done);
  }
}
