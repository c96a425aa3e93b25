import { quoted } from '@moldau/base';
import { SchemaError } from '../errors.ts';
import { NAME_LENGTH_MAX } from '../limits.ts';
import type { FileDeclaration } from './declarations.ts';
import type { ProtoEnum, ProtoMessage } from './types.ts';

/** A package, or something that a file defines. Names are resolved from the innermost scope outward, as in C++. */
export class Scope {
  /** The full name. It is empty for the root. */
  readonly name: string;
  readonly parent: Scope | undefined;
  /** The file that defines it. A package has none. */
  readonly file: FileDeclaration | undefined;
  type: ProtoMessage | ProtoEnum | undefined;
  #children: Map<string, Scope> | undefined;

  constructor(name = '', parent?: Scope, file?: FileDeclaration) {
    this.name = name;
    this.parent = parent;
    this.file = file;
  }

  child(name: string): Scope | undefined {
    return this.#children?.get(name);
  }

  /** Adds a name. Only a package can be added again. @throws SchemaError */
  define(name: string, file: FileDeclaration | undefined): Scope {
    const full = this.name === '' ? name : `${this.name}.${name}`;
    if (full.length > NAME_LENGTH_MAX)
      throw new SchemaError(`A full name has more than ${NAME_LENGTH_MAX} characters.`);
    const known = this.child(name);
    if (known !== undefined && (known.file ?? file) !== undefined)
      throw new SchemaError(`The name ${quoted(full)} is defined twice.`);
    const scope = known ?? new Scope(full, this, file);
    this.#children ??= new Map();
    this.#children.set(name, scope);
    return scope;
  }

  /** Returns what a name means here. A name without dots must mean a type, unless `wanted` is `any`. */
  resolve(name: string, wanted: 'type' | 'any' = 'type'): Scope | undefined {
    const [first = '', ...rest] = name.split('.');
    for (let scope: Scope | undefined = this; scope !== undefined; scope = scope.parent) {
      const start = first !== '' ? scope.child(first) : scope.parent === undefined ? scope : undefined;
      if (start === undefined) continue;
      const isUsable = rest.length > 0 ? start.#children !== undefined : wanted === 'any' || start.type !== undefined;
      if (isUsable) return rest.reduce<Scope | undefined>((found, part) => found?.child(part), start);
    }
    return undefined;
  }

  /** Returns the usual spelling of a name: relative within the package of `file`, and otherwise in full. */
  spelling(name: string, file: FileDeclaration): string {
    const target = this.resolve(name);
    if (target === undefined) return name;
    const candidates = [target.name];
    if (target.file?.name === file.name) {
      let common: Scope = this;
      while (common.file !== undefined && !target.name.startsWith(`${common.name}.`)) common = common.parent ?? common;
      candidates.unshift(common.name === '' ? target.name : target.name.slice(common.name.length + 1));
    }
    const isKeyword = (candidate: string): boolean => KEYWORD.test(candidate);
    return candidates.find((one) => !isKeyword(one) && this.resolve(one) === target) ?? `.${target.name}`;
  }
}

/** Names that the parser would not read as a type. */
const KEYWORD =
  /^(double|float|bool|string|bytes|([us]?int|s?fixed)(32|64)|group|stream|message|enum|extend|extensions|reserved|oneof|option|optional|required|repeated)(\.|$)/;
