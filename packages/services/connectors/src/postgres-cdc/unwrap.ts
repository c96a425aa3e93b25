import {
  type ConfigField,
  type ConnectRecord,
  type Data,
  DataError,
  defineTransform,
  field,
  fieldOf,
  isStruct,
  type TransformPlugin,
  type Value,
} from '@moldau/connect';

/** The setting `unavailable.value.placeholder`. */
export const PLACEHOLDER: ConfigField<string> = field.string({
  doc: 'Text that stands for a large value that an update did not change, and that PostgreSQL did not send.',
  default: '__debezium_unavailable_value',
  importance: 'low',
  check: (text) => (text === '' ? 'It must not be empty.' : undefined),
});

/** Replaces the envelope of change capture with the row. */
export const extractNewRecordState: TransformPlugin = defineTransform({
  name: 'io.debezium.transforms.ExtractNewRecordState',
  aliases: ['ExtractNewRecordState'],
  version: '1',
  description:
    'Replaces a change event with its row. It drops truncate events, and the fields whose value is unavailable.',
  config: {
    'delete.tombstone.handling.mode': field.choice(['tombstone', 'drop', 'rewrite', 'rewrite-with-tombstone'], {
      doc: 'What a delete becomes: a tombstone, nothing, or the old row with `__deleted` set to `true`, without or with its tombstone.',
      default: 'tombstone',
    }),
    'add.fields': field.list({
      doc: 'Fields of the envelope to add to the row: `op` becomes `__op`, `table` `__table`, and `source.ts_ms` `__source_ts_ms`.',
      default: [],
    }),
    'unavailable.value.placeholder': PLACEHOLDER,
  },
  create(config) {
    const mode = config['delete.tombstone.handling.mode'];
    const isUnavailable = matcherOf(config['unavailable.value.placeholder']);
    return (record): ConnectRecord | null => {
      // Compaction may have removed the delete event, so its tombstone is needed too.
      if (record.value === null) return mode.endsWith('tombstone') ? record : null;
      const envelope = { value: record.value, schema: record.valueSchema };
      const op = child(envelope, 'op')?.value;
      // Other records, such as those of another connector in the same pipeline, pass.
      if (typeof op !== 'string' || child(envelope, 'source') === undefined) return record;
      if (op === 't' || (op === 'd' && mode === 'drop')) return null;
      if (op === 'd' && mode === 'tombstone') return { ...record, value: null, valueSchema: undefined };

      const row = child(envelope, op === 'd' ? 'before' : 'after');
      if (row === undefined || !isStruct(row.value)) throw new DataError(`The change event "${op}" has no row.`);
      const added = config['add.fields'].map((path) => ({
        name: `__${path.replace('.', '_')}`,
        ...envelopeField(envelope, path),
      }));
      if (mode.startsWith('rewrite'))
        added.push({ name: '__deleted', value: String(op === 'd'), schema: { type: 'string' } });
      const kept = Object.entries(row.value).filter(([, value]) => !isUnavailable(value));
      const value = Object.fromEntries([...kept, ...added.map(({ name, value }) => [name, value] as const)]);
      if (row.schema?.type !== 'struct') return { ...record, value, valueSchema: undefined };
      const fields = [
        ...row.schema.fields.filter(({ name }) => Object.hasOwn(value, name)),
        ...added.flatMap(({ name, schema }) => (schema === undefined ? [] : [{ name, schema }])),
      ];
      const isSame = added.length === 0 && fields.length === row.schema.fields.length;
      return { ...record, value, valueSchema: isSame ? row.schema : { ...row.schema, fields } };
    };
  },
});

/** Returns a field of the envelope, or else of its `source`. */
function envelopeField(envelope: Data, path: string): Data {
  const source = child(envelope, 'source');
  const found = child(envelope, path) ?? (source && child(source, path.replace(/^source\./, '')));
  if (found === undefined) throw new DataError(`The change event has no field ${JSON.stringify(path)}.`);
  return found;
}

function child({ value, schema }: Data, name: string): Data | undefined {
  const own = isStruct(value) ? fieldOf(value, name) : undefined;
  if (own === undefined) return undefined;
  return {
    value: own,
    schema: schema?.type === 'struct' ? schema.fields.find((each) => each.name === name)?.schema : undefined,
  };
}

/**
 * Returns a test for the placeholder. In a column of bytes the placeholder is bytes, and JSON without a schema has
 * those as base64.
 */
function matcherOf(placeholder: string): (value: Value) => boolean {
  const bytes = Buffer.from(placeholder);
  const base64 = bytes.toString('base64');
  return (value) => value === placeholder || value === base64 || (value instanceof Uint8Array && bytes.equals(value));
}
