import { isDeepStrictEqual } from 'node:util';
import { counted } from '@moldau/base';
import { type Keys, MoldauError, type ProducerRecord } from '@moldau/client';
import { NO_VERSION, parseVersion } from '@moldau/records';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { LINE_BYTES_MAX } from '../../input/cells.ts';
import { versionOf } from '../../input/key.ts';
import { findTopic } from '../../partitions/topic-lookup.ts';
import { InputProgress } from './input-progress.ts';
import type { ProduceOptions } from './produce.ts';
import type { RecordMaker } from './record-maker.ts';
import { sendLines } from './send-lines.ts';

/** What a record in memory costs besides its bytes. */
const RECORD_BYTES = 100;
const KIND = 'AppendedList';
const LAST_RECORD = 'npx moldau consume TOPIC -k KEY --last';

/** Appends all lines to their key if that has the version, or none. Then it prints the new version. */
export async function appendLines(
  context: Context,
  topic: string,
  maker: RecordMaker,
  options: ProduceOptions & { readonly ifVersion: string },
): Promise<number> {
  const ifVersion = versionOf(options.ifVersion);
  await findTopic(context, topic);
  const keys = (await context.client()).keys(topic);
  const records = await readRecords(context, maker, options);
  if (context.call.signal.aborted) throw new MoldauError('ABORTED', 'nothing was written');
  const { key, headers } = records[0] ?? {};
  if (key === undefined || key === null) throw usageError('the input has no record, so nothing was written');
  if (records.some(({ timestamp }) => timestamp !== undefined))
    context.warn('the timestamps of the input are ignored: an append has the current time');
  if (context.options.dryRun === true) {
    await checkVersion(context, keys, key, ifVersion);
    context.note(`nothing was sent: --dry-run; ${counted(records.length, 'record')} would go to ${topic}`);
    await context.showNothing(KIND);
    return EXIT.done;
  }
  const values = records.map(({ value }) => value);
  const { version, ...place } = await keys
    .append(key, values, { ...context.call, ifVersion, headers })
    .catch(explained);
  return await context.show({
    kind: KIND,
    items: [{ topic, version: version ?? NO_VERSION, records: records.length, ...place }],
    columns: [
      { header: 'VERSION', value: (item) => item.version },
      { header: 'RECORDS', value: (item) => item.records, right: true },
    ],
  });
}

/** Reads the whole input. Its records have the same key and the same headers. @throws CliError */
async function readRecords(context: Context, maker: RecordMaker, options: ProduceOptions): Promise<ProducerRecord[]> {
  const records: ProducerRecord[] = [];
  let bytes = 0;
  const enqueue = (record: ProducerRecord): boolean => {
    const { key = null, value, headers, partition } = record;
    const [first = record] = records;
    if (key === null) throw usageError('--if-version needs a key', 'give it with -k');
    if (Buffer.compare(key, first.key ?? key) !== 0 || !isDeepStrictEqual(headers, first.headers))
      throw usageError('with --if-version all records need the same key and headers', 'run one command for each key');
    if (partition !== undefined)
      throw usageError('with --if-version the key decides the partition', 'leave out partition_id');
    bytes += RECORD_BYTES + key.length + (value?.length ?? 0);
    if (bytes > LINE_BYTES_MAX) throw usageError('the input is too large for one append', 'append it in parts');
    records.push(record);
    return true;
  };
  const progress = new InputProgress(context);
  const ready = (): Promise<void> => Promise.resolve();
  const bad = await sendLines({ context, options, ended: context.call.signal, maker, progress, ready, enqueue });
  if (bad !== undefined) throw new CliError(bad.code, `${bad.message}; nothing was written`, bad);
  return records;
}

/** A failover changes the epochs of records, so only the broker can judge these. @throws CliError */
async function checkVersion(context: Context, keys: Keys, key: Uint8Array, wanted: string | null): Promise<void> {
  const last = await keys.get(key, context.call);
  if (last === null ? wanted === null : Number(last.offset) === parseVersion(wanted ?? '')?.offset) return;
  throw conflict(`the key has version ${last?.version ?? NO_VERSION}, so nothing would be written`);
}

function explained(error: unknown): never {
  if (!(error instanceof MoldauError)) throw error;
  if (error.code === 'CONFLICT') throw conflict(error.message);
  if (error.code !== 'OUTCOME_UNKNOWN') throw error;
  throw new CliError(error.code, error.message, { exitCode: EXIT.someFailed, hint: LAST_RECORD });
}

function conflict(message: string): CliError {
  return new CliError('CONFLICT', message, { exitCode: EXIT.no, hint: `see its version with ${LAST_RECORD}` });
}
