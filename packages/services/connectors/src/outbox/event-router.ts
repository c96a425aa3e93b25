import {
  type ConfigOf,
  type ConnectRecord,
  checkPattern,
  checkTopic,
  type Data,
  DataError,
  defineTransform,
  field,
  type Header,
  isStruct,
  problemOf,
  TIME_UNITS,
  type TransformPlugin,
  topicRenamer,
} from '@moldau/connect';
import { child } from '../postgres-cdc/unwrap.ts';
import { expandJson } from './expand-json.ts';

const PLACEMENT = /^[^:]+:(header|envelope|partition)(:[^:]+)?$/i;
const NS_PER_MS = 1_000_000n;

const CONFIG = {
  'table.field.event.id': field.string({ doc: 'The column that becomes the header `id`.', default: 'id' }),
  'table.field.event.key': field.string({ doc: 'The column that becomes the key.', default: 'aggregateid' }),
  'table.field.event.payload': field.string({ doc: 'The column that becomes the value.', default: 'payload' }),
  'table.field.event.timestamp': field.string({
    doc: 'A column of the type timestamp or timestamptz that becomes the timestamp. Default: when the change was read.',
    default: '',
  }),
  'table.field.event.schema.version': field.string({
    doc: 'An integer column that becomes the version of the schema of the envelope.',
    default: '',
  }),
  'table.fields.additional.placement': field.list({
    doc: 'Further columns, each as `COLUMN:PLACE` or `COLUMN:PLACE:NAME`. The place is `header`, `partition` or `envelope`, which makes the value a struct of `payload` and these columns.',
    default: [],
    check: checkPlacements,
  }),
  'table.fields.additional.error.on.missing': field.boolean({
    doc: 'Whether a row without one of those columns is a bad record.',
    default: true,
  }),
  'table.expand.json.payload': field.boolean({
    doc: 'Whether a payload with the text of a JSON object or array becomes a struct or an array. Other payloads stay, with a warning.',
    default: false,
  }),
  'table.json.payload.null.behavior': field.choice(['ignore', 'optional_bytes'], {
    doc: 'Whether an expanded payload leaves out the fields that are null, or has them with the schema `bytes`.',
    default: 'ignore',
  }),
  'table.op.invalid.behavior': field.choice(['warn', 'error', 'fatal'], {
    doc: 'With `warn` and `error` an UPDATE of the table is skipped, and the status of the task says so. With `fatal` it is a bad record.',
    default: 'warn',
    aliases: ['debezium.op.invalid.behavior'],
  }),
  'route.by.field': field.string({ doc: 'The column whose text chooses the topic.', default: 'aggregatetype' }),
  'route.topic.regex': field.string({
    doc: 'A regular expression (RE2) for that whole text. A text that does not match is the topic itself.',
    default: '(?<routedByValue>.*)',
    check: checkPattern,
  }),
  'route.topic.replacement': field.string({
    doc: `The topic. \`$1\` and \`\${name}\` stand for groups of the expression.`,
    default: `outbox.event.\${routedByValue}`,
  }),
  'route.tombstone.on.empty.payload': field.boolean({
    doc: 'Whether a payload that is null or blank makes a tombstone.',
    default: false,
  }),
};

type Config = ConfigOf<typeof CONFIG>;

/** Debezium's router for an outbox table of the user. */
export const eventRouter: TransformPlugin = defineTransform({
  name: 'io.debezium.transforms.outbox.EventRouter',
  aliases: ['EventRouter'],
  version: '1',
  description: 'Turns each new row of an outbox table into the event that it describes, and drops the deletes.',
  exactNumbers: true,
  config: CONFIG,
  foreign: {
    noBearing: [{ names: ['table.field.event.type'], why: "Debezium's router does not read it either." }],
    unsupported: [
      {
        names: ['tracing.*'],
        instead:
          'The router makes no spans. Pass the context on with table.fields.additional.placement=COLUMN:header:traceparent.',
      },
      { names: ['table.field.event.payload.id'], instead: 'Write table.field.event.key.', harmless: ['aggregateid'] },
      {
        names: ['field.name.adjustment.mode'],
        instead: 'Give the converter scrub.invalid.names=true.',
        harmless: ['none'],
      },
    ],
  },
  check(config) {
    const problem = problemOf(() => renamerOf(config));
    const hasEnvelope = placementsOf(config['table.fields.additional.placement']).some(
      ({ place }) => place === 'envelope',
    );
    return {
      ...(problem !== undefined && { 'route.topic.replacement': problem }),
      ...(config['table.field.event.schema.version'] !== '' &&
        !hasEnvelope && {
          'table.field.event.schema.version':
            'Only an envelope has a version. Place a column in the envelope, or remove this setting.',
        }),
      ...(config['table.json.payload.null.behavior'] !== 'ignore' &&
        !config['table.expand.json.payload'] && {
          'table.json.payload.null.behavior': 'It needs table.expand.json.payload=true.',
        }),
    };
  },
  create(config, context) {
    const rename = renamerOf(config);
    const placements = placementsOf(config['table.fields.additional.placement']);
    const expansion = {
      name: config['table.field.event.payload'],
      keepsNulls: config['table.json.payload.null.behavior'] === 'optional_bytes',
      warn: (text: string) => context?.warn('table.expand.json.payload', text),
    };
    return (record): ConnectRecord | null => {
      if (record.value === null) return null;
      const change = { value: record.value, schema: record.valueSchema };
      const op = child(change, 'op')?.value;
      // Heartbeats pass.
      if (typeof op !== 'string' || child(change, 'source') === undefined) return record;
      if (op === 'u') {
        const problem = `A row of the outbox ${record.topic} was updated. Only an INSERT makes an event.`;
        if (config['table.op.invalid.behavior'] === 'fatal') throw new DataError(problem);
        context?.warn('table.op.invalid.behavior', problem);
      }
      if (op === 'u' || op === 'd' || op === 't') return null;
      const row = child(change, 'after');
      if (row === undefined || !isStruct(row.value)) throw new DataError(`The change event "${op}" has no row.`);

      const route = columnOf(row, config['route.by.field']).value;
      if (typeof route !== 'string')
        throw new DataError(`The column "${config['route.by.field']}" of route.by.field has no text.`);
      const topic = rename(route);
      const problem = checkTopic(topic);
      if (problem !== undefined)
        throw new DataError(`The column "${config['route.by.field']}" gives no valid topic. ${problem}`);

      const placedIn = (wanted: string): Header[] =>
        placements
          .filter(({ place }) => place === wanted)
          .filter(({ column }) => config['table.fields.additional.error.on.missing'] || child(row, column))
          .map(({ column, name }) => ({ name, ...columnOf(row, column) }));
      let data = columnOf(row, config['table.field.event.payload']);
      const isEmpty = data.value === null || (typeof data.value === 'string' && data.value.trim() === '');
      if (config['table.expand.json.payload'] && !isEmpty) data = expandJson(data, expansion);
      if (isEmpty && config['route.tombstone.on.empty.payload']) data = { value: null };
      else if (placements.some(({ place }) => place === 'envelope'))
        data = envelopeOf([{ name: 'payload', ...data }, ...placedIn('envelope')], { row, route, config });

      const key = columnOf(row, config['table.field.event.key']);
      const id = { name: 'id', ...columnOf(row, config['table.field.event.id']) };
      return {
        topic,
        partition: countOf(placedIn('partition')[0], 'partition'),
        key: key.value,
        keySchema: key.schema,
        value: data.value,
        valueSchema: data.schema,
        timestamp: timestampOf(row, config['table.field.event.timestamp']) ?? countOf(child(change, 'ts_ms'), 'ts_ms'),
        headers: [...(record.headers ?? []), id, ...placedIn('header')],
      };
    };
  },
});

function renamerOf(config: Config): (route: string) => string {
  return topicRenamer({ regex: config['route.topic.regex'], replacement: config['route.topic.replacement'] });
}

function placementsOf(list: readonly string[]): { column: string; place: string; name: string }[] {
  return list.map((entry) => {
    const [column = '', place = '', name = column] = entry.split(':');
    return { column, place: place.toLowerCase(), name };
  });
}

function checkPlacements(list: readonly string[]): string | undefined {
  if (!list.every((entry) => PLACEMENT.test(entry)))
    return 'Write COLUMN:PLACE or COLUMN:PLACE:NAME, where PLACE is header, envelope or partition.';
  const placements = placementsOf(list);
  if (placements.filter(({ place }) => place === 'partition').length > 1)
    return 'Only one column can be the partition.';
  const names = ['payload', ...placements.flatMap(({ place, name }) => (place === 'envelope' ? name : []))];
  return new Set(names).size < names.length ? 'The envelope would have a name twice.' : undefined;
}

function columnOf(row: Data, name: string): Data {
  const column = child(row, name);
  if (column !== undefined) return column;
  throw new DataError(
    `The row has no column "${name}". Correct the setting that names it, or give the router a predicate for the outbox table.`,
  );
}

/** Returns the struct of the parts. For rows of `db.outbox.Value` its schema has the name `db.outbox.ROUTE.Value`. */
function envelopeOf(
  parts: readonly Header[],
  { row, route, config }: { row: Data; route: string; config: Config },
): Data {
  const value = Object.fromEntries(parts.map((part) => [part.name, part.value]));
  const fields = parts.flatMap(({ name, schema }) => (schema === undefined ? [] : { name, schema }));
  if (fields.length < parts.length) return { value };
  const name = (row.schema?.name?.split('.') ?? []).toSpliced(-1, 0, route).join('.');
  const column = config['table.field.event.schema.version'];
  const version = column === '' ? undefined : countOf(columnOf(row, column), 'schema version');
  return { value, schema: { type: 'struct', name, version, fields } };
}

function countOf(data: Data | undefined, what: string): number | undefined {
  const value = data?.value ?? undefined;
  if (value === undefined || (typeof value === 'number' && Number.isInteger(value) && value >= 0)) return value;
  throw new DataError(`The ${what} of the event is no whole number from 0.`);
}

function timestampOf(row: Data, column: string): number | undefined {
  if (column === '') return undefined;
  const { value, schema } = columnOf(row, column);
  if (value === null) return undefined;
  const unit = TIME_UNITS.get(schema?.name);
  if (unit?.kind === 'timestamp' && (typeof value === 'number' || typeof value === 'bigint'))
    return Number((BigInt(value) * unit.unitNs) / NS_PER_MS);
  const unixMs = typeof value === 'string' && schema?.name?.endsWith('Timestamp') ? Date.parse(value) : Number.NaN;
  if (Number.isNaN(unixMs))
    throw new DataError(`The column "${column}" of table.field.event.timestamp has no timestamp.`);
  return unixMs;
}
