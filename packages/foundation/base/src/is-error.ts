/** Like `instanceof Error`, and also true for an error of Node within Jest, whose tests have an `Error` of their own. */
export function isError(value: unknown): value is Error {
  return value instanceof Error || Error.isError(value);
}
