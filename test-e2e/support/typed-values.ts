import { z } from 'zod';

/** The schema of a field, and a value that it accepts. */
type Case = readonly [schema: z.ZodType, value: unknown];

const UUID = '3f0c1c9e-8b1d-4c55-9a57-0d6f1f0a7e42';
const TREE = z.object({
  name: z.string(),
  get children() {
    return z.array(TREE);
  },
});
const TAGGED = z.discriminatedUnion('t', [
  z.object({ t: z.literal('a'), x: z.string() }),
  z.object({ t: z.literal('b'), y: z.string().trim().max(1) }),
]);

/** Values that are written as they are. */
export const FITTING: Readonly<Record<string, Case>> = {
  email: [z.email(), 'ann.x+1@shop.example'],
  uuid: [z.uuid(), UUID],
  guid: [z.guid(), UUID],
  url: [z.url(), 'https://shop.example/a?b'],
  httpUrl: [z.httpUrl(), 'https://shop.example/a'],
  hostname: [z.hostname(), 'shop.example'],
  emoji: [z.emoji(), '😀'],
  'emoji of a flag': [z.emoji(), '🇨🇿'],
  base64: [z.base64(), 'YWJj'],
  base64url: [z.base64url(), 'YWJj'],
  hex: [z.hex(), 'ab'],
  nanoid: [z.nanoid(), 'V1StGXR8_Z5jdHi6B-myT'],
  cuid2: [z.cuid2(), 'tz4a98xxat96iws9zmbrgj3a'],
  ulid: [z.ulid(), '01ARZ3NDEKTSV4RRFFQ69G5FAV'],
  e164: [z.e164(), '+420601123456'],
  ipv4: [z.ipv4(), '192.0.2.1'],
  ipv6: [z.ipv6(), '2001:db8::1'],
  cidrv4: [z.cidrv4(), '192.0.2.0/24'],
  cidrv6: [z.cidrv6(), '2001:db8::/32'],
  mac: [z.mac(), '00:1A:2B:3C:4D:5E'],
  date: [z.iso.date(), '2026-01-31'],
  time: [z.iso.time(), '14:30:00'],
  datetime: [z.iso.datetime(), '2026-01-31T14:30:00.000Z'],
  'datetime with an offset': [z.iso.datetime({ offset: true }), '2026-01-31T14:30:00+01:00'],
  password: [z.string().regex(/^(?=.*\d)(?=.*[a-z]).{8,}$/), 'abcdefg1'],
  letters: [z.string().regex(/^\p{L}+$/u), 'Žofie'],
  startsWith: [z.string().startsWith('a.b'), 'a.bc'],
  endsWith: [z.string().endsWith('.x'), 'a.x'],
  includes: [z.string().includes('b'), 'abc'],
  lowercase: [z.string().lowercase(), 'abc'],
  length: [z.string().length(2), 'ab'],
  'trim alone': [z.string().trim(), ' a '],
  stringbool: [z.stringbool(), 'yes'],
  multipleOf: [z.number().multipleOf(0.01), 19.99],
  int: [z.int(), 5],
  templateLiteral: [z.templateLiteral(['id-', z.int()]), 'id-5'],
  nullable: [z.string().nullable(), null],
  default: [z.string().default('x'), undefined],
  enum: [z.enum(['a', 'b']), 'a'],
  tuple: [z.tuple([z.string(), z.number()], z.boolean()), ['a', 1, true]],
  record: [z.record(z.string(), z.number()), { a: 1 }],
  'record of an enum': [z.record(z.enum(['a', 'b']), z.number()), { a: 1, b: 2 }],
  'record of numbers': [z.record(z.number(), z.string()), { 1: 'a' }],
  json: [z.json(), { a: [1, null] }],
  discriminatedUnion: [TAGGED, { t: 'a', x: '1' }],
  intersection: [z.object({ a: z.string() }).and(z.object({ b: z.string() })), { a: 'x', b: 'y' }],
  recursive: [TREE, { name: 'a', children: [{ name: 'b', children: [] }] }],
  '1000 uuids': [z.array(z.uuid()), Array(1000).fill(UUID)],
  '1000 datetimes': [z.array(z.iso.datetime()), Array(1000).fill('2026-01-31T14:30:00Z')],
  '1000 ipv6': [z.array(z.ipv6()), Array(1000).fill('2001:db8::1')],
  'base64 of 900 KB': [z.base64(), 'YWJj'.repeat(225_000)],
};

/** Values that the JSON Schema does not allow, with what is written in their place. */
export const FITTED: Readonly<Record<string, readonly [...Case, written: unknown]>> = {
  'an unknown property': [z.object({ a: z.string() }), { a: 'x', z: 1 }, { a: 'x' }],
  'a union with both branches': [
    z.union([z.object({ a: z.string() }), z.object({ b: z.string() })]),
    { a: 'x', b: 'y' },
    { a: 'x' },
  ],
  'a property of another branch': [TAGGED, { t: 'a', x: '1', y: '2' }, { t: 'a', x: '1' }],
  'the same, and a trim': [z.array(TAGGED), [{ t: 'b', x: '1', y: ' 2 ' }], [{ t: 'b', y: '2' }]],
  'trim, then max': [z.string().trim().max(3), ' abc ', 'abc'],
  'toLowerCase, then regex': [
    z
      .string()
      .toLowerCase()
      .regex(/^[a-z]+$/),
    'ABC',
    'abc',
  ],
  'trim, then email': [z.string().trim().email(), ' ann@shop.example', 'ann@shop.example'],
  coerce: [z.coerce.number(), '12', 12],
  catch: [z.number().catch(0), 'x', 0],
  'catch of a missing value': [z.string().catch('longer than nothing'), undefined, 'longer than nothing'],
  preprocess: [z.preprocess(Number, z.number()), '12', 12],
  'a computed multiple': [z.number().multipleOf(0.01), 0.1 + 0.2, 0.3],
  'a trim beside a transform and a changing default': [
    z.object({
      a: z.string().trim().max(1),
      twice: z.int().transform((n) => 2 * n),
      id: z.number().default(() => performance.now()),
    }),
    { a: ' x ', twice: 2 },
    { a: 'x', twice: 2 },
  ],
  'an asynchronous trim': [
    z
      .string()
      .trim()
      .max(1)
      .refine(async () => true),
    ' x ',
    'x',
  ],
};

/** Values for which no other input gives the same output, with the reason of the producer. */
export const OUTSIDE: Readonly<Record<string, readonly [...Case, reason: string]>> = {
  'a mapped ipv6': [z.ipv6(), '::ffff:192.0.2.1', 'does not match its pattern'],
  'a transform that would run twice': [
    z
      .string()
      .trim()
      .max(3)
      .transform((text) => `${text}!`),
    ' a  ',
    'must have at most 3 characters',
  ],
};

/** Schemas that brokers cannot check, with the reason of `ensureTopic`. */
export const UNCHECKABLE: Readonly<Record<string, readonly [...Case, reason: string]>> = {
  duration: [z.iso.duration(), 'PT15M', 'it has a lookahead that does not follow a ^'],
  'a lookahead without ^': [z.string().regex(/(?=.*\d)(?=.*[a-z]).{8,}/), 'abcdefg1', 'it has a lookahead'],
  'at most 2000': [z.string().regex(/^[a-z ]{1,2000}$/), 'abc', 'it repeats a part more than 1000 times'],
  'the flag i': [z.string().regex(/^[a-z]+$/i), 'Abc', 'JSON Schema does not have its flag i'],
  'the flag s': [z.string().regex(/^.+$/s).optional(), 'a\nb', 'JSON Schema does not have its flag s'],
};
