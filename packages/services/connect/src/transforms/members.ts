/** Transforms see a struct, with or without a schema, as a list of members. One function then serves both. */

import { present, quoted } from '@moldau/base';
import { DataError } from '../data/data-error.ts';
import type { ConnectRecord } from '../data/record.ts';
import type { Schema } from '../data/schema.ts';
import { type Data, fieldOf, inField, isStruct, mismatch } from '../data/value.ts';
import { builtIn } from '../sdk/built-in.ts';
import { type ConfigField, type ConfigOf, type ConfigSchema, field } from '../sdk/config.ts';
import type { Configurable } from '../sdk/parse-config.ts';
import { defineTransform, type Transform, type TransformContext, type TransformPlugin } from '../sdk/plugin.ts';

/** A field with its value. */
export interface Member extends Data {
  readonly name: string;
}

/** The key or the value of records. */
export interface Side {
  get(record: ConnectRecord): Data;
  set(record: ConnectRecord, data: Data): ConnectRecord;
}

export const KEY: Side = {
  get: ({ key = null, keySchema }) => ({ value: key, schema: keySchema }),
  set: (record, { value, schema }) => ({ ...record, key: value, keySchema: schema }),
};

export const VALUE: Side = {
  get: ({ value, valueSchema }) => ({ value, schema: valueSchema }),
  set: (record, { value, schema }) => ({ ...record, value, valueSchema: schema }),
};

interface SidedTransform<S extends ConfigSchema> extends Configurable<S> {
  /** Returns the fields that it is meant to change. */
  readonly targets?: (config: ConfigOf<S>) => readonly string[];
  readonly create: (config: ConfigOf<S>, side: Side, context?: TransformContext) => Transform;
}

/** Defines `NAME$Key` and `NAME$Value`. */
export function forBothSides<S extends ConfigSchema>(
  name: string,
  description: string,
  { create, targets, ...settings }: SidedTransform<S>,
): readonly TransformPlugin[] {
  return Object.entries({ Key: KEY, Value: VALUE }).map(([suffix, side]) =>
    defineTransform({
      ...builtIn(`transforms.${name}$${suffix}`, description),
      ...settings,
      create: (config, context) =>
        create(config, targets && context ? watchedSide(side, targets(config), context) : side, context),
    }),
  );
}

/**
 * Warns of the fields that no record has had. A misspelt or nested field would otherwise stay unmasked without a word.
 * It is no error, because one connector may have records of several shapes.
 */
function watchedSide(side: Side, targets: readonly string[], context: TransformContext): Side {
  let unseen: readonly string[] | undefined;
  const get = (record: ConnectRecord): Data => {
    const data = side.get(record);
    const { value, schema } = data;
    if (unseen?.length === 0 || !isStruct(value)) return data;
    const has = (name: string): boolean =>
      schema?.type === 'struct' ? schema.fields.some((each) => each.name === name) : Object.hasOwn(value, name);
    if (unseen?.some(has) === false) return data;
    unseen = (unseen ?? targets).filter((name) => !has(name));
    const advice = 'Nested fields stay as they are: put ExtractNewRecordState or Flatten before this transform.';
    context.warn(
      'fields',
      unseen.length === 0
        ? undefined
        : `No record has had the field ${unseen.map(quoted).join(' or ')} so far. ${advice}`,
    );
    return data;
  };
  return { ...side, get };
}

/** Returns a transform that changes one side, and passes on the records in which that side is null. */
export function unlessNull(side: Side, change: (data: Data, record: ConnectRecord) => Data): Transform {
  return (record) => {
    const data = side.get(record);
    return data.value === null ? record : side.set(record, change(data, record));
  };
}

/** A required list of names. */
export function names(doc: string): ConfigField<readonly string[]> {
  return field.list({ doc, check: (list) => (list.length === 0 ? 'The list needs at least one name.' : undefined) });
}

/** Returns the members of a struct. Throws `DataError` for other data. */
export function membersOf({ value, schema }: Data, usesDefaults: boolean): Member[] {
  if (!isStruct(value) || (schema !== undefined && schema.type !== 'struct'))
    throw mismatch('a struct or a JSON object', value);
  if (schema === undefined) return Object.entries(value).map(([name, own]) => ({ name, value: own }));
  return schema.fields.map(({ name, schema: own }) => ({
    name,
    schema: own,
    value: fieldOf(value, name) ?? (usesDefaults ? own.default : null) ?? null,
  }));
}

/** Returns a member by its name. Without a schema a missing one is null. With one it is an error. */
export function memberOf(data: Data, name: string, usesDefaults: boolean): Member {
  const member = membersOf(data, usesDefaults).find((each) => each.name === name);
  if (member === undefined && data.schema !== undefined)
    throw new DataError(`The schema has no field ${JSON.stringify(name)}.`);
  return member ?? { name, value: null };
}

/** Returns the members of a struct, those in `chosen` changed. Without a schema, chosen ones that are missing become null. */
export function changedMembers(
  data: Data,
  usesDefaults: boolean,
  chosen: ReadonlyMap<string, (data: Data) => Data>,
): Member[] {
  const members = membersOf(data, usesDefaults).map((member) => {
    const change = chosen.get(member.name);
    return change === undefined ? member : { ...inField(member.name, () => change(member)), name: member.name };
  });
  const missing =
    data.schema === undefined
      ? [...chosen.keys()].filter((name) => members.every((member) => member.name !== name))
      : [];
  return [...members, ...missing.map((name) => ({ name, value: null }))];
}

/** What a new schema takes from the old one. */
export type Inherited = Pick<Schema, 'name' | 'version' | 'doc' | 'parameters' | 'optional'>;

/** Returns what identifies a schema. */
export function identityOf({ name, version, doc, parameters }: Schema): Inherited {
  return { name, version, doc, parameters };
}

/** Returns what identifies a schema, and whether it is optional. */
export function factsOf(schema: Schema): Inherited {
  return { ...identityOf(schema), optional: schema.optional };
}

/**
 * Returns a function that makes a struct of members, with a schema if the `source` they came from has one. The new schema
 * must depend only on that of the source. It is made once, because converters and sinks remember schemas by identity.
 */
export function structMaker(
  inherit: (source: Schema) => Inherited = () => ({}),
): (members: readonly Member[], source: Data) => Data {
  const schemas = new WeakMap<Schema, Schema>();
  return (members, source) => {
    // Unlike an assignment, fromEntries makes `__proto__` a field.
    const value = Object.fromEntries(members.map((member) => [member.name, member.value]));
    if (source.schema === undefined) return { value };
    if (Object.keys(value).length < members.length)
      throw new DataError('The transform gives two fields the same name.');
    const schema = schemas.get(source.schema) ?? {
      ...inherit(source.schema),
      type: 'struct',
      fields: members.map(({ name, schema: own }) => ({ name, schema: present(own, 'the schema of a member') })),
    };
    schemas.set(source.schema, schema);
    return { value, schema };
  };
}
