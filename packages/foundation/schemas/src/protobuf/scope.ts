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
  /** Of the root: returns the root of all built-in files. */
  builtIn: (() => Scope) | undefined;
  #children: Map<string, Scope> | undefined;

  constructor(name = '', parent?: Scope, file?: FileDeclaration) {
    this.name = name;
    this.parent = parent;
    this.file = file;
  }

  child(name: string): Scope | undefined {
    return this.#children?.get(name);
  }

  /** Adds a name, unless it is there. @throws SchemaError */
  define(name: string, file: FileDeclaration | undefined): Scope {
    const full = this.name === '' ? name : `${this.name}.${name}`;
    if (full.length > NAME_LENGTH_MAX)
      throw new SchemaError(`A full name has more than ${NAME_LENGTH_MAX} characters.`);
    const scope = this.child(name) ?? new Scope(full, this, file);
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

  /** Like `resolve`. If that fails, it searches as Confluent does: further outward, and in the built-in files. */
  find(name: string, wanted: 'type' | 'any' = 'type'): Scope | undefined {
    const found = this.resolve(name, wanted);
    if (found !== undefined) return found;
    if (this.parent !== undefined) return this.parent.find(name, wanted);
    return /^\.?(google|confluent)\./.test(name) ? this.builtIn?.().resolve(name, wanted) : undefined;
  }

  /** Returns the full name of a type, with a dot before it. The name of an unknown type stays as it is. */
  absolute(name: string): string {
    const found = this.find(name);
    return found === undefined ? name : `.${found.name}`;
  }

  /** Returns the usual spelling of a name: relative within the package of `file`, and otherwise in full. */
  spelling(name: string, file: FileDeclaration): string {
    const target = this.find(name);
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
