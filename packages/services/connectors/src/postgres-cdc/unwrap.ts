import {
  type ConfigField,
  type ConfigOf,
  type ConnectRecord,
  type Data,
  DataError,
  DEBEZIUM_PLACEHOLDER,
  defineTransform,
  field,
  fieldOf,
  type Header,
  isStruct,
  type TransformPlugin,
  withoutPlaceholders,
} from '@moldau/connect';

/** What a delete event becomes, and whether its tombstone stays. Compaction may have removed the event. */
const MODES = {
  tombstone: { deletes: 'none', hasTombstones: true },
  'delete-to-tombstone': { deletes: 'none', hasTombstones: false },
  drop: { deletes: 'drop', hasTombstones: false },
  rewrite: { deletes: 'rewrite', hasTombstones: false },
  'rewrite-with-tombstone': { deletes: 'rewrite', hasTombstones: true },
} as const;

/** The rows before and after a truncate event may be in other partitions, so no sink could apply it at the right moment. */
const TRUNCATED =
  'The table was truncated. Stop the sink, and empty its copy. If the topic has one partition, move the offset past this record. ' +
  'Otherwise move the offsets to the end of the topic, and then start change capture once with snapshot.mode=always. ' +
  'To keep the rows instead, give this transform truncate.handling.mode=skip.';

const CONFIG = {
  'delete.tombstone.handling.mode': optionalChoice(
    ['tombstone', 'delete-to-tombstone', 'drop', 'rewrite', 'rewrite-with-tombstone'],
    'What a delete and its tombstone become: two tombstones (the default), one, nothing, or the old row with `__deleted` set to `true`, without or with a tombstone.',
  ),
  'delete.handling.mode': optionalChoice(
    ['drop', 'rewrite', 'none'],
    'The older setting for the delete event alone. `none` makes it a tombstone. It is `drop` if only `drop.tombstones` is set.',
  ),
  'drop.tombstones': optionalChoice(
    ['true', 'false'],
    'The older setting for tombstones. It is `true` if only `delete.handling.mode` is set.',
  ),
  'add.fields': field.list({
    doc: 'Fields of the envelope to add to the row: `op` becomes `__op`, `table` `__table`, `source.ts_ms` `__source_ts_ms`, and `op:kind` `__kind`.',
    default: [],
  }),
  'add.fields.prefix': field.string({ doc: 'Begins the names of those fields.', default: '__' }),
  'add.headers': field.list({
    doc: 'Fields of the envelope to add as headers, written like `add.fields`.',
    default: [],
  }),
  'add.headers.prefix': field.string({ doc: 'Begins the names of those headers.', default: '__' }),
  'route.by.field': field.string({
    doc: 'A field of the row whose text, unless it is null or empty, becomes the topic.',
    default: '',
  }),
  'truncate.handling.mode': field.choice(['fail', 'skip'], {
    doc: 'A truncate event has no row. With `fail` it is a bad record, unless deletes are dropped too.',
    default: 'fail',
  }),
  'unavailable.value.placeholder': field.string({
    doc: 'The text that Debezium writes for a large value that the database did not send.',
    default: DEBEZIUM_PLACEHOLDER,
    importance: 'low',
    check: (text) => (text === '' ? 'It must not be empty.' : undefined),
  }),
};

/** Replaces the envelope of change capture with the row. */
export const extractNewRecordState: TransformPlugin = defineTransform({
  name: 'io.debezium.transforms.ExtractNewRecordState',
  aliases: ['ExtractNewRecordState', 'io.debezium.transforms.UnwrapFromEnvelope'],
  version: '1',
  description: 'Replaces a change event with its row. It leaves out the fields whose value is unavailable.',
  exactNumbers: true,
  config: CONFIG,
  foreign: {
    noBearing: [
      {
        names: ['drop.fields.from.key', 'drop.fields.keep.schema.compatible'],
        why: 'They are details of `drop.fields.header.name`.',
      },
    ],
    unsupported: [
      { names: ['drop.fields.header.name'], instead: 'Drop fields with the transform ReplaceField.' },
      { names: ['add.source.fields'], instead: 'Write add.fields=source.NAME:NAME.' },
      { names: ['operation.header'], instead: 'Write add.headers=op:debezium-operation.', harmless: ['false'] },
      { names: ['replace.null.with.default'], instead: 'Remove it. A null stays null.', harmless: ['false'] },
    ],
  },
  warnings: (config) =>
    Object.fromEntries(
      (['delete.handling.mode', 'drop.tombstones'] as const)
        .filter((name) => config[name] !== '' && config['delete.tombstone.handling.mode'] !== '')
        .map((name) => [name, 'It has no effect beside delete.tombstone.handling.mode.']),
    ),
  create(config, context) {
    const { deletes, hasTombstones } = deleteRulesOf(config);
    const withoutUnavailable = withoutPlaceholders(config['unavailable.value.placeholder']);
    const skipsTruncate = config['truncate.handling.mode'] === 'skip' || (deletes === 'drop' && !hasTombstones);
    const fields = referencesOf(config['add.fields'], config['add.fields.prefix']);
    const headers = referencesOf(config['add.headers'], config['add.headers.prefix']);
    const tombstoneHeaders = headers.filter(({ path }) => path === 'op').map(({ name }) => text(name, 'd'));
    return (given): ConnectRecord | null => {
      if (given.value === null) return hasTombstones ? withHeaders(given, tombstoneHeaders) : null;
      const original = withoutUnavailable(given);
      const envelope = { value: original.value, schema: original.valueSchema };
      const op = child(envelope, 'op')?.value;
      // Other records, such as those of another connector in the same pipeline, pass.
      if (typeof op !== 'string' || child(envelope, 'source') === undefined) return given;
      if (op === 't' && !skipsTruncate) throw new DataError(TRUNCATED);
      if (op === 't' || (op === 'd' && deletes === 'drop')) return null;

      const row = op === 'd' ? deletedRow(envelope, original) : child(envelope, 'after');
      const record = {
        ...withHeaders(
          original,
          resolve(headers, envelope, (problem) => context?.warn('add.headers', problem)),
        ),
        topic: topicOf(row, config['route.by.field']) || original.topic,
      };
      if (op === 'd' && deletes === 'none') return { ...record, value: null, valueSchema: undefined };

      if (row === undefined || !isStruct(row.value)) throw new DataError(`The change event "${op}" has no row.`);
      const added = resolve(fields, envelope, (problem) => {
        throw new DataError(problem);
      });
      if (deletes === 'rewrite') added.push(text('__deleted', String(op === 'd')));
      const taken = added.find(({ name }) => child(row, name) !== undefined && !name.startsWith('__'));
      if (taken !== undefined)
        throw new DataError(`add.fields would replace the column ${JSON.stringify(taken.name)}.`);
      const value = Object.fromEntries([
        ...Object.entries(row.value),
        ...added.map(({ name, value }) => [name, value] as const),
      ]);
      if (row.schema?.type !== 'struct') return { ...record, value, valueSchema: undefined };
      const all = [
        ...row.schema.fields.filter(({ name }) => Object.hasOwn(value, name)),
        ...added.flatMap(({ name, schema }) => (schema === undefined ? [] : [{ name, schema }])),
      ];
      const isSame = added.length === 0 && all.length === row.schema.fields.length;
      return { ...record, value, valueSchema: isSame ? row.schema : { ...row.schema, fields: all } };
    };
  },
});

/** A field of the envelope, and its name in the result. */
interface Reference {
  readonly path: string;
  readonly name: string;
}

function optionalChoice<const T extends string>(choices: readonly T[], doc: string): ConfigField<T | ''> {
  return field.choice<T | ''>(choices, { doc, default: '', lenient: true });
}

function deleteRulesOf(config: ConfigOf<typeof CONFIG>): { deletes: string; hasTombstones: boolean } {
  const { 'delete.tombstone.handling.mode': mode, 'delete.handling.mode': deletes, 'drop.tombstones': drops } = config;
  if (mode !== '' || deletes + drops === '') return MODES[mode || 'tombstone'];
  return { deletes: deletes || 'drop', hasTombstones: drops === 'false' };
}

function referencesOf(list: readonly string[], prefix: string): Reference[] {
  return list.map((entry) => {
    const [path = '', name = path.replace('.', '_')] = entry.split(':');
    return { path, name: prefix + name };
  });
}

/** Returns the old row. If the event has none, the key is all that is known. */
function deletedRow(envelope: Data, { key = null }: ConnectRecord): Data | undefined {
  const before = child(envelope, 'before');
  return before?.value === null ? { ...before, value: key } : before;
}

function topicOf(row: Data | undefined, name: string): string | undefined {
  if (name === '') return undefined;
  const topic = row && child(row, name)?.value;
  if (topic === null || typeof topic === 'string') return topic?.trim();
  throw new DataError(`The row has no text in the field ${JSON.stringify(name)} of route.by.field.`);
}

function withHeaders(record: ConnectRecord, headers: readonly Header[]): ConnectRecord {
  return headers.length === 0 ? record : { ...record, headers: [...(record.headers ?? []), ...headers] };
}

function text(name: string, value: string): Header {
  return { name, value, schema: { type: 'string' } };
}

/** Returns fields of the envelope, or else of its `source`. */
function resolve(references: readonly Reference[], envelope: Data, onMissing: (problem: string) => void): Header[] {
  return references.flatMap(({ path, name }) => {
    const source = child(envelope, 'source');
    const found = child(envelope, path) ?? (source && child(source, path.replace(/^source\./, '')));
    if (found === undefined) onMissing(`The change event has no field ${JSON.stringify(path)}.`);
    return found === undefined ? [] : { name, ...found };
  });
}

/** Returns a field of a struct with its schema. */
export function child({ value, schema }: Data, name: string): Data | undefined {
  const own = isStruct(value) ? fieldOf(value, name) : undefined;
  if (own === undefined) return undefined;
  return {
    value: own,
    schema: schema?.type === 'struct' ? schema.fields.find((each) => each.name === name)?.schema : undefined,
  };
}
