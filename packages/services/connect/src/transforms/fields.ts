/** Transforms that add, remove, rename and move fields. */

import { DataError } from '../data/data-error.ts';
import type { ConnectRecord, SinkRecord } from '../data/record.ts';
import type { Schema, Value } from '../data/schema.ts';
import { timeSchema } from '../data/time.ts';
import { checkDepth, type Data, isStruct, wholeNumber } from '../data/value.ts';
import { builtIn, idleIf, USES_DEFAULTS } from '../sdk/built-in.ts';
import { type ConfigField, field } from '../sdk/config.ts';
import { defineTransform, type TransformPlugin } from '../sdk/plugin.ts';
import { checkPaths, PATH_SYNTAX, pathReader } from './field-path.ts';
import {
  forBothSides,
  identityOf,
  KEY,
  type Member,
  membersOf,
  names,
  structMaker,
  unlessNull,
  VALUE,
} from './members.ts';

/** Characters of a name that Flatten makes. Each leaf repeats the names above it. */
const FLAT_NAME_LENGTH_MAX = 1024;

const insertion = (what: string): ConfigField<string> =>
  field.string({ doc: `Field for ${what}. With \`!\` at its end, its schema is required.`, default: '' });

const insertField = forBothSides('InsertField', 'Adds facts of the record, or a constant, as fields.', {
  config: {
    'topic.field': insertion('the topic'),
    'partition.field': insertion('the partition'),
    'offset.field': insertion('the offset, only in sinks'),
    'timestamp.field': insertion('the timestamp'),
    'static.field': insertion('`static.value`'),
    'static.value': field.string({ doc: 'The constant.', default: '' }),
    ...USES_DEFAULTS,
  },
  check(config) {
    if (config['static.field'] !== '' && config['static.value'] === '')
      return { 'static.value': 'A value is required with static.field.' };
    const isIdle = Object.entries(config).every(([name, value]) => !name.endsWith('.field') || value === '');
    return isIdle ? { 'static.field': 'InsertField needs at least one field to insert.' } : {};
  },
  warnings: (config) =>
    idleIf(config['static.value'] !== '' && config['static.field'] === '', 'static.value', 'without static.field'),
  create(config, side) {
    const make = structMaker(identityOf);
    const facts: readonly (readonly [string, Schema, (record: ConnectRecord) => Value | undefined])[] = [
      [config['topic.field'], { type: 'string' }, (record) => record.topic],
      [config['partition.field'], { type: 'int32' }, (record) => record.partition],
      [config['offset.field'], { type: 'int64' }, offsetOf],
      [config['timestamp.field'], timeSchema('timestamp'), (record) => record.timestamp],
      [config['static.field'], { type: 'string' }, () => config['static.value']],
    ];
    const wanted = facts
      .filter(([text]) => text !== '')
      .map(([text, schema, read]) => ({
        name: text.replace(/[!?]$/, ''),
        schema: { ...schema, optional: !text.endsWith('!') },
        read,
      }));
    return unlessNull(side, (data, record) => {
      const added = wanted.map(({ name, schema, read }) => ({ name, schema, value: read(record) ?? null }));
      const known = added.filter(({ value }) => value !== null || data.schema !== undefined);
      return make([...membersOf(data, config['replace.null.with.default']), ...known], data);
    });
  },
});

function offsetOf({ origin }: ConnectRecord & Partial<Pick<SinkRecord, 'origin'>>): Value {
  if (origin === undefined) throw new DataError('Only the records of a sink have an offset for offset.field.');
  return wholeNumber(origin.offset);
}

const replaceField = forBothSides('ReplaceField', 'Removes and renames fields.', {
  config: {
    exclude: field.list({ doc: 'Fields to remove, even if `include` has them.', default: [], aliases: ['blacklist'] }),
    include: field.list({ doc: 'If not empty, the only fields to keep.', default: [], aliases: ['whitelist'] }),
    renames: field.list({
      doc: 'Pairs such as `old:new`.',
      default: [],
      check: (pairs) =>
        pairs.every((pair) => /^[^:]+:[^:]+$/.test(pair)) ? undefined : 'Each entry must have the form old:new.',
    }),
    ...USES_DEFAULTS,
  },
  targets: ({ exclude, include, renames }) => [
    ...exclude,
    ...include,
    ...renames.map((pair) => pair.replace(/:.*/, '')),
  ],
  create({ exclude, include, renames, 'replace.null.with.default': usesDefaults }, side) {
    const make = structMaker(identityOf);
    const newNames = new Map(renames.map((pair) => pair.split(':')).map(([from, to]) => [from, to]));
    return unlessNull(side, (data) => {
      const kept = membersOf(data, usesDefaults).filter(
        ({ name }) => !exclude.includes(name) && (include.length === 0 || include.includes(name)),
      );
      return make(
        kept.map((member) => ({ ...member, name: newNames.get(member.name) ?? member.name })),
        data,
      );
    });
  },
});

const extractField = forBothSides('ExtractField', 'Replaces a struct with one of its fields.', {
  config: { field: field.string({ doc: 'Name of the field.' }), ...PATH_SYNTAX, ...USES_DEFAULTS },
  check: (config) => checkPaths('field', [config.field], config['field.syntax.version']),
  create(config, side) {
    const read = pathReader(config.field, config['field.syntax.version'], config['replace.null.with.default']);
    return (record) => side.set(record, read(side.get(record)));
  },
});

const hoistField = forBothSides('HoistField', 'Wraps the data in a struct with one field.', {
  config: { field: field.string({ doc: 'Name of the field.' }) },
  create(config, side) {
    const make = structMaker();
    return (record) => {
      const data = side.get(record);
      return side.set(record, make([{ ...data, name: config.field }], data));
    };
  },
});

const flatten = forBothSides('Flatten', 'Replaces nested structs with their fields, whose names it joins.', {
  config: { delimiter: field.string({ doc: 'Stands between the names.', default: '.' }) },
  create({ delimiter }, side) {
    const make = structMaker(identityOf);
    const leaves = (member: Member, depth: number): Member[] => {
      const { name, value, schema } = member;
      if (schema === undefined ? !isStruct(value) : schema.type !== 'struct') return [member];
      checkDepth(depth);
      return membersOf({ value: value ?? {}, schema }, value !== null).flatMap((inner) => {
        const joined = name + delimiter + inner.name;
        if (joined.length > FLAT_NAME_LENGTH_MAX)
          throw new DataError(`A joined name has more than ${FLAT_NAME_LENGTH_MAX} characters.`);
        return leaves({ ...hoistMember(member, inner), name: joined }, depth + 1);
      });
    };
    return unlessNull(side, (data) =>
      make(
        membersOf(data, true).flatMap((member) => leaves(hoistMember(data, member), 1)),
        data,
      ),
    );
  },
});

/** Returns a field as it stands outside its struct. The field of an optional struct becomes optional. */
function hoistMember(parent: Data, member: Member): Member {
  return parent.schema?.optional === true && member.schema !== undefined
    ? { ...member, schema: { ...member.schema, optional: true } }
    : member;
}

const valueToKey = defineTransform({
  ...builtIn('transforms.ValueToKey', 'Replaces the key with a struct of fields of the value.'),
  config: { fields: names('Fields of the value.'), ...PATH_SYNTAX, ...USES_DEFAULTS },
  check: (config) => checkPaths('fields', config.fields, config['field.syntax.version']),
  create({ fields, 'field.syntax.version': syntax, 'replace.null.with.default': usesDefaults }) {
    const make = structMaker();
    const readers = fields.map((name) => ({ name, read: pathReader(name, syntax, usesDefaults) }));
    return (record) => {
      const data = VALUE.get(record);
      if (data.value === null) throw new DataError('ValueToKey cannot make a key of a tombstone. Give it a predicate.');
      return KEY.set(
        record,
        make(
          readers.map(({ name, read }) => ({ ...read(data), name })),
          data,
        ),
      );
    };
  },
});

const setSchemaMetadata = forBothSides('SetSchemaMetadata', 'Sets the name or the version of the schema.', {
  config: {
    'schema.name': field.string({ doc: 'The new name.', default: '' }),
    'schema.version': field.int({ doc: 'The new version; -1 keeps the old one.', default: -1, min: -1 }),
    ...USES_DEFAULTS,
  },
  check: (config) =>
    config['schema.name'] === '' && config['schema.version'] < 0
      ? { 'schema.name': 'A name or a version is required.' }
      : {},
  create({ 'schema.name': name, 'schema.version': version, 'replace.null.with.default': usesDefaults }, side) {
    const schemas = new WeakMap<Schema, Schema>();
    const make = structMaker();
    return (record) => {
      const data = side.get(record);
      if (data.schema === undefined && data.value === null) return record;
      if (data.schema === undefined) throw new DataError('SetSchemaMetadata needs data with a schema.');
      const schema = schemas.get(data.schema) ?? {
        ...data.schema,
        ...(name !== '' && { name }),
        ...(version >= 0 && { version }),
      };
      schemas.set(data.schema, schema);
      const { value } = isStruct(data.value) ? make(membersOf(data, usesDefaults), data) : data;
      return side.set(record, { value, schema });
    };
  },
});

export const FIELD_TRANSFORMS: readonly TransformPlugin[] = [
  ...insertField,
  ...replaceField,
  ...extractField,
  ...hoistField,
  ...flatten,
  valueToKey,
  ...setSchemaMetadata,
];
