/** A store cannot be used. The message calls the store "it": the caller adds the name of the file. */
export class KeyStoreError extends Error {
  override readonly name = 'KeyStoreError';
}
