import { planPattern, planProblem } from '@moldau/registry-client/patterns';
import { Ajv2020 } from 'ajv/dist/2020.js';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { incompatibilities, parseSchema, type Schema, SchemaError } from '../src/index.ts';

const DRAFT = {
  4: 'http://json-schema.org/draft-04/schema#',
  2019: 'https://json-schema.org/draft/2019-09/schema',
  2020: 'https://json-schema.org/draft/2020-12/schema',
};
const json = (schema: unknown, references: Record<string, unknown> = {}): Schema =>
  parseSchema({
    type: 'JSON',
    text: JSON.stringify(schema),
    references: Object.entries(references).map(([name, text]) => ({ name, text: JSON.stringify(text) })),
  });
const misfit = (schema: Schema, value: unknown) => schema.validate(Buffer.from(JSON.stringify(value)));
const open = (properties: object, more = {}) => ({ type: 'object', properties, ...more });
const closed = (properties: object, more = {}) => open(properties, { additionalProperties: false, ...more });
const [TEXT, INTEGER] = [{ type: 'string' }, { type: 'integer' }];

const name = fc.constantFrom('a', 'b', 'ab');
const { value: values } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 2 },
    fc.constantFrom<unknown>(null, true, 0, 1, 2, 1.5, '', 'a', 'ab'),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(name, tie('value'), { maxKeys: 3, noNullPrototype: true }),
  ),
}));
const small = fc.nat(2);
const { schema: schemas } = fc.letrec<{ schema: object; part: object | boolean; rule: object }>((tie) => {
  const part = tie('part');
  const parts = fc.array(part, { minLength: 1, maxLength: 2 });
  const one = (keyword: string, value: fc.Arbitrary<unknown>) => value.map((given) => ({ [keyword]: given }));
  const types = fc.subarray(['null', 'boolean', 'integer', 'number', 'string', 'array', 'object'], { minLength: 1 });
  const counts = ['minimum', 'exclusiveMaximum', 'minLength', 'maxLength', 'minItems', 'maxItems', 'maxProperties'];
  return {
    schema: fc.array(tie('rule'), { minLength: 1, maxLength: 3 }).map((rules) => Object.assign({}, ...rules)),
    part: fc.oneof({ maxDepth: 2 }, fc.oneof(fc.boolean(), one('type', types)), tie('schema')),
    rule: fc.oneof(
      one('type', types),
      one('const', values),
      one('required', fc.uniqueArray(name)),
      fc.tuple(fc.constantFrom(...counts), small).map(([keyword, count]) => ({ [keyword]: count })),
      fc.constantFrom({ uniqueItems: true }, { pattern: 'b' }, { multipleOf: 2 }, { dependentRequired: { a: ['b'] } }),
      ...['items', 'additionalProperties', 'propertyNames', 'not'].map((keyword) => one(keyword, part)),
      ...['prefixItems', 'allOf', 'anyOf'].map((keyword) => one(keyword, parts)),
      ...['properties', 'patternProperties'].map((keyword) => one(keyword, fc.dictionary(name, part, { maxKeys: 2 }))),
      fc.tuple(part, part).map(([test, other]) => ({ if: test, else: other })),
    ),
  };
});
const modern = (schema: object): Schema => json({ $schema: DRAFT[2020], ...schema });

describe('json schema parsing', () => {
  test('the normalised text has sorted names, and keeps large numbers', () => {
    const schema = parseSchema({ type: 'JSON', text: '{ "title": "T", "maximum": 9223372036854775807 }' });
    expect(schema.text).toBe('{"title":"T","maximum":9223372036854775807}');
    expect(schema.normalized).toBe('{"maximum":9223372036854775807,"title":"T"}');
    expect(schema.recordName()).toBe('T');
  });

  test.each([
    [open({ a: { type: 'text' } }), '$.properties.a: The keyword "type" must be one or more of'],
    [{ required: true }, '"required" must be a list'],
    [{ minLength: -1 }, 'a whole number'],
    [{ anyOf: [] }, 'at least one schema'],
    [{ pattern: '(' }, 'a regular expression'],
    [{ $ref: '#/definitions/constructor', definitions: {} }, 'points to nothing'],
    [{ $ref: 'https://example.com/a.json' }, 'no address is fetched'],
    ['object', 'A schema is an object or a boolean'],
  ])('%j is rejected', (schema, message) => {
    expect(() => json(schema)).toThrow(SchemaError);
    expect(() => json(schema)).toThrow(message);
  });

  test('a reference is found by its name, relative to the base, or by its $id', () => {
    const references = {
      'user.json': { definitions: { age: { $ref: 'https://example.com/age' } } },
      other: { $id: 'https://example.com/age', minimum: 0 },
    };
    for (const base of [{}, { $id: 'https://example.com/shop/order.json' }, { $id: 'urn:shop:order' }]) {
      const schema = json({ ...base, items: { $ref: 'user.json#/definitions/age' } }, references);
      expect(misfit(schema, [1, -1])).toEqual({ path: '$[1]', reason: 'The number must be at least 0.' });
    }
  });
});

describe('json schema validation', () => {
  test('the verdicts are those of ajv', async () => {
    const ajv = new Ajv2020({ strict: false, validateSchema: false, meta: false, code: { optimize: false } });
    // Ajv 8.20 crashes while it tracks evaluated properties beside an `if`. No keyword of these schemas needs them.
    ajv.opts.unevaluated = false;
    const check = fc.property(schemas, fc.array(values, { minLength: 10 }), (schema, list) => {
      const [ours, theirs] = [modern(schema), ajv.compile(schema)];
      expect(list.map((value) => misfit(ours, value) === undefined)).toEqual(list.map((value) => theirs(value)));
    });
    await fc.assert(check, { numRuns: 200 });
  });

  const tree = { $id: 'tree', $dynamicAnchor: 'node', properties: { next: { $dynamicRef: '#node' } } };
  const oldTree = { $id: 'tree', $recursiveAnchor: true, properties: { next: { $recursiveRef: '#' } } };
  const strict = { $ref: 'tree', unevaluatedProperties: false };
  test.each([
    [{ $schema: DRAFT[4], maximum: 1, exclusiveMaximum: true, const: 5 }, 0, 1],
    [{ items: [TEXT], additionalItems: false }, ['a'], ['a', 'b']],
    [{ $ref: '#/definitions/a', maximum: 0, definitions: { a: INTEGER } }, 1, 'a'],
    [{ dependencies: { a: ['b'], b: { required: ['c'] } } }, { c: 1 }, { a: 1, b: 1 }],
    [{ oneOf: [INTEGER, { minimum: 1 }] }, 0, 1],
    [{ multipleOf: 0.01 }, 19.99, 19.991],
    [{ maxLength: 1 }, '😀', 'ab'],
    [
      { uniqueItems: true },
      [1, '1'],
      [
        { a: 1, b: 2 },
        { b: 2, a: 1 },
      ],
    ],
    [{ required: ['constructor'] }, { constructor: 1 }, {}],
    [{ pattern: '^(?!\\.)(?=.*\\d)[.\\w]+$' }, 'a.1', '.a1'],
    [{ pattern: '^\\p{Regional_Indicator}[\\p{ASCII}]$' }, '🇨a', '🇨é'],
    [{ pattern: '^\\s\\p{Letter}$' }, '\u00a0é', 'ab'],
    [{ $schema: DRAFT[2019], contains: TEXT, minContains: 2 }, ['a', 1, 'b'], ['a', 1]],
    [{ $schema: DRAFT[2020], anyOf: [{ prefixItems: [TEXT] }, true], unevaluatedItems: false }, ['a'], [1]],
    [{ $schema: DRAFT[2020], $dynamicAnchor: 'node', ...strict, $defs: { tree } }, { next: {} }, { next: { x: 1 } }],
    [{ $schema: DRAFT[2019], $recursiveAnchor: true, ...strict, $defs: { oldTree } }, { next: {} }, { next: { x: 1 } }],
  ])('%j accepts %j but not %j', (schema, good, bad) => {
    expect(misfit(json(schema), good)).toBeUndefined();
    expect(misfit(json(schema), bad)).toBeDefined();
  });

  test('a misfit has its path, also within an optional object', () => {
    const schema = json(open({ 'a b': { oneOf: [{ type: 'null' }, open({ id: INTEGER }, { required: ['id'] })] } }));
    expect(misfit(schema, { 'a b': { id: 'x' } })).toEqual({
      path: '$["a b"].id',
      reason: 'Expected an integer, but found a string.',
    });
    expect(() => schema.encode({ 'a b': {} })).toThrow('$["a b"].id: The required property is missing.');
    expect(schema.validate(Buffer.from('{"secret'))?.reason).toMatch(
      /^The data is not valid JSON at line 1, column 2: [^"]+$/,
    );
    expect(schema.validate(Uint8Array.of(0xff))?.reason).toBe('The data is not UTF-8.');
  });

  test.each([new Map([['a', 1]]), new Set([1])])('%o is not written as an empty object', (value) => {
    expect(() => json(true).encode({ a: value })).toThrow(
      `$.a: Expected a value of JSON, but found a ${value.constructor.name}.`,
    );
  });

  test('whole numbers keep all digits, and __proto__ is a name', () => {
    const text = '{"__proto__":{"id":9223372036854775807}}';
    const schema = parseSchema({ type: 'JSON', text: '{"properties":{"id":{"maximum":9223372036854775806}}}' });
    expect(Buffer.from(schema.encode(schema.decode(Buffer.from(text)))).toString()).toBe(text);
    expect(schema.validate(Buffer.from('{"id":9223372036854775807}'))?.path).toBe('$.id');
  });

  test('the parser for long numbers agrees with JSON.parse', async () => {
    const schema = json(true);
    const check = fc.property(fc.json(), (text) => {
      const plain = text.replace(/\d{15,}/g, '1');
      fc.pre(!/e\+\d{3}/.test(plain));
      expect(schema.decode(Buffer.from(`[12345678901234567890, ${plain}]`))).toEqual([
        12345678901234567890n,
        JSON.parse(plain),
      ]);
    });
    await fc.assert(check, { numRuns: 200 });
  });

  test('a sample fits', () => {
    const properties = {
      kind: { enum: ['a', 'b'] },
      count: { type: 'integer', exclusiveMinimum: 10, multipleOf: 5 },
      code: { type: ['null', 'string'], minLength: 3 },
      at: { type: 'string', format: 'date' },
      children: { type: 'array', items: { $ref: '#' } },
      parent: { $ref: '#' },
    };
    const schema = json(closed(properties, { required: ['kind'] }));
    expect(schema.sample()).toEqual({ kind: 'a', count: 15, code: 'xxx', at: '2026-01-31', children: [] });
    expect(misfit(schema, schema.sample())).toBeUndefined();
  });
});

describe('json schema bounds', () => {
  const doubling = (last: object) => ({
    $ref: '#/$defs/0',
    $defs: Object.fromEntries(
      Array.from({ length: 61 }, (_item, level) => {
        const next = { $ref: `#/$defs/${level + 1}` };
        return [level, level === 60 ? last : { anyOf: [next, { ...next, title: 'other' }] }];
      }),
    ),
  });

  test.each([
    [doubling(TEXT), 1, 'too many steps'],
    [{ $ref: '#' }, 1, 'refers to itself'],
    [{ pattern: '^(a+)+$' }, `${'a'.repeat(10_000)}b`, 'does not match'],
    [{ pattern: '(a)\\1' }, 'aa', 'it has a backreference'],
    [{ pattern: 'a(?=b)' }, 'ab', 'it has a lookahead'],
    [{ pattern: '(a{1000}){1000}' }, 'a', 'it is too large'],
    [{ pattern: `(?i)${'[\\u0100-\\uffff]'.repeat(1000)}` }, 'a', 'it is too large'],
    [{ pattern: '[ab]{1000}' }, 'a'.repeat(100_000), 'too long for the pattern'],
  ])('payload %# is rejected', (schema, value, reason) => {
    expect(misfit(json(schema), value)?.reason).toContain(reason);
  });

  test.each([
    ...['a{1000}', 'a{1001}', 'a{0,1001}', 'a{1001,}', '(a{10}|b){100}c{11}', '(b|a{11}){100}', '((a{11})+b){0,100}'],
    ...['L', 'Lu', 'Letter', 'Emoji', 'Script=Greek', 'ASCII', 'Cased', 'ID_Start'].map((name) => `\\p{${name}}`),
    ...['(a)\\1', 'a(?=b)', '^(?=a)a', '(?<!a)b'],
  ])('a client foresees whether the pattern %s can run', (pattern) => {
    const cannotRun = misfit(json({ pattern }), '')?.reason.includes('cannot be checked') ?? false;
    expect(planProblem(planPattern(pattern, 0)) !== undefined).toBe(cannotRun);
  });

  test('deep data is rejected, and many unique objects are not', () => {
    expect(json(true).validate(Buffer.from('['.repeat(50_000) + ']'.repeat(50_000)))?.reason).toContain('200 levels');
    expect(
      misfit(
        json({ uniqueItems: true }),
        Array.from({ length: 50_000 }, (_item, id) => ({ id })),
      ),
    ).toBeUndefined();
  });

  test('a sample ends early if each property has a long list of required names', () => {
    const names = Array.from({ length: 9000 }, (_item, index) => `p${index}`);
    const properties = Object.fromEntries(names.map((one) => [one, { $ref: '#/$defs/a' }]));
    const schema = json(open(properties, { required: names, $defs: { a: { type: 'object', required: names } } }));
    expect(Object.keys(Object(schema.sample())).length).toBeLessThan(100);
  });

  test('a comparison that would take for ever says so', () => {
    const found = incompatibilities({ reader: json(TEXT), writer: json(doubling(TEXT)) });
    expect(found).toEqual([expect.stringContaining('too complex to compare')]);
  });
});

describe('json schema compatibility', () => {
  test('a compatible reader accepts each value that the writer accepts', async () => {
    const list = await fc.sample(values, { seed: 3, numRuns: 150 });
    const all = (await fc.sample(schemas, { seed: 3, numRuns: 100 })).map(modern);
    const verdicts = all.map((schema) => list.map((value) => misfit(schema, value) === undefined));
    let compatible = 0;
    for (const [r, reader] of all.entries()) {
      for (const [w, writer] of all.entries()) {
        if (incompatibilities({ reader, writer }).length > 0) continue;
        compatible++;
        const lost = list.filter((_value, index) => verdicts[w]?.[index] && !verdicts[r]?.[index]);
        expect(lost, `reader ${reader.text}, writer ${writer.text}`).toEqual([]);
      }
    }
    expect(compatible).toBeGreaterThan(300);
  });

  const list = (more: object) => open({ next: { $ref: '#' }, value: more });
  const tagged = (tag: string) => closed({ tag: { const: tag } }, { required: ['tag'] });
  test.each([
    [{ type: 'number' }, INTEGER, []],
    [{ ...TEXT, description: 'new' }, { ...TEXT, maxLength: 3 }, []],
    [{ ...INTEGER, minimum: 1 }, { ...INTEGER, exclusiveMinimum: 0 }, []],
    [{ enum: [1, 2] }, { const: 1 }, []],
    [closed({ a: TEXT, b: TEXT }), closed({ a: TEXT }), []],
    [open({ a: TEXT }), open({ a: TEXT, b: TEXT }), []],
    [closed({ a: { ...TEXT, default: '' } }, { required: ['a'] }), closed({}), []],
    [open({ a: TEXT }, { additionalProperties: TEXT }), open({}, { additionalProperties: TEXT }), []],
    [{ oneOf: [{ type: 'null' }, TEXT] }, { type: ['string', 'null'] }, []],
    [{ oneOf: [tagged('a'), tagged('b'), tagged('c')] }, { oneOf: [tagged('b'), tagged('a')] }, []],
    [list({ type: 'number' }), list(INTEGER), []],
    [INTEGER, { type: 'number' }, ['$: The writer allows a number, but the reader only an integer.']],
    [{ enum: ['a'] }, { enum: ['a', 'b'] }, ['allows the value "b"']],
    [{ ...TEXT, maxLength: 2, pattern: 'a' }, TEXT, ['"maxLength": 2', 'the pattern "a"']],
    [open({ a: TEXT }), open({}), ['$.a: The reader restricts this property']],
    [closed({}), closed({ a: TEXT }), ['$.a: The writer has this property']],
    [closed({}), open({}), ['$: The writer allows additional properties']],
    [closed({ a: TEXT }, { required: ['a'] }), closed({ a: TEXT }), ['$.a: The reader requires this property']],
    [{ items: TEXT }, { items: INTEGER }, ['$[*]: ']],
    [{ anyOf: [TEXT] }, { anyOf: [TEXT, { type: 'null' }] }, ['allows null, but no branch']],
    [list(INTEGER), list(TEXT), ['$.next.value: ', '$.value: ']],
    [{ oneOf: [INTEGER, { type: 'number' }] }, { anyOf: [INTEGER, { type: 'number' }] }, ['several branches']],
    [{ oneOf: [open({ a: TEXT }), open({})] }, { anyOf: [open({ a: TEXT }), open({})] }, ['several branches']],
    [{ oneOf: [TEXT, tagged('a'), tagged('b')] }, { anyOf: [TEXT, tagged('a'), tagged('b')] }, []],
    [{ not: INTEGER }, { not: { type: 'number' } }, []],
    [{ not: { const: 'a' } }, { ...TEXT, minLength: 2 }, []],
    [{ not: { type: 'number' } }, { not: INTEGER }, ['with "not"']],
    [{ not: open({}) }, { not: open({ a: { default: 1 } }, { required: ['a'] }) }, ['with "not"']],
  ])('reader %j, writer %j', (reader, writer, expected) => {
    const found = incompatibilities({ reader: json(reader), writer: json(writer) });
    expect(found).toEqual(expected.map((text) => expect.stringContaining(text)));
  });

  test('a change behind a reference counts', () => {
    const [reader, writer] = [json({ $ref: 'a' }, { a: TEXT }), json({ $ref: 'a' }, { a: INTEGER })];
    expect(incompatibilities({ reader, writer })).toHaveLength(1);
  });
});

describe("json schema as in Confluent's registry", () => {
  const stored = (schema: object): Schema =>
    parseSchema({ type: 'JSON', text: JSON.stringify(schema), isRegistered: true });

  test('the stored text has the numbers of Java, and the former text still has the same key', () => {
    const forms = (text: string) => parseSchema({ type: 'JSON', text }).forms(false);
    const { text, former, key } = forms(
      '\ufeff{"x": [1.50, 1e2, 0.0000001, -0.0, 12e-1, {"2": 1, "1": []}, "\\u001f"]}',
    );
    expect(text).toBe('{"x":[1.50,1E+2,1E-7,0.0,1.2,{"2":1,"1":[]},"\\u001F"]}');
    expect(former).toBe('{"x":[1.5,100,1e-7,0,1.2,{"1":[],"2":1},"\\u001f"]}');
    expect([forms(text).key, forms(former).key]).toEqual([key, key]);
  });

  test.each([
    [{ pattern: '(?iu)\\A[\\p{Digit}_]\\p{IsLatin}\\h\\P{Alpha}é\\Z' }, '1a -É', '1ah-éZ'],
    [{ pattern: '^(?i)abc$' }, 'ABC', 'x'],
    [{ ...TEXT, definitions: { X: { $ref: '#/definitions/Y' }, Z: { type: 'text' }, note: 1 } }, 'a', 1],
    [{ $ref: '#/$defs/a', definitions: { a: TEXT } }, 'a', 1],
    [{ oneOf: ['date', 'date-time'].map((format) => ({ ...TEXT, format })) }, '2026-01-31', 'soon'],
  ])('%j accepts %j but not %j', (schema, good, bad) => {
    expect(misfit(json(schema), good)).toBeUndefined();
    expect(misfit(json(schema), bad)).toBeDefined();
    expect(json(schema).gaps).toEqual([]);
  });

  test.each(['^a++a', '(?>a|ab)c', '(?x) a'])(
    'the pattern %s is registered, and named as one that cannot run',
    (pattern) => {
      expect(json({ pattern }).gaps).toEqual([expect.stringContaining('cannot be checked')]);
      expect(misfit(json({ pattern }), 'aa')?.reason).toContain('cannot be checked');
    },
  );

  test.each([
    [{ anyOf: [] }, false],
    [{ allOf: [] }, true],
    [{ type: [] }, false],
    [{ minLength: -1 }, true],
    [{ required: true, maxLength: 0 }, false],
    [{ $ref: '#/definitions/a', definitions: { a: { items: 1 } } }, true],
    [{ $ref: 'elsewhere.json' }, false],
  ])('%j is read only if it is stored, and its flaw is named', (schema, acceptsText) => {
    expect(stored(schema).gaps).toHaveLength(1);
    expect(() => json(schema)).toThrow(stored(schema).gaps[0]);
    expect(misfit(stored(schema), 'a') === undefined).toBe(acceptsText);
    expect(incompatibilities({ reader: json({}), writer: stored(schema) })).toEqual([]);
  });

  test.each([
    ['date', '2024-02-29', '2023-02-29'],
    ['time', '10:00:00.123+01:00', '10:00:00'],
    ['date-time', '2024-02-29T10:00:00Z', '2024-02-29 10:00:00Z'],
    ['email', '"a b"@b.com', 'a..b@b.com'],
    ['hostname', 'é.de', 'a_b'],
    ['ipv4', '1.2.3.4', '01.2.3.4'],
    ['ipv6', '::ffff:1.2.3.4', '1::2::3'],
    ['uri', 'a:b', '/a'],
    ['uri-reference', '/a', '#a#b'],
    ['uri-template', 'a/{b}', 'a/{b'],
    ['json-pointer', '/a~0', '/~2'],
    ['relative-json-pointer', '0#', '01'],
    ['regex', 'a', '('],
  ])('the format %s is checked on request, up to draft 7', (format, good, bad) => {
    const checked = (schema: Schema, value: string) =>
      schema.validate(json(true).encode(value), undefined, { checksFormats: true });
    const schema = json({ format });
    expect(checked(schema, bad)?.reason).toBe(`The string does not have the format "${format}".`);
    expect(checked(schema, good) ?? misfit(schema, bad) ?? checked(modern({ format }), bad)).toBeUndefined();
    for (const length of [60, 200_000])
      expect(() => schema.encodeStandard(`${'a'.repeat(length)}{(@`)).toThrow('format');
  });

  test.each([
    [open({ a: TEXT }), open({}), true],
    [closed({}), closed({ a: TEXT }), true],
    [closed({}), open({}), true],
    [open({}, { additionalProperties: TEXT }), open({}), true],
    [open({ a: TEXT }, { required: ['a'] }), open({}), false],
    [open({ a: TEXT }), open({ a: true }), false],
    [open({ a: TEXT }), open({}, { additionalProperties: INTEGER }), false],
  ])('with the policy LENIENT, %j reads %j: %s', (reader, writer, reads) => {
    const pair = { reader: json(reader), writer: json(writer) };
    expect(incompatibilities(pair)).not.toEqual([]);
    expect(incompatibilities({ ...pair, policy: 'LENIENT' }).length === 0).toBe(reads);
  });
});
