/** Random tables, and random changes of them, as SQL. */

import type { SimRandom } from '@moldau/sim-host';

export type Mode = 'capture' | 'incrementing' | 'timestamp' | 'timestamp+incrementing';

const quoted = (...texts: string[]): string[] => texts.map((text) => `'${text}'`);
const TEXTS = quoted('', ' ', 'NULL', 'it\'\'s "ž" 😀', '\\\\ $1 ? \n', '2020-01-01T00:00:00Z');
const COMMON = {
  smallint: ['0', '-32768', '32767'],
  bigint: ['0', '9007199254740993', '-9223372036854775807'],
  'numeric(30,4)': ['0', '-0.0001', '99999999999999999999999999.9999'],
  'double precision': ['0.1', '1e308', '-2.5e-300', '0.30000000000000004'],
  boolean: ['true', 'false'],
  'varchar(40)': TEXTS,
  'char(5)': quoted('', 'a', ' b '),
  'time(6)': quoted('00:00:00', '23:59:59.999999', '24:00:00'),
};
/** Values of each type, most of them at its edges. */
const VALUES: Record<'postgresql' | 'mariadb', Record<string, string[]>> = {
  postgresql: {
    ...COMMON,
    // The last is stored outside its row.
    text: ["'short'", "(SELECT string_agg(md5(n::text), '') FROM generate_series(1, 200) n)"],
    numeric: quoted('1.50', '1e-40', 'NaN', '-Infinity'),
    real: quoted('0.1', '3.4e38', '-0', 'NaN', 'Infinity'),
    bytea: quoted('', '\\x00ff5c'),
    date: quoted('1969-12-31', '0044-03-15 BC', '12000-01-01', 'infinity'),
    timestamp: quoted(
      '1969-12-31 23:59:59.999999',
      '2024-10-27 02:30:00',
      '0001-01-01 BC',
      '9999-12-31 23:59:59.999999',
      '-infinity',
    ),
    timestamptz: quoted('2024-03-31 02:30:00.000001+05:45', '0100-01-01 00:00:00+00 BC', 'infinity'),
    interval: quoted('1 year -2 days 00:00:00.000003', '0'),
    uuid: quoted('a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'),
    jsonb: quoted('null', '"a"', '{"n": [99999999999999.99]}'),
    'int[]': quoted('{}', '{{1,NULL},{3,4}}'),
    'text[]': quoted('{"a,b","NULL",NULL}'),
    'bit(3)': quoted('010'),
    inet: quoted('::1/64'),
  },
  mariadb: {
    ...COMMON,
    'bigint unsigned': ['0', '18446744073709551615'],
    float: ['0.1', '3.4e38'],
    blob: ["''", "x'00ff5c'"],
    date: quoted('1000-01-01', '9999-12-31'),
    time: quoted('-838:59:59', '-00:00:01', '100:00:00'),
    'datetime(6)': quoted('1969-12-31 23:59:59.999999', '2024-10-27 02:30:00', '9999-12-31 23:59:59.999999'),
    'timestamp(3) NULL': quoted('1970-01-01 00:00:01', '2038-01-19 03:14:07.999'),
    year: ['1901', '2155', '0'],
    json: quoted('null', '{"n": [99999999999999.99]}'),
    'bit(10)': ['0', '513'],
    "enum('2','1','')": quoted('1', '2', ''),
  },
};

export function pick<T>(random: SimRandom, items: readonly T[]): T {
  return items[random.uint32() % items.length] as T;
}

/** A table with the key (`id`, `part`). Each statement gives its rows a new `version`, and a later `at`. */
export class RandomTable {
  readonly name: string;
  /** The types of the random columns, by their names. */
  readonly columns = new Map<string, string>();
  readonly #random: SimRandom;
  readonly #product: keyof typeof VALUES;
  readonly #mode: Mode;
  readonly #isFull: boolean;
  /** The ids that may be changed. */
  readonly #ids: number[] = [];
  #nextId = -3;
  #version = 0;

  constructor(name: string, random: SimRandom, product: keyof typeof VALUES, mode: Mode) {
    this.name = name;
    this.#random = random;
    this.#product = product;
    this.#mode = mode;
    this.#isFull = mode === 'capture' && random.chance(0.4);
    for (let count = pick(random, [1, 3, 8]); count > 0; count--) this.addColumn();
  }

  /** What follows the name in CREATE TABLE. */
  get definition(): string {
    const time = this.#product === 'mariadb' ? 'datetime(6)' : 'timestamptz';
    return `(id int, part varchar(9), version int, at ${time}, ${[...this.columns].map((column) => column.join(' '))}, PRIMARY KEY (id, part))`;
  }

  create(): string[] {
    const { name, definition } = this;
    const parts = this.#product === 'postgresql' && this.#random.chance(0.25) ? [`${name}_0`, `${name}_1`] : [];
    return [
      `CREATE TABLE ${name} ${definition} ${parts.length > 0 ? 'PARTITION BY HASH (id)' : ''}`,
      ...parts.map(
        (part, at) => `CREATE TABLE ${part} PARTITION OF ${name} FOR VALUES WITH (MODULUS 2, REMAINDER ${at})`,
      ),
      ...(this.#isFull ? [name, ...parts].map((each) => `ALTER TABLE ${each} REPLICA IDENTITY FULL`) : []),
    ];
  }

  /** Returns the end of an ALTER TABLE. */
  addColumn(): string {
    const column = [`c${this.#version++}`, pick(this.#random, Object.keys(VALUES[this.#product]))] as const;
    this.columns.set(...column);
    return `ADD COLUMN ${column.join(' ')}`;
  }

  dropColumn(): string {
    const name = pick(this.#random, [...this.columns.keys()]);
    this.columns.delete(name);
    return `DROP COLUMN ${name}`;
  }

  /** Rows share ids, and ids have gaps. Nothing changes the rows of a late transaction, which has locked them. */
  insert({ isLate = false } = {}): string {
    const stamp = this.#stamp();
    const rows = Array.from({ length: pick(this.#random, [1, 2, 7]) }, (_, at) => {
      this.#nextId += pick(this.#random, at === 0 ? [1, 3] : [0, 1]);
      if (!isLate) this.#ids.push(this.#nextId);
      return `(${[this.#nextId, `'p${at}'`, ...stamp, ...[...this.columns.values()].map((type) => this.#value(type))]})`;
    });
    return `INSERT INTO ${this.name} VALUES ${rows}`;
  }

  /** Returns a change that the mode can see. */
  change(): string {
    const random = this.#random;
    if (this.#mode === 'incrementing' || this.#ids.length === 0 || random.chance(0.4)) return this.insert();
    const where = `WHERE id = ${pick(random, this.#ids)}`;
    if (this.#mode === 'capture' && random.chance(0.25)) return `DELETE FROM ${this.name} ${where}`;
    const [version, at] = this.#stamp();
    const changes = [...this.columns]
      .filter(() => random.chance(0.4))
      .map(([name, type]) => `${name} = ${this.#value(type)}`);
    // Only REPLICA IDENTITY FULL brings a large value along to a new key.
    if (
      this.#mode === 'capture' &&
      (this.#isFull || ![...this.columns.values()].includes('text')) &&
      random.chance(0.3)
    ) {
      this.#ids.push(++this.#nextId);
      changes.push(`id = ${this.#nextId}`);
    }
    return `UPDATE ${this.name} SET ${[`version = ${version}`, `at = ${at}`, ...changes]} ${where}`;
  }

  #stamp(): [number, string] {
    return [++this.#version, `'2020-01-01 00:00:00.${String(this.#version).padStart(6, '0')}'`];
  }

  #value(type: string): string {
    return pick(this.#random, ['NULL', ...(VALUES[this.#product][type] ?? [])]);
  }
}
