import { DevUsageError } from '@moldau/local-cluster';

/** @throws DevUsageError */
export function parseJson(text: string, where: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) throw new DevUsageError(`${where} is not valid JSON: ${error.message}`);
    throw error;
  }
}

/** Reads an object that was parsed from JSON, field by field. Errors name the place of the wrong value. */
export class Fields {
  readonly #values: Readonly<Record<string, unknown>>;
  readonly #where: string;
  readonly #known: string[] = [];

  /** @throws DevUsageError if the value is not an object */
  constructor(value: unknown, where: string) {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) {
      throw new DevUsageError(`${where} must be an object, not ${shown(value)}`);
    }
    this.#values = value as Readonly<Record<string, unknown>>;
    this.#where = where;
  }

  has(name: string): boolean {
    return this.#values[name] !== undefined;
  }

  /** @throws DevUsageError */
  text(name: string, fallback?: string): string {
    const value = this.#take(name, fallback);
    if (typeof value === 'string') return value;
    throw this.#wrong(name, 'a string', value);
  }

  /** @throws DevUsageError if the value is not an integer within the bounds */
  integer(name: string, { min, max }: { readonly min: number; readonly max: number }, fallback?: number): number {
    const value = this.#take(name, fallback);
    if (typeof value === 'number' && Number.isSafeInteger(value) && value >= min && value <= max) return value;
    throw this.#wrong(name, `a whole number from ${min} to ${max}`, value);
  }

  /** @throws DevUsageError */
  number(name: string): number {
    const value = this.#take(name);
    if (typeof value === 'number') return value;
    throw this.#wrong(name, 'a number', value);
  }

  /** Returns false if the field is absent. @throws DevUsageError */
  flag(name: string): boolean {
    const value = this.#take(name, false);
    if (typeof value === 'boolean') return value;
    throw this.#wrong(name, 'true or false', value);
  }

  /** @throws DevUsageError if the value is not one of the choices */
  choice<T extends string>(name: string, choices: readonly T[], fallback?: T): T {
    const value = this.#take(name, fallback);
    const found = choices.find((each) => each === value);
    if (found !== undefined) return found;
    throw this.#wrong(name, `one of ${choices.join(', ')}`, value);
  }

  /** @throws DevUsageError */
  list(name: string, max: number): readonly Fields[] {
    return this.#items(name, max).map((each, index) => new Fields(each, `${this.#place(name)}[${index}]`));
  }

  /** @throws DevUsageError */
  integers(name: string, max: number): readonly number[] {
    const items = this.#items(name, max);
    if (items.every((each): each is number => Number.isSafeInteger(each))) return items;
    throw this.#wrong(name, 'a list of whole numbers', items);
  }

  /** @throws DevUsageError */
  texts(name: string, max: number): readonly string[] {
    const items = this.#items(name, max);
    if (items.every((each): each is string => typeof each === 'string')) return items;
    throw this.#wrong(name, 'a list of strings', items);
  }

  /** Reads an object whose values are strings. @throws DevUsageError */
  settings(name: string): Readonly<Record<string, string>> {
    const value = this.#take(name, {});
    const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
    const entries = isObject ? Object.entries(value) : undefined;
    if (entries?.every((entry): entry is [string, string] => typeof entry[1] === 'string')) {
      return Object.fromEntries(entries);
    }
    throw this.#wrong(name, 'an object whose values are strings', value);
  }

  /** @throws DevUsageError */
  object(name: string): Fields {
    return new Fields(this.#take(name, {}), this.#place(name));
  }

  /**
   * @throws DevUsageError if the object has a field that was not read: it is probably misspelt, and would be ignored
   */
  end(): void {
    const stranger = Object.keys(this.#values).find((name) => !this.#known.includes(name));
    if (stranger === undefined) return;
    const known = this.#known.join(', ');
    throw new DevUsageError(`${this.#where} has an unknown field ${JSON.stringify(stranger)}; known fields: ${known}`);
  }

  #take(name: string, fallback?: unknown): unknown {
    this.#known.push(name);
    return Object.hasOwn(this.#values, name) ? this.#values[name] : fallback;
  }

  #items(name: string, max: number): readonly unknown[] {
    const value = this.#take(name, []);
    if (Array.isArray(value) && value.length <= max) return value;
    throw this.#wrong(name, `a list of at most ${max}`, value);
  }

  #place(name: string): string {
    return `${this.#where}: ${name}`;
  }

  #wrong(name: string, wanted: string, value: unknown): DevUsageError {
    if (value === undefined) return new DevUsageError(`${this.#place(name)} is missing: it must be ${wanted}`);
    return new DevUsageError(`${this.#place(name)} must be ${wanted}, not ${shown(value)}`);
  }
}

const SHOWN_MAX = 80;

function shown(value: unknown): string {
  const text = JSON.stringify(value) ?? 'nothing';
  return text.length <= SHOWN_MAX ? text : `${text.slice(0, SHOWN_MAX)}...`;
}
