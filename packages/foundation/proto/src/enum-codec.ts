import { present } from '@moldau/base';

/** Maps between the string union that represents an enum in TypeScript and its numbers on the wire. */
export interface EnumCodec<T extends string> {
  /** The name of value 0, which proto3 does not send. */
  readonly empty: T;
  number(name: T): number;
  /**
   * Returns the name of a number. An unknown number becomes value 0, which is `unspecified` in every enum of this
   * project.
   */
  name(number: number): T;
}

export function enumCodec<T extends string>(values: readonly (readonly [number, T])[]): EnumCodec<T> {
  const names = new Map(values);
  const numbers = new Map(values.map(([number, name]) => [name, number]));
  const empty = present(names.get(0), 'the value 0 of an enum');
  return {
    empty,
    number: (name) => present(numbers.get(name), `the number of ${name}`),
    name: (number) => names.get(number) ?? empty,
  };
}
