import { parseIsoTime } from '@moldau/base';
import avsc from 'avsc';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { incompatibilities, MisfitError, parseSchema, type Schema, SchemaError } from '../src/index.ts';

const avro = (json: unknown, references: Record<string, unknown> = {}): Schema =>
  parseSchema({
    type: 'AVRO',
    text: JSON.stringify(json),
    references: Object.entries(references).map(([name, text]) => ({ name, text: JSON.stringify(text) })),
  });
const record = (name: string, fields: Record<string, unknown>, more = {}) => ({
  type: 'record',
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
  ...more,
});
const withField = (field: object) => ({ type: 'record', name: 'R', fields: [{ name: 'a', ...field }] });
const array = (items: unknown) => ({ type: 'array', items });
const logical = (type: string, logicalType: string, more = {}) => ({ type, logicalType, ...more });
const hex = (text: string) => Buffer.from(text, 'hex');
const hexOf = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');
const LIST = record('List', { next: ['null', 'List'] });

describe('avro parsing', () => {
  test('the stored text disregards layout, and the normalised one also the order of attributes', () => {
    const one = avro({ fields: [{ type: { type: 'int' }, name: 'a', y: 1, x: 2 }], name: 'n.R', type: 'record' });
    const other = avro({ type: 'record', namespace: 'n', name: 'R', fields: [{ name: 'a', type: 'int', x: 2, y: 1 }] });
    expect(one.text).toBe(
      '{"type":"record","name":"R","namespace":"n","fields":[{"name":"a","type":"int","y":1,"x":2}]}',
    );
    expect(other.text).not.toBe(one.text);
    expect(other.normalized).toBe(one.normalized);
    expect(one.recordName()).toBe('n.R');
  });

  test('references come in any order, and stay names in the text', () => {
    const schema = avro(record('a.Order', { by: 'b.User' }), {
      'b.User': record('b.User', { home: 'Place' }),
      'b.Place': record('b.Place', { city: 'string' }),
    });
    expect(schema.text).toContain('"type":"b.User"');
    expect(schema.decode(schema.encode({ by: { home: { city: 'Brno' } } }))).toEqual({
      by: { home: { city: 'Brno' } },
    });
  });

  test('a name without a namespace keeps its meaning in the text', () => {
    const schema = avro([record('X', {}), record('n.R', { a: record('X', { b: 'int' }), c: '.X' })]);
    expect(parseSchema(schema).sample()).toEqual(schema.sample());
    expect(hexOf(parseSchema(schema).encode({ 'n.R': { a: { b: 1 }, c: {} } }))).toBe('0202');
  });

  test.each([
    [record('R', { a: 'Missing' }), '$.a: The type "Missing" is not defined'],
    [record('R', { a: record('R', {}) }), 'defined twice'],
    [record('R', { 'a-b': 'int' }), '"a-b" is not a valid field name'],
    [['int', 'int'], 'has the type "int" twice'],
    [['int', ['null']], 'another union'],
    [{ type: 'enum', name: 'E', symbols: ['A', 'A'] }, 'symbol "A" twice'],
    [{ type: 'fixed', name: 'F', size: -1 }, 'needs "size"'],
    [{ type: 'array' }, 'lacks "items"'],
    [withField({ type: 'string', default: null }), '$.a: The default does not fit'],
    [7, 'this is a number'],
  ])('%j is rejected', (json, message) => {
    expect(() => avro(json)).toThrow(SchemaError);
    expect(() => avro(json)).toThrow(message);
  });

  test('broken JSON is rejected with its place, and a byte order mark is ignored', () => {
    expect(() => parseSchema({ type: 'AVRO', text: '{\r\n  "type" "int"}' })).toThrow('line 2, column 10');
    expect(() => parseSchema({ type: 'AVRO', text: '['.repeat(100_000) })).toThrow('more than 200 levels');
    expect(parseSchema({ type: 'AVRO', text: '\ufeff"int"' }).text).toBe('"int"');
  });

  test('a registered schema may have a default that does not fit', () => {
    const text = JSON.stringify(withField({ type: 'string', default: null }));
    expect(parseSchema({ type: 'AVRO', text, isRegistered: true }).decode(hex('0261'))).toEqual({ a: 'a' });
  });
});

describe('avro values', () => {
  const ALL = record('All', {
    flag: 'boolean',
    int: 'int',
    long: 'long',
    double: 'double',
    text: ['null', 'string'],
    kind: { type: 'enum', name: 'Kind', symbols: ['A', 'B'] },
    lists: array({ type: 'map', values: ['int', 'string'] }),
  });
  const values = fc.record(
    {
      flag: fc.boolean(),
      int: fc.integer(),
      long: fc.integer({ min: -(2 ** 52), max: 2 ** 52 }),
      double: fc.double({ noNaN: true, noDefaultInfinity: true }),
      text: fc.option(fc.string({ unit: 'binary', maxLength: 40 })),
      kind: fc.constantFrom('A', 'B'),
      lists: fc.array(fc.dictionary(fc.stringMatching(/^[a-f]{0,4}$/), fc.oneof(fc.integer(), fc.string()))),
    },
    { noNullPrototype: true },
  );

  test('the bytes are those of avsc', async () => {
    const [ours, theirs] = [avro(ALL), avsc.Type.forSchema(JSON.parse(JSON.stringify(ALL)))];
    const check = fc.property(values, (value) => {
      const bytes = theirs.toBuffer(value);
      expect(hexOf(ours.encode(value))).toBe(hexOf(bytes));
      expect(ours.decode(bytes)).toEqual(value);
      expect(ours.validate(bytes)).toBeUndefined();
    });
    await fc.assert(check, { numRuns: 200 });
  });

  test('damaged bytes give a misfit or a value, and decode agrees with validate', async () => {
    const schema = avro(ALL);
    const check = fc.property(values, fc.nat(), fc.nat(255), (value, at, byte) => {
      const bytes = schema.encode(value);
      bytes[at % bytes.length] = byte;
      if (schema.validate(bytes) === undefined) expect(schema.decode(bytes)).toBeTypeOf('object');
      else expect(() => schema.decode(bytes)).toThrow(MisfitError);
    });
    await fc.assert(check, { numRuns: 300 });
  });

  test('all 64 bits of a long are kept', async () => {
    const schema = avro('long');
    const check = fc.property(fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }), (value) => {
      expect(schema.decode(schema.encode(value))).toBe(Number.isSafeInteger(Number(value)) ? Number(value) : value);
    });
    await fc.assert(check, { numRuns: 300 });
    expect(hexOf(schema.encode('-9223372036854775808'))).toBe('ffffffffffffffffff01');
    expect(() => schema.encode(2n ** 63n)).toThrow('not an integer of 64 bits');
  });

  test('each timestamp of the years 0 to 9999 is text of ISO 8601', async () => {
    const schema = avro(logical('long', 'timestamp-millis'));
    const check = fc.property(fc.integer({ min: -62_167_219_200_000, max: 253_402_300_799_999 }), (ms) => {
      const text = String(schema.decode(schema.encode(ms)));
      expect(parseIsoTime(text)).toEqual({ unixMs: ms, hasZone: true });
      expect(schema.encode(text)).toEqual(schema.encode(ms));
    });
    await fc.assert(check, { numRuns: 300 });
  });

  const fixed = (size: number, name: string, more = {}) => logical('fixed', name, { name: 'F', size, ...more });
  test.each([
    [logical('int', 'date'), '1969-12-31', '01'],
    [logical('int', 'time-millis'), '00:00:00.001', '02'],
    [logical('long', 'timestamp-micros'), '1969-12-31T23:59:59.999999Z', '01'],
    [logical('long', 'local-timestamp-nanos'), '2262-04-11T23:47:16.854775807', 'feffffffffffffffff01'],
    [logical('long', 'timestamp-millis'), 2n ** 63n - 1n, 'feffffffffffffffff01'],
    [array(logical('bytes', 'decimal', { precision: 4, scale: 2 })), ['-1.29'], '0204ff7f00'],
    [fixed(3, 'decimal', { precision: 4, scale: 2 }), '-0.01', 'ffffff'],
    [fixed(16, 'uuid'), '00112233-4455-6677-8899-aabbccddeeff', '00112233445566778899aabbccddeeff'],
    [fixed(12, 'duration'), { months: 1, days: 2, milliseconds: 3 }, '010000000200000003000000'],
    [logical('int', 'unknown'), 1, '02'],
    ['float', 0.1, 'cdcccc3d'],
    ['double', '-Infinity', '000000000000f0ff'],
    ['bytes', 'AQI=', '0102'],
    [['int', 'long'], { long: 1 }, '0202'],
    [['string', 'float'], { float: 'Infinity' }, '020000807f'],
    [['null', { type: 'map', values: 'int' }], { map: 1 }, '0202066d61700200'],
  ])('%j has a readable form both ways', (json, value, bytes) => {
    expect(avro(json).decode(hex(bytes))).toEqual(value);
    expect(hexOf(avro(json).encode(value))).toBe(bytes);
  });

  test("a union also takes Avro's JSON, and finds a record by its fields", () => {
    expect(hexOf(avro(['null', 'string']).encode({ string: 'a' }))).toBe('020261');
    expect(hexOf(avro([record('A', { a: 'int' }), record('B', { b: 'int' })]).encode({ b: 1 }))).toBe('0202');
  });

  test('a missing field takes its default, or null', () => {
    const inner = withField({ type: 'bytes', default: '\u00ff' });
    const fields = [
      { name: 'r', type: inner, default: {} },
      { name: 'n', type: ['int', 'null'] },
    ];
    expect(hexOf(avro({ type: 'record', name: 'Outer', fields }).encode({}))).toBe('02ff02');
  });

  test('a block with a negative count has a size', () => {
    expect(avro(array('int')).decode(hex('03040204020600'))).toEqual([1, 2, 3]);
  });

  test('a misfit has its path', () => {
    const schema = avro(record('R', { lines: array(record('L', { note: ['null', 'string'] })) }));
    expect(schema.validate(hex('04000202ff00'))).toEqual({
      path: '$.lines[1].note',
      reason: 'The string is not UTF-8.',
    });
    expect(schema.validate(hex('0000'))?.reason).toBe('The value is followed by 1 more byte.');
    expect(() => schema.encode({ lines: [{ note: 1 }] })).toThrow('$.lines[0].note: Expected a string');
    expect(() => schema.encode({ lines: [], x: 1 })).toThrow('has no field "x"');
    expect(() => schema.encode({})).toThrow('$.lines: The field is missing');
  });

  test('names of the prototype are only names', () => {
    const schema = avro(record('R', { ['__proto__']: { type: 'map', values: 'int' }, constructor: ['null', 'int'] }));
    const decoded = schema.decode(schema.encode(JSON.parse('{"__proto__":{"__proto__":1}}')));
    expect(JSON.stringify(decoded)).toBe('{"__proto__":{"__proto__":1},"constructor":null}');
    expect(Object.getPrototypeOf(decoded)).toBe(Object.prototype);
  });

  test('a sample can be encoded', () => {
    for (const schema of [ALL, LIST, ['int', 'long'], fixed(16, 'uuid'), logical('int', 'date')].map((json) =>
      avro(json),
    ))
      expect(schema.validate(schema.encode(schema.sample()))).toBeUndefined();
  });
});

describe('avro bounds', () => {
  /** Each record has two of the one before, so the last one stands for 2^60 values without a byte. */
  const doubling = (more: object) =>
    Array.from({ length: 60 }).reduce<object>(
      (inner, _item, level) => ({
        type: 'record',
        name: `R${level + 1}`,
        fields: [
          { name: 'a', type: inner, ...more },
          { name: 'b', type: `R${level}`, ...more },
        ],
      }),
      record('R0', {}),
    );

  test.each([
    [array('null'), '80808080808080802000', 'too many steps'],
    [array('int'), '80808080808080802000', 'ends too early'],
    ['string', 'feffffffffffffffff01', 'ends too early'],
    [doubling({}), '', 'too many steps'],
    [record('Loop', { self: 'Loop' }), '', 'more than 200 levels'],
    [LIST, '02'.repeat(100_000), 'more than 200 levels'],
  ])('payload %# is rejected', (json, bytes, reason) => {
    expect(avro(json).validate(hex(bytes))?.reason).toContain(reason);
    expect(() => avro(json).decode(hex(bytes))).toThrow(reason);
  });

  test('defaults, samples and comparisons of a doubling schema end', () => {
    const schema = avro(doubling({ default: {} }));
    expect(() => schema.encode({})).toThrow('too many steps');
    expect(JSON.stringify(schema.sample()).length).toBeLessThan(1_000_000);
    expect(incompatibilities({ reader: schema, writer: avro(doubling({})) })).toEqual([]);
  });

  test('a large ordinary payload is within them', () => {
    const schema = avro(array(record('Point', { x: 'int' })));
    const bytes = schema.encode(Array.from({ length: 200_000 }, () => ({ x: 1 })));
    expect(schema.validate(bytes)).toBeUndefined();
    expect(schema.decode(bytes)).toHaveLength(200_000);
  });
});

describe('avro compatibility', () => {
  const symbols = (names: string, more = {}) => ({ type: 'enum', name: 'E', symbols: [...names], ...more });
  const decimal = (precision: number, scale: number) => logical('bytes', 'decimal', { precision, scale });

  test.each([
    ['long', 'int', []],
    ['bytes', 'string', []],
    [['null', 'double'], 'int', []],
    [withField({ type: 'int', default: 0 }), record('R', {}), []],
    [withField({ type: 'int', aliases: ['b'] }), record('R', { b: 'int', c: 'int' }), []],
    [record('New', {}, { aliases: ['Old'] }), record('Old', {}), []],
    [record('a.R', {}), record('b.R', {}), []],
    [symbols('A', { default: 'A' }), symbols('AB'), []],
    [decimal(5, 2), decimal(4, 2), []],
    [LIST, LIST, []],
    ['int', 'long', ['$: The writer can write long, but the reader expects int.']],
    ['int', ['null', 'int'], ['$: The writer can write null']],
    [['null', 'int'], 'string', ['no branch for it']],
    [record('New', {}), record('Old', {}), ['add the old one to the aliases']],
    [symbols('A'), symbols('AB'), ['lacks the symbol "B"']],
    [decimal(4, 1), decimal(4, 2), ['Keep the scale']],
    [{ type: 'fixed', name: 'F', size: 1 }, { type: 'fixed', name: 'F', size: 2 }, ['2 bytes for the writer']],
    [
      record('R', { a: array('int'), b: 'int' }),
      record('R', { a: array('string') }),
      ['$.b: The writer lacks this field', '$.a[*]: '],
    ],
  ])('reader %j, writer %j', (reader, writer, expected) => {
    const found = incompatibilities({ reader: avro(reader), writer: avro(writer) });
    expect(found).toEqual(expected.map((text) => expect.stringContaining(text)));
  });

  test('another format is not compatible', () => {
    const found = incompatibilities({ reader: avro('int'), writer: parseSchema({ type: 'JSON', text: '{}' }) });
    expect(found).toEqual(['$: The writer has the schema type JSON, but the reader AVRO.']);
  });
});

describe("avro as in Confluent's registry", () => {
  const ENUM = { type: 'enum', name: 'E', symbols: ['A'] };
  const parse = (text: string): Schema => parseSchema({ type: 'AVRO', text });
  const field = (text: string): string => `{"type":"record","name":"R","fields":[{"name":"f",${text}}]}`;

  test.each([
    ['"type":"double","default":0.0', '"type":"double","default":0.0', '"type":"double","default":0'],
    ['"type":"float","default":"1"', '"type":"float","default":1.0', '"type":"float","default":"1"'],
    ['"type":"int","x":[1.50,1e7,2]', '"type":"int","x":[1.5,1.0E7,2]', '"type":"int","x":[1.5,10000000,2]'],
    ['"type":{"type":"int","doc":"d"}', '"type":"int"', '"type":{"type":"int","doc":"d"}'],
    ['"type":"int", /* why */ "doc":1', '"type":"int"', '"type":"int"'],
  ])('%s is stored as %s, and is also found as %s', (source, text, former) => {
    const forms = parse(field(source)).forms(false);
    expect(forms).toMatchObject({ text: field(text), former: field(former) });
    for (const one of [forms.text, forms.former]) expect(parse(one).forms(false).key).toBe(forms.key);
    expect(parse(field('"type":"int","doc":"other"')).forms(false).key).not.toBe(forms.key);
  });

  test('a type can be used before its definition, be defined twice alike, or come from a reference', () => {
    const text = JSON.stringify(record('R', { a: ENUM, b: 'E' }));
    expect(avro(record('R', { a: 'E', b: ENUM })).text).toBe(text);
    expect(avro(record('R', { a: ENUM, b: { ...ENUM, doc: 'again' } })).text).toBe(text);
    expect(() => avro(record('R', { a: ENUM, b: { ...ENUM, symbols: ['B'] } }))).toThrow('defined twice');
    const referring = avro(record('R', { a: 'E', b: 'E' }), { E: ENUM });
    expect(referring.resolved()).toBe(text);
    expect(referring.forms(false).key).toBe(parse(text).forms(false).key);
    expect(['a', 'c'].map((name) => referring.hasTopLevelField(name))).toEqual([true, false]);
  });

  test.each([100, 5000])('a chain of %i later definitions has no text that could be read again', (length) => {
    const chain = Array.from({ length }, (_item, index) => record(`R${index}`, { next: `R${(index + 1) % length}` }));
    expect(() => avro(chain).forms(false)).toThrow('more than 200 levels');
  });

  test.each([
    ['bytes', 'abcd', '0861626364'],
    [logical('bytes', 'decimal', { precision: 9, scale: 2 }), '09', '043039'],
    [{ type: 'fixed', name: 'F', size: 1 }, 'ÿ', 'ff'],
    [['null', 'bytes'], { bytes: 'abcd' }, '020861626364'],
    [['null', { type: 'map', values: { type: 'map', values: 'int' } }], { map: {} }, '0200'],
    [logical('int', 'date'), 1, '02'],
  ])("%j reads %j in Avro's own JSON", (type, a, bytes) => {
    expect(hexOf(avro(withField({ type })).encodeStandard({ a }))).toBe(bytes);
  });

  test("Avro's own JSON has no wide characters in bytes, and names the branch of a union", () => {
    expect(() => avro('bytes').encodeStandard('€')).toThrow('up to U+00FF');
    expect(() => avro(['bytes', 'string']).encodeStandard('a')).toThrow('one of the names "bytes", "string"');
  });

  test('a field cannot read both its name and its alias', () => {
    const [reader, writer] = [
      avro(withField({ type: 'int', aliases: ['b'] })),
      avro(record('R', { a: 'int', b: 'string' })),
    ];
    expect(incompatibilities({ reader, writer })).toEqual([expect.stringContaining('both "a" and "b"')]);
  });

  test('a union reads a record with any branch that fits, also within itself', () => {
    const reader = avro([record('x.R', { a: 'string' }), record('y.R', { a: 'int', next: ['null', 'x.R', 'y.R'] })]);
    const found = (a: string) => incompatibilities({ reader, writer: avro(record('R', { a, next: ['null', 'R'] })) });
    expect(found('int')).toEqual([]);
    expect(found('boolean')).toEqual([expect.stringContaining('$.a: ')]);
  });
});
