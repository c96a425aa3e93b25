import type { ProducerRecord, RecordHeader } from '@moldau/client';
import { HttpError, parseJson } from '@moldau/http';
import { parseRequestPart } from '../app/route.ts';
import { memberTexts } from './json-texts.ts';
import { bytesOfString } from './part-bytes.ts';
import { type ChosenSchema, encodeBy, type SchemaEncoder } from './schema-encoder.ts';
import { NewRecord, type ProduceQuery } from './shapes.ts';

type Part = 'key' | 'value';

/** Makes the records of `POST /topics/{topic}/records`, whose query says how keys and values become bytes. */
export class PlainRecords {
  readonly #query: ProduceQuery;
  readonly #encoder: SchemaEncoder;
  readonly #headers: readonly RecordHeader[];

  /** @throws HttpError */
  constructor(query: ProduceQuery, encoder: SchemaEncoder) {
    this.#query = query;
    this.#encoder = encoder;
    this.#headers = (query.header ?? []).map((pair) => {
      const at = pair.indexOf('=');
      return this.#header(pair.slice(0, at), pair.slice(at + 1));
    });
  }

  /** Finds the schemas, so that their failure is one of the request and not of each record. @throws HttpError */
  async prepare(): Promise<void> {
    await Promise.all([this.#schema('key'), this.#schema('value')]);
  }

  /** @throws HttpError */
  async ofJson(text: string): Promise<ProducerRecord> {
    const given = parseJson(text);
    const record = parseRequestPart(NewRecord, given, 'the record');
    const texts = memberTexts(text);
    if (!texts.has('value'))
      throw new HttpError(400, 'INVALID_ARGUMENT', 'the record has no "value": to delete a key, write null');
    const { partition_id: partition = this.#query.partition_id, timestamp = this.#query.timestamp } = record;
    // The checked copy of an object lacks a member named __proto__.
    const headers = Array.isArray(record.headers)
      ? record.headers.map(({ name, value }) => this.#header(name, value))
      : Object.entries(Reflect.get(Object(given), 'headers') ?? {}).map(([name, value]) => this.#header(name, value));
    return {
      key: texts.has('key') ? await this.#bytes('key', record.key, texts.get('key')) : await this.#keyOfQuery(),
      value: await this.#bytes('value', record.value, texts.get('value')),
      headers: [...this.#headers, ...headers],
      partition,
      timestamp,
    };
  }

  /** @throws HttpError */
  async ofBytes(value: Uint8Array): Promise<ProducerRecord> {
    const { partition_id: partition, timestamp } = this.#query;
    if (Object.keys(this.#query).some((name) => name.startsWith('value_')))
      throw new HttpError(
        400,
        'INVALID_ARGUMENT',
        'a body of bytes is stored as it is: leave out the value_ parameters',
      );
    return { key: await this.#keyOfQuery(), value, headers: this.#headers, partition, timestamp };
  }

  #keyOfQuery(): Promise<Uint8Array | null> {
    return this.#bytes('key', this.#query.key ?? null, undefined);
  }

  async #bytes(part: Part, value: unknown, text: string | undefined): Promise<Uint8Array | null> {
    if (value === null) return null;
    const schema = await this.#schema(part);
    if (schema !== undefined) return encodeBy(schema, value, part);
    const format = this.#query[`${part}_format`];
    if (format === 'text' || format === 'hex' || format === 'base64')
      return bytesOfString(value, format, `the ${part}`);
    if (format !== 'json' && typeof value === 'string') return bytesOfString(value, 'text', `the ${part}`);
    return Buffer.from(text ?? JSON.stringify(value));
  }

  async #schema(part: Part): Promise<ChosenSchema | undefined> {
    const query = this.#query;
    const choice = {
      subject: query[`${part}_subject`],
      id: query[`${part}_schema_id`],
      message: query[`${part}_message`],
    };
    const isChosen = Object.values(choice).some((each) => each !== undefined);
    const format = query[`${part}_format`] ?? (isChosen ? 'schema' : 'auto');
    if (format === 'schema') return await this.#encoder.choose({ part, ...choice });
    if (!isChosen) return undefined;
    throw new HttpError(400, 'INVALID_ARGUMENT', `${part}_format=${format} uses no schema: leave it out`);
  }

  #header(name: string, value: unknown): RecordHeader {
    const what = `the header ${JSON.stringify(name.slice(0, 100))}`;
    return { name, value: value === null ? null : bytesOfString(value, this.#query.header_format, what) };
  }
}
