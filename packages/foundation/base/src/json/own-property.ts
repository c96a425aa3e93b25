/** Sets an own property of an object. An assignment to `__proto__` would replace the prototype instead. */
export function setOwnProperty<T>(object: Record<string, T>, name: string, value: T): void {
  if (name !== '__proto__') object[name] = value;
  else Object.defineProperty(object, name, { value, enumerable: true, writable: true, configurable: true });
}
