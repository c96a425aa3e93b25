import { bytesOfString, type JsonPart, jsonPartBytes, jsonRecordOf, quoted } from '@moldau/base';
import type { ProducerRecord, RecordHeader } from '@moldau/client';
import { HttpError, parseJson } from '@moldau/http';
import { MisfitError } from '@moldau/schemas';
import { jsonTextOf } from '../decode/content.ts';
import { type ChosenSchema, encodeBy, type SchemaEncoder } from './schema-encoder.ts';
import type { ProduceQuery } from './shapes.ts';

type Part = 'key' | 'value';

/** Makes the records of `POST /topics/{topic}/records`, whose query says how keys and values become bytes. */
export class PlainRecords {
  readonly #query: ProduceQuery;
  readonly #encoder: SchemaEncoder;
  readonly #headers: readonly RecordHeader[];

  /** @throws InputError */
  constructor(query: ProduceQuery, encoder: SchemaEncoder) {
    this.#query = query;
    this.#encoder = encoder;
    this.#headers = (query.header ?? []).map((pair) => {
      const at = pair.indexOf('=');
      const name = pair.slice(0, at);
      return { name, value: bytesOfString(pair.slice(at + 1), query.header_format, `the header ${quoted(name)}`) };
    });
  }

  /** Finds the schemas, so that their failure is one of the request and not of each record. @throws HttpError */
  async prepare(): Promise<void> {
    await Promise.all([this.#schema('key'), this.#schema('value')]);
  }

  /** @throws HttpError, InputError */
  async ofJson(text: string): Promise<ProducerRecord> {
    const record = jsonRecordOf(parseJson(text), text, { headerFormat: this.#query.header_format });
    const { key, value, isCopy, partition = this.#query.partition_id, timestamp = this.#query.timestamp } = record;
    return {
      key: key === undefined ? await this.keyOfQuery() : await this.#bytes('key', key, isCopy),
      value: await this.#bytes('value', value, isCopy),
      headers: [...this.#headers, ...record.headers],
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
    return { key: await this.keyOfQuery(), value, headers: this.#headers, partition, timestamp };
  }

  /** A query has only text. If a schema does not take the key as a string, it is read as JSON. @throws HttpError */
  async keyOfQuery(): Promise<Uint8Array | null> {
    const { key = null } = this.#query;
    try {
      return await this.#bytes('key', { json: key, text: () => JSON.stringify(key) }, false);
    } catch (error) {
      const isMisfit = error instanceof HttpError && error.cause instanceof MisfitError;
      if (!isMisfit || key === null || jsonTextOf(Buffer.from(key)) === undefined) throw error;
      return await this.#bytes('key', { json: parseJson(key), text: () => key }, false);
    }
  }

  /** Outside of a copy, an object with the name base64 is the caller's own JSON. */
  async #bytes(part: Part, given: JsonPart, isCopy: boolean): Promise<Uint8Array | null> {
    if (given.json === null) return null;
    const schema = await this.#schema(part);
    if (schema !== undefined) return encodeBy(schema, given, part);
    const format = this.#query[`${part}_format`];
    if (format === 'text' || format === 'hex' || format === 'base64')
      return bytesOfString(given.json, format, `the ${part}`);
    return format === 'json' ? Buffer.from(given.text()) : jsonPartBytes(given, `the ${part}`, isCopy);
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
}
