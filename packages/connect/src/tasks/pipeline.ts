import { present } from '@moldau/base';
import type { Message, ProducerRecord } from '@moldau/client';
import type { ConnectRecord, SinkRecord } from '../data/record.ts';
import type { Data } from '../data/value.ts';
import type { RawConfig } from '../sdk/config.ts';
import { configOf } from '../sdk/parse-config.ts';
import { type Converter, findPlugin, type Plugin } from '../sdk/plugin.ts';
import { type ChainStep, createChain } from '../transforms/chain.ts';
import type { CommonSettings } from '../worker/connector-settings.ts';
import { CONVERTER_TYPES } from '../worker/validation.ts';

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
  readonly converter: Converter;
}

/** A record of a source, as bytes. */
export interface OutgoingRecord extends ProducerRecord {
  readonly topic: string;
  readonly headers?: readonly { readonly name: string; readonly value: Uint8Array | null }[] | undefined;
}

/** The transforms and converters of a task. Both directions return null for a record that a transform has dropped. */
export class Pipeline {
  /** The step that ran last. After an error it is the one that threw. */
  step: Step;
  readonly #key: ConverterStep;
  readonly #value: ConverterStep;
  readonly #header: ConverterStep;
  readonly #chain: readonly (ChainStep & Step)[];

  constructor(config: RawConfig, settings: CommonSettings, plugins: readonly Plugin[]) {
    const create = (name: keyof typeof CONVERTER_TYPES, stage: Step['stage']): ConverterStep => {
      const plugin = present(findPlugin(plugins, CONVERTER_TYPES[name], settings[name]), 'a validated converter');
      return { stage, plugin: plugin.name, converter: plugin.create(configOf(plugin, config, `${name}.`)) };
    };
    this.#key = create('key.converter', 'KEY_CONVERTER');
    this.#value = create('value.converter', 'VALUE_CONVERTER');
    this.#header = create('header.converter', 'HEADER_CONVERTER');
    this.#chain = createChain(config, plugins).map((step) => ({ ...step, stage: 'TRANSFORMATION' }));
    this.step = this.#value;
  }

  encode(original: ConnectRecord): OutgoingRecord | null {
    const record = this.#transform(original);
    if (record === null) return null;
    const { topic, partition, timestamp } = record;
    return {
      topic,
      partition,
      timestamp,
      key: this.#encode(this.#key, { value: record.key ?? null, schema: record.keySchema }, topic),
      value: this.#encode(this.#value, { value: record.value, schema: record.valueSchema }, topic),
      headers: record.headers?.map((header) => ({
        name: header.name,
        value: this.#encode(this.#header, header, topic),
      })),
    };
  }

  decode(message: Message): SinkRecord | null {
    const { topic, partition, offset, timestamp } = message;
    const key = this.#decode(this.#key, message.key, topic);
    const value = this.#decode(this.#value, message.value, topic);
    const original: SinkRecord = {
      topic,
      partition,
      timestamp: timestamp < 0 ? undefined : timestamp,
      key: key.value,
      keySchema: key.schema,
      value: value.value,
      valueSchema: value.schema,
      headers: message.headers.map((header) => ({
        name: header.name,
        ...this.#decode(this.#header, header.value, topic),
      })),
      origin: { topic, partition, offset },
    };
    const record = this.#transform(original);
    return record === original ? original : record && { ...record, origin: original.origin };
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

  /** A tombstone stays one, also if it has a schema. */
  #encode(step: ConverterStep, data: Data, topic: string): Uint8Array | null {
    this.step = step;
    return data.value === null ? null : step.converter.encode(data, topic);
  }

  #decode(step: ConverterStep, bytes: Uint8Array | null, topic: string): Data {
    this.step = step;
    return step.converter.decode(bytes, topic);
  }
}
