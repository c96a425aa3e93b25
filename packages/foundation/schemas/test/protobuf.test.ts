import * as fc from 'fast-check';
import protobuf from 'protobufjs';
import { describe, expect, test } from 'vitest';
import { incompatibilities, MisfitError, ProtobufSchema, parseSchema, type Schema, SchemaError } from '../src/index.ts';
import { BUILT_IN_FILES } from '../src/protobuf/built-in-files.ts';

const ORDER = `syntax = "proto3";
package shop;
import "google/protobuf/timestamp.proto";
option java_package = "com.shop";
// A comment.
message Order {
  reserved 9 to 11;
  int64 order_id = 1 [deprecated = true];
  optional string note = 2;
  oneof pay { string card = 3; Line voucher = 4; }
  message Line { Kind kind = 1; }
  map<string, Line> lines = 5;
  google.protobuf.Timestamp at = 6;
}
enum Kind { A = 0; B = 1; }
service Shop { rpc Watch (Order) returns (stream Order.Line); }`;
/** What protoc makes of that text. */
const ORDER_DESCRIPTOR =
  'CgtvcmRlci5wcm90bxIEc2hvcBofZ29vZ2xlL3Byb3RvYnVmL3RpbWVzdGFtcC5wcm90byLnAgoFT3JkZXISHQoIb3JkZXJfaWQYASABKANCAhgBUgdvcmRlcklkEhcKBG5vdGUYAiABKAlIAVIEbm90ZYgBARIUCgRjYXJkGAMgASgJSABSBGNhcmQSLAoHdm91Y2hlchgEIAEoCzIQLnNob3AuT3JkZXIuTGluZUgAUgd2b3VjaGVyEiwKBWxpbmVzGAUgAygLMhYuc2hvcC5PcmRlci5MaW5lc0VudHJ5UgVsaW5lcxIqCgJhdBgGIAEoCzIaLmdvb2dsZS5wcm90b2J1Zi5UaW1lc3RhbXBSAmF0GiYKBExpbmUSHgoEa2luZBgBIAEoDjIKLnNob3AuS2luZFIEa2luZBpKCgpMaW5lc0VudHJ5EhAKA2tleRgBIAEoCVIDa2V5EiYKBXZhbHVlGAIgASgLMhAuc2hvcC5PcmRlci5MaW5lUgV2YWx1ZToCOAFCBQoDcGF5QgcKBV9ub3RlSgQICRAMKhQKBEtpbmQSBQoBQRAAEgUKAUIQATIwCgRTaG9wEigKBVdhdGNoEgsuc2hvcC5PcmRlchoQLnNob3AuT3JkZXIuTGluZTABQgoKCGNvbS5zaG9wYgZwcm90bzM=';

const parse = (text: string, references: Record<string, string> = {}): Schema =>
  parseSchema({
    type: 'PROTOBUF',
    text,
    references: Object.entries(references).map(([name, text]) => ({ name, text })),
  });
const proto3 = (body: string, references = {}): Schema => parse(`syntax = "proto3"; ${body}`, references);
const keyOf = (schema: Schema, normalize = false): string => schema.forms(normalize).key;
const hex = (text: string) => Buffer.from(text, 'hex');
const hexOf = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');

describe('protobuf parsing', () => {
  test('a text and its descriptor have the same key', () => {
    const schema = parse(ORDER);
    expect(keyOf(parse(ORDER_DESCRIPTOR))).toBe(keyOf(schema));
    expect(keyOf(parse(schema.serialized()))).toBe(keyOf(schema));
    expect(parse(`\ufeff${schema.text.replaceAll('\n', '\r\n')}`).text).toBe(schema.text);
    expect(schema.forms(false).former).toContain(
      '  oneof pay {\n    string card = 3;\n    Line voucher = 4;\n  }\n  map<string, Line> lines = 5;',
    );
    expect(schema.messages).toEqual([
      { name: 'shop.Order', indexes: [0] },
      { name: 'shop.Order.Line', indexes: [0, 0] },
    ]);
  });

  test('defaults, extensions and custom options survive a descriptor', () => {
    const schema = parse(`import "confluent/meta.proto";
      message A {
        required bytes a = 1 [default = "\\001x\\377", (confluent.field_meta) = { params: [{ key: "k", value: "é" }] }];
        optional double b = 2 [default = -inf, json_name = "B"];
        extensions 100 to max;
      }
      extend A { optional string more = 100; }`);
    const again = parse(schema.serialized());
    expect(keyOf(again)).toBe(keyOf(schema));
    const [field] = again instanceof ProtobufSchema ? again.message().fields : [];
    expect(field && ProtobufSchema.metaOf(field)).toEqual(new Map([['k', 'é']]));
    expect(again.decode(hex('0a00a2060161'))).toEqual({ a: '', '[more]': 'a' });
  });

  test('a written-out map entry keeps its place among the message indexes', () => {
    const entry = 'message TagsEntry { option map_entry = true; string key = 1; int32 value = 2; }';
    const schema = proto3(`message A { repeated TagsEntry tags = 1; ${entry} message B {} }`);
    expect(parse(schema.text).recordName([0, 1])).toBe('A.B');
    expect(schema.decode(hex('0a050a01611001'))).toEqual({ tags: { a: 1 } });
    expect(schema.normalized).toBe(proto3('message A { map<string, int32> tags = 1; message B {} }').normalized);
  });

  test('the normalised text disregards the order of fields, but not that of messages', () => {
    const [a, b] = ['message A { int32 x = 1; .B y = 2; }', 'message B {}'];
    expect(proto3(`message A { B y = 2; int32 x = 1; } ${b}`).normalized).toBe(proto3(a + b).normalized);
    expect(proto3(b + a).normalized).not.toBe(proto3(a + b).normalized);
  });

  test('imports are references in either form, and public ones are passed on', () => {
    const references = { 'all.proto': 'import public "order.proto";', 'order.proto': ORDER_DESCRIPTOR };
    const text = 'import "all.proto"; message A { shop.Kind kind = 1; }';
    expect(proto3(text, references).decode(hex('0801'))).toEqual({ kind: 'B' });
    expect(() => proto3(text, { ...references, 'all.proto': 'import "order.proto";' })).toThrow('does not import');
    expect(() => proto3(text, { 'all.proto': 'message {' })).toThrow('Reference "all.proto": At line 1, column 9');
  });

  test('all built-in files can be imported together', () => {
    const imports = [...BUILT_IN_FILES.keys()].map((path) => `import "${path}";`).join('');
    const schema = proto3(`${imports} message A { google.type.Money price = 1; }`);
    expect(schema.sample()).toEqual({ price: { currency_code: '', units: 0, nanos: 0 } });
  });

  test.each([
    ['message A {\n  int32 a = 1\n}', 'At line 3, column 1: Expected ";", but found "}".'],
    ['message A { B b = 1; }', 'A.b: The type "B" is not defined'],
    ['message A { int32 a = 1; int32 b = 1; }', 'already has the number 1'],
    ['message A { int32 a = 1; string a = 2; }', '"A.a" is defined twice'],
    ['message A { reserved 1 to 3; int32 a = 2; }', 'is reserved'],
    ['message A { int32 a = 19000; }', 'not 19000'],
    ['message A { required int32 a = 1; }', 'no required fields'],
    ['message A { map<double, int32> a = 1; }', 'The key of a map'],
    ['enum E { A = 0; A = 1; }', 'defined twice'],
    ['import "b.proto"; message A { B b = 1; }', 'Add a reference'],
    ['/* open', 'has no end'],
    ['message A {'.repeat(1000), 'nested more than 32'],
  ])('text %# is rejected', (body, message) => {
    expect(() => proto3(body)).toThrow(SchemaError);
    expect(() => proto3(body)).toThrow(message);
  });

  test('editions, groups in proto3 and other base64 are rejected', () => {
    expect(() => parse('edition = "2023";')).toThrow('Editions are not supported');
    expect(() => proto3('message A { optional group G = 1 {} }')).toThrow('Groups are not supported');
    expect(() => parse('nonsense')).toThrow('neither a .proto file nor');
  });

  test('a damaged text or descriptor is rejected, or has a text that stays the same', async () => {
    const forms = [Buffer.from(ORDER), Buffer.from(ORDER_DESCRIPTOR, 'base64')];
    const check = fc.property(fc.nat(1), fc.nat(), fc.nat(127), (form, at, byte) => {
      const bytes = Buffer.from(forms[form] ?? []);
      bytes[at % bytes.length] = byte;
      let schema: Schema;
      try {
        schema = parse(bytes.toString(form === 0 ? 'utf8' : 'base64'));
      } catch (error) {
        expect(error).toBeInstanceOf(SchemaError);
        return;
      }
      expect(parse(schema.text).text).toBe(schema.text);
    });
    await fc.assert(check, { numRuns: 200 });
  });
});

describe('protobuf values', () => {
  const ALL = `syntax = "proto3"; message All {
    optional int32 a = 1; optional sint32 b = 2; optional uint32 c = 3; optional fixed32 d = 4; optional sfixed32 e = 5;
    optional double f = 6; optional bool g = 7; optional string h = 8; repeated int32 i = 9; repeated Part j = 2000;
    message Part { optional string text = 1; } }`;
  const text = fc.string({ unit: 'binary', maxLength: 80 });
  const [signed, unsigned] = [fc.integer(), fc.integer({ min: 0, max: 2 ** 32 - 1 })];
  const values = fc.record({
    ...{ a: signed, b: signed, c: unsigned, d: unsigned, e: signed },
    ...{ f: fc.double({ noNaN: true, noDefaultInfinity: true }), g: fc.boolean(), h: text },
    ...{ i: fc.array(signed), j: fc.array(fc.record({ text })) },
  });

  test('the bytes are those of protobufjs', async () => {
    const [ours, theirs] = [parse(ALL), protobuf.parse(ALL).root.lookupType('All')];
    const check = fc.property(values, (value) => {
      const bytes = theirs.encode(theirs.fromObject(value)).finish();
      expect(hexOf(ours.encode(value))).toBe(hexOf(bytes));
      expect(ours.decode(bytes)).toEqual(value);
    });
    await fc.assert(check, { numRuns: 200 });
  });

  test('damaged bytes give a misfit or a value, and decode agrees with validate', async () => {
    const schema = parse(ALL);
    const check = fc.property(values, fc.nat(), fc.nat(255), (value, at, byte) => {
      const bytes = schema.encode(value);
      bytes[at % bytes.length] = byte;
      if (schema.validate(bytes) === undefined) expect(schema.decode(bytes)).toBeTypeOf('object');
      else expect(() => schema.decode(bytes)).toThrow(MisfitError);
    });
    await fc.assert(check, { numRuns: 300 });
  });

  const imports = ['timestamp', 'duration', 'wrappers', 'struct'].map(
    (name) => `import "google/protobuf/${name}.proto";`,
  );
  test.each([
    ['int64', -(2n ** 63n), '0880808080808080808001'],
    ['uint64', 2n ** 64n - 1n, '08ffffffffffffffffff01'],
    ['sint64', 2n ** 63n - 1n, '08feffffffffffffffff01'],
    ['fixed64', 2n ** 64n - 2n, '09feffffffffffffff'],
    ['sfixed64', -2, '09feffffffffffffff'],
    ['int32', 0, ''],
    ['float', 'NaN', '0d0000c07f'],
    ['bytes', '/w==', '0a01ff'],
    ['map<bool, int32>', { true: 0 }, '0a020801'],
    ['google.protobuf.Timestamp', '1970-01-01T00:00:01.000000002Z', '0a0408011002'],
    ['google.protobuf.Duration', '-1s', '0a0b08ffffffffffffffffff01'],
    ['google.protobuf.Int32Value', 0, '0a00'],
    ['google.protobuf.Struct', { k: [null] }, '0a0d0a0b0a016b120632040a020800'],
    ['confluent.type.Decimal', '1.50', '0a080a02009610031802'],
  ])('%s has a readable form both ways', (type, value, bytes) => {
    const schema = proto3(`${imports.join('')} import "confluent/type/decimal.proto"; message A { ${type} a = 1; }`);
    expect(schema.decode(hex(bytes))).toEqual({ a: value });
    expect(hexOf(schema.encode({ a: value }))).toBe(bytes);
  });

  test('messages merge, the last field of a oneof counts, and unknown fields are skipped', () => {
    const schema = proto3('message A { A a = 1; repeated int32 b = 2; oneof c { int32 x = 3; int32 y = 4; } }');
    const bytes = hex(['0a021001', '1801', '2002', '4b08014c', '0a03120102'].join(''));
    expect(schema.decode(bytes)).toEqual({ a: { b: [1, 2] }, b: [], y: 2 });
  });

  test('indexes select the message, and a misfit has its path', () => {
    const schema = parse(ORDER);
    expect(schema.decode(hex('0807'), [0, 0])).toEqual({ kind: 7 });
    expect(schema.validate(hex(''), [1])?.reason).toBe('The schema has no message with the indexes [1].');
    expect(schema.validate(hex('22020a00'))?.path).toBe('$.voucher.kind');
    expect(hexOf(schema.encode({ orderId: '1', note: null }))).toBe('0801');
    expect(() => schema.encode({ card: '', voucher: {} })).toThrow('Only one of "card" and "voucher"');
    expect(() => schema.encode({ lines: { a: { kind: 'C' } } })).toThrow('$.lines.a.value.kind: ');
    expect(schema.decode(schema.encode(schema.sample()))).toEqual(schema.sample());
  });

  test('null in a map is rejected, unless it is a Value', () => {
    const schema = proto3(
      'import "google/protobuf/struct.proto"; message A { map<string, int32> a = 1; google.protobuf.Struct b = 2; }',
    );
    expect(() => schema.encode({ a: { x: null } })).toThrow('$.a.x: A map cannot hold null.');
    expect(schema.decode(schema.encode({ b: { x: null } }))).toEqual({ a: {}, b: { x: null } });
  });

  test('a required field must be there', () => {
    const schema = parse('message A { repeated B b = 1; } message B { required int32 id = 1; }');
    expect(schema.validate(hex('0a0208010a00'))).toEqual({
      path: '$.b[1].id',
      reason: 'The required field is missing.',
    });
    expect(() => schema.encode({ b: [{}] })).toThrow('$.b[0].id');
  });

  test('names of the prototype are only names', () => {
    const schema = proto3('message A { map<string, int32> __proto__ = 1; }');
    const json = '{"__proto__":{"__proto__":1}}';
    expect(JSON.stringify(schema.decode(schema.encode(JSON.parse(json))))).toBe(json);
  });

  test('deep groups, deep values and false lengths are rejected', () => {
    const schema = proto3('message A { A a = 1; }');
    const cycle: Record<string, unknown> = {};
    cycle['a'] = cycle;
    expect(schema.validate(hex('13'.repeat(100_000)))?.reason).toContain('200 levels');
    expect(schema.validate(hex('0affffffffffffffff7f'))?.reason).toBe('The data ends too early.');
    expect(() => schema.encode(cycle)).toThrow('200 levels');
  });
});

describe('protobuf compatibility', () => {
  test.each([
    ['int64 renamed = 1; string added = 2;', 'int32 a = 1; string removed = 3;', []],
    ['E a = 1; enum E { X = 0; }', 'int32 a = 1;', []],
    ['repeated bytes a = 1;', 'string a = 1;', []],
    ['oneof o { int32 a = 1; int32 added = 2; }', 'int32 a = 1;', []],
    ['map<string, int64> renamed = 1;', 'map<string, int32> a = 1;', []],
    [
      'sint32 a = 1;',
      'int32 a = 1;',
      ['A.a: The field 1 has the type int32 for the writer, but sint32 for the reader.'],
    ],
    ['map<string, string> a = 1;', 'map<string, int32> a = 1;', ['A.AEntry.value: ']],
    ['int32 a = 1;', 'repeated int32 a = 1;', ['repeated only for the writer']],
    ['C a = 1; message B {} message C {}', 'B a = 1; message B {}', ['the type A.B for the writer']],
    ['', 'message B {}', ['A.B: The writer has this message']],
    ['oneof o { int32 a = 1; int32 b = 2; }', 'int32 a = 1; int32 b = 2;', ['can set both "a" and "b"']],
    ['oneof o { int32 a = 1; }', 'oneof o { int32 a = 1; int32 b = 2; }', ['would look unset']],
    ['oneof o { int32 a = 1; } int32 b = 2;', 'oneof o { int32 a = 1; int32 b = 2; }', ['would look unset']],
    ['oneof renamed { int32 a = 1; }', 'oneof o { int32 a = 1; int32 b = 2; }', ['would look unset']],
    ['oneof renamed { int32 a = 1; int32 b = 2; }', 'oneof o { int32 a = 1; int32 b = 2; }', []],
    ['', 'oneof o { int32 a = 1; int32 b = 2; }', []],
  ])('reader { %s }, writer { %s }', (reader, writer, expected) => {
    const found = incompatibilities({
      reader: proto3(`message A { ${reader} }`),
      writer: proto3(`message A { ${writer} }`),
    });
    expect(found).toEqual(expected.map((text) => expect.stringContaining(text)));
  });

  test('packages, required fields and imported messages count', () => {
    const found = (reader: Schema, writer: Schema): string => incompatibilities({ reader, writer }).join();
    const [empty, required] = [parse('message A {}'), parse('message A { required int32 a = 1; }')];
    const using = (type: string): Schema =>
      proto3('import "b"; message A { B b = 1; }', { b: `message B { optional ${type} x = 1; }` });
    expect(found(parse('package a;'), parse('package b;'))).toContain('the package "b"');
    expect(found(required, empty)).toContain('The reader requires the field 1');
    expect(found(empty, required)).toContain('The reader lacks the required field 1');
    expect(found(using('string'), using('int32'))).toContain('B.x: ');
  });
});

describe("protobuf as in Confluent's registry", () => {
  const stored = (body: string): Schema =>
    parseSchema({ type: 'PROTOBUF', text: `syntax = "proto3"; ${body}`, isRegistered: true });
  const rules = `syntax = "proto3"; package rules; import "google/protobuf/descriptor.proto";
    message Text { int32 min = 1; repeated string in = 2; float part = 3; } message Field { Text text = 1; repeated Text all = 2; }
    extend google.protobuf.FieldOptions { Field field = 50001; }`;
  const ruled = (options: string): Schema =>
    proto3(`import "rules"; message A { string a = 1 [${options}]; }`, { rules });

  test('oneofs are stored last, repeated keys as a list, and the former text is still known', () => {
    const schema = proto3(`message A { oneof o { .A a = 1; } int32 b = 2 [json_name = "b", (x) = { k: "'" k: 1.0 }];
      message B { int32 c = 1; reserved 3; reserved 2; } }`);
    const { text, former, key } = schema.forms(false);
    expect(text).toBe(
      'syntax = "proto3";\n\nmessage A {\n  int32 b = 2 [\n    (x) = {\n      k: [\n        "\\\'",\n        1.0\n      ]\n    },\n    json_name = "b"\n  ];\n\n' +
        '  oneof o {\n    .A a = 1;\n  }\n\n  message B {\n    reserved 3;\n    reserved 2;\n  \n    int32 c = 1;\n  }\n}\n',
    );
    expect(former).toBe(
      'syntax = "proto3";\n\nmessage A {\n  oneof o {\n    A a = 1;\n  }\n  int32 b = 2 [(x) = {k: "\'", k: 1.0}];\n  message B {\n    reserved 3, 2;\n    int32 c = 1;\n  }\n}\n',
    );
    expect([keyOf(parse(text)), keyOf(parse(former))]).toEqual([key, key]);
  });

  test.each([
    ['(rules.field) = { text { in: "a" in: "b" } }', '(rules.field) = { text: { in: ["a", "b"] } }'],
    ['(rules.field).text.min = 1', '(.rules.field) = { text: { min: 0x1 } }'],
    [
      '(rules.field).text.part = 0.1, (rules.field).text.in = "a"',
      '(rules.field).text = { in: ["a"] part: 0.10 min: 0 }',
    ],
  ])('%s is the same version as %s, and as its descriptor', (one, other) => {
    const schema = ruled(one);
    const normal = parse(schema.normalized, { rules });
    for (const same of [ruled(other), parse(schema.serialized(), { rules }), parse(normal.serialized(), { rules })])
      expect([keyOf(same), keyOf(same, true)]).toEqual([keyOf(schema), keyOf(normal, true)]);
  });

  test('the normalised text has braces for dots, and the items of a list stay apart', () => {
    expect(ruled('(rules.field).text.min = 1').normalized).toBe(ruled('(rules.field) = { text { min: 1 } }').text);
    expect(keyOf(ruled('(rules.field) = { all { min: 1 } all { in: "a" } }'))).not.toBe(
      keyOf(ruled('(rules.field) = { all { min: 1 in: "a" } }')),
    );
  });

  test.each([
    ['message M { A a = 1; } enum A { UNKNOWN = 0; } enum B { UNKNOWN = 0; }', '', 'UNKNOWN'],
    ['message M { google.protobuf.Timestamp a = 1; }', '0a00', '1970-01-01T00:00:00Z'],
    ['import "checks.proto"; message M { string a = 1 [(checks.min) = 1]; }', '0a0161', 'a'],
    ['message M { A a = 1; } enum A { X = 1; }', '', 0],
    [
      'import "google/protobuf/descriptor.proto"; message M { google.protobuf.SourceCodeInfo a = 1; }',
      '0a00',
      { location: [] },
    ],
    ['package my-app.2x; message M { .my-app.2x.M a = 1; }', '0a00', {}],
    ['package p; message M { p.M a = 1; message p { bool b = 1; } }', '0a00', {}],
  ])('%s is registered and decoded', (body, bytes, a) => {
    const schema = proto3(body);
    for (const same of [schema, parse(schema.normalized), parse(schema.serialized())])
      expect(same.decode(hex(bytes))).toEqual({ a });
  });

  test.each([
    'int32 b = 1;',
    'int32 a = 2;',
    'reserved 1;',
    'reserved 5 to 2;',
    'int32 b = 19000;',
    'int32 b = 2 [default = 1];',
    'int32 b-c = 2;',
    'oneof o {}',
    'oneof o { map<bool, bool> b = 2; }',
    'enum E {}',
    'enum E { X = 0; Y = 0; }',
    'map<string, Missing> b = 2;',
  ])('a message with %s is read only if it is stored, and can be corrected', (flaw) => {
    const body = `message M { int32 a = 1; ${flaw} }`;
    expect(() => proto3(body)).toThrow(SchemaError);
    expect(stored(body).decode(hex('0801'))).toMatchObject({ a: 1 });
    expect(incompatibilities({ reader: proto3('message M { int32 a = 1; }'), writer: stored(body) })).toEqual([]);
  });

  test('a field of an unknown type is named, and its data is not dropped silently', () => {
    const schema = stored('message M { Missing a = 1; }');
    expect(schema.gaps).toEqual([expect.stringContaining('M.a: The type "Missing" is not defined')]);
    expect(() => schema.decode(hex('0801'))).toThrow('declares the field 1 wrongly');
  });

  test('the entries of a map keep their zero values, as in Java', () => {
    expect(hexOf(proto3('message A { map<string, int32> a = 1; }').encodeStandard({ a: { a: 0 } }))).toBe(
      '0a050a01611000',
    );
  });

  test('groups have the bytes of protobufjs, survive a descriptor, and are bounded', () => {
    const text =
      'message M { repeated group G = 1 { optional int32 a = 2; optional group H = 3 { optional M m = 4; } } message N {} }';
    const [schema, theirs] = [parse(text), protobuf.parse(text).root.lookupType('M')];
    const value = { g: [{ a: 1, h: { m: { g: [] } } }, {}] };
    const bytes = theirs.encode(theirs.fromObject(value)).finish();
    expect(hexOf(schema.encode(value))).toBe(hexOf(bytes));
    for (const same of [parse(schema.text), parse(parse(schema.serialized()).text)]) {
      expect(same.decode(bytes)).toEqual(value);
      expect([keyOf(same), same.recordName([0, 0])]).toEqual([keyOf(schema), 'M.N']);
    }
    for (const bad of ['0b1001', '0b14', '0a00', '0b'.repeat(100_000)]) expect(schema.validate(hex(bad))).toBeDefined();
    const reader = parse('message M { repeated G g = 1; message G {} message N {} }');
    expect(incompatibilities({ reader, writer: schema })).toEqual([expect.stringContaining('group M.G')]);
  });

  test.each([
    ['google.protobuf.FieldMask', 'aB,,c', { paths: ['a_b', 'c'] }],
    ['google.protobuf.Any', { '@type': 'x/B', b: 1 }, { type_url: 'x/B', value: 'CAE=' }],
    [
      'google.protobuf.Any',
      { '@type': 'x/google.protobuf.Duration', value: '1s' },
      { type_url: 'x/google.protobuf.Duration', value: 'CAE=' },
    ],
    ['optional google.protobuf.NullValue', null, 'NULL_VALUE'],
    ['repeated int32', ['1e2', '1.0'], [100, 1]],
    ['bool', 'true', true],
    ['string', 1, '1'],
  ])("%s reads %j in Protobuf's own JSON", (type, given, a) => {
    const imports = ['any', 'duration', 'field_mask', 'struct'].map(
      (name) => `import "google/protobuf/${name}.proto";`,
    );
    const schema = proto3(`${imports.join('')} message A { ${type} a = 1; } message B { int32 b = 1; }`);
    expect(schema.decode(schema.encodeStandard({ a: given }))).toEqual({ a });
  });
});
