/** A record that cannot be converted, transformed or written. `errors.tolerance` decides what happens to it. */
export class DataError extends Error {
  override readonly name = 'DataError';
}
