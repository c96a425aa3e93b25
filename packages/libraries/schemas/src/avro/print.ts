import { jsonText } from '../data/json-text.ts';
import type { JsonObject, JsonValue } from '../data/json-value.ts';
import type { ParsedAvro } from './parse.ts';
import { type AvroField, type AvroNamed, type AvroType, namespaceOf, shortName } from './types.ts';

type Order = 'given' | 'sorted';
type Attribute = readonly [name: string, text: string | undefined];

/**
 * Returns the text of a schema with its attributes in the order of Avro's Java library. Types of references stay names.
 * `sorted` also sorts the aliases and the attributes of users.
 */
export function printAvro({ root, defined }: ParsedAvro, order: Order): string {
  const unprinted = new Set(defined);
  const names = new Set(Array.from(defined, ({ name }) => name));
  const text = (value: JsonValue | undefined): string | undefined =>
    value === undefined ? undefined : jsonText(value, order);
  const extras = (properties: JsonObject): Attribute[] =>
    inOrder(Object.keys(properties), order).map((name) => [name, text(properties[name])]);
  const aliases = (names: readonly string[]): Attribute => [
    'aliases',
    names.length === 0 ? undefined : text(inOrder(names, order)),
  ];

  function print(type: AvroType, namespace: string): string {
    if (type.kind === 'union') return `[${type.branches.map((branch) => print(branch, namespace)).join(',')}]`;
    if ('name' in type)
      return unprinted.delete(type) ? definition(type, namespace) : JSON.stringify(reference(type.name, namespace));
    const kind = `"${type.kind}"`;
    if (!('items' in type))
      return Object.keys(type.properties).length === 0 ? kind : object([['type', kind], ...extras(type.properties)]);
    const items: Attribute = [type.kind === 'array' ? 'items' : 'values', print(type.items, namespace)];
    return object([['type', kind], items, ...extras(type.properties)]);
  }

  /** A name without a namespace needs a dot where the namespace around it has the same name. */
  function reference(name: string, namespace: string): string {
    return !name.includes('.') && names.has(`${namespace}.${name}`) ? `.${name}` : relative(name, namespace);
  }

  function definition(type: AvroNamed, around: string): string {
    const namespace = namespaceOf(type.name);
    return object([
      ['type', text(type.kind === 'record' && type.isError ? 'error' : type.kind)],
      ['name', text(shortName(type.name))],
      ['namespace', namespace === around ? undefined : text(namespace)],
      ['doc', text(type.doc)],
      ...body(type, namespace),
      ...extras(type.properties),
      aliases(
        type.aliases.map((alias) =>
          alias.includes('.') || namespace === '' ? relative(alias, namespace) : `.${alias}`,
        ),
      ),
    ]);
  }

  function body(type: AvroNamed, namespace: string): Attribute[] {
    if (type.kind === 'fixed') return [['size', text(type.size)]];
    if (type.kind === 'record') return [['fields', `[${type.fields.map((one) => field(one, namespace)).join(',')}]`]];
    return [
      ['symbols', text(type.symbols)],
      ['default', text(type.default)],
    ];
  }

  function field(one: AvroField, namespace: string): string {
    return object([
      ['name', text(one.name)],
      ['type', print(one.type, namespace)],
      ['doc', text(one.doc)],
      ['default', text(one.defaultJson)],
      ['order', text(one.order)],
      aliases(one.aliases),
      ...extras(one.properties),
    ]);
  }

  return print(root, '');
}

function relative(name: string, namespace: string): string {
  const isReserved = /^(null|boolean|int|long|float|double|bytes|string)$/.test(shortName(name));
  return namespaceOf(name) === namespace && !isReserved ? shortName(name) : name;
}

function inOrder(names: readonly string[], order: Order): readonly string[] {
  return order === 'sorted' ? names.toSorted() : names;
}

function object(attributes: readonly Attribute[]): string {
  const members = attributes.flatMap(([name, text]) => (text === undefined ? [] : `${JSON.stringify(name)}:${text}`));
  return `{${members.join(',')}}`;
}
