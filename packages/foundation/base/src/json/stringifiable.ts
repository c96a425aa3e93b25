/**
 * Lets `JSON.stringify` take results with offsets, although it throws at a bigint. Such an object gets a `toJSON` that is not
 * enumerable. A class would be faster, but its objects would differ from literals for `deepStrictEqual`.
 */
const TO_JSON = { value: toJSON, writable: true, configurable: true };

/** Makes the bigints among the object's own fields appear in JSON as strings of digits. Returns the object. */
export function stringifiable<T extends object>(object: T): T {
  return Object.defineProperty(object, 'toJSON', TO_JSON);
}

/** Applies {@link stringifiable} to each object with a bigint in a tree of plain objects and arrays. Returns the tree. */
export function deeplyStringifiable<T>(tree: T): T {
  if (typeof tree !== 'object' || tree === null) return tree;
  if (!Array.isArray(tree) && Object.getPrototypeOf(tree) !== Object.prototype) return tree;
  const fields = Object.values(tree).map(deeplyStringifiable);
  return fields.some((field) => typeof field === 'bigint') ? stringifiable(tree) : tree;
}

/** Whether the value has the `toJSON` of this file. A writer that knows bigints skips that method. */
export function isStringifiable(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'toJSON' in value && value.toJSON === toJSON;
}

/** Returns a copy with strings in place of the bigints among its own fields. */
export function bigintsAsText(object: object): object {
  if (Array.isArray(object)) return object.map(fieldAsText);
  return Object.fromEntries(Object.entries(object).map(([name, field]) => [name, fieldAsText(field)]));
}

function toJSON(this: object): object {
  return bigintsAsText(this);
}

function fieldAsText(field: unknown): unknown {
  // A program that has given all bigints a form keeps it.
  return typeof field === 'bigint' && !('toJSON' in BigInt.prototype) ? String(field) : field;
}
