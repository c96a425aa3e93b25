/**
 * Only the source of a class shows its private fields: as `#name`, or after a compiler as `this` being handed to a WeakMap
 * or a helper. `Object.assign(this, fields)` and the helpers for public fields, which also take a name, hide nothing.
 */
const HIDING_SOURCE =
  /#[\p{ID_Start}_$]|\[native code\]|\.set\(\s*this\s*,|(?<!\.(?:assign|freeze|seal))\(\s*this\s*(?:\)|,(?!\s*["']))/u;

/**
 * Whether an object would be taken as empty by code that reads its enumerable properties, although it may have content.
 * Generated messages show by their `toJSON` that they are really empty.
 */
export function isOpaque(object: object): boolean {
  if (Object.getPrototypeOf(object) === Object.prototype || hasData(object) || !mayHideContent(object)) return false;
  if (!('toJSON' in object) || typeof object.toJSON !== 'function') return true;
  const content: unknown = object.toJSON();
  return typeof content !== 'object' || content === null || hasData(content);
}

/** Whether an object has an enumerable property that is neither undefined nor a method. */
export function hasData(object: object): boolean {
  return Object.values(object).some((property) => property !== undefined && typeof property !== 'function');
}

/** Whether an object may have content beyond its enumerable properties. One whose optional fields are all unset has none. */
export function mayHideContent(object: object): boolean {
  const parents = parentsWithMembers(object);
  if (parents.length === 0) return false;
  // A closure, or a property that is not enumerable or has a symbol as its name.
  const hasOwnContent = Reflect.ownKeys(object).some((name) => Reflect.get(object, name) !== undefined);
  return hasOwnContent || parents.some((parent) => hidesContent(parent, Object.keys(object).length > 0));
}

function parentsWithMembers(object: object): object[] {
  const parent: object | null = Object.getPrototypeOf(object);
  // The last one is `Object.prototype` of some realm.
  if (parent === null || Object.getPrototypeOf(parent) === null) return [];
  return [...(Reflect.ownKeys(parent).length > 0 ? [parent] : []), ...parentsWithMembers(parent)];
}

/** @param hasFields whether the object has public fields, from which getters and conversions can take their results */
function hidesContent(parent: object, hasFields: boolean): boolean {
  return Object.entries(Object.getOwnPropertyDescriptors(parent)).some(([name, { value, get }]) => {
    if (!hasFields && (get !== undefined || name === 'toString' || name === 'valueOf')) return true;
    const member: unknown = get ?? value;
    if (typeof member !== 'function') return member !== undefined;
    return HIDING_SOURCE.test(Function.prototype.toString.call(member));
  });
}
