/** A user's input cannot be read. The message says what is wrong, and the hint what to do. */
export class InputError extends Error {
  override readonly name = 'InputError';
  /** `fields`: the JSON is no record at all. `value`: one of its fields is wrong. `bytes`: a string stands for no bytes. */
  readonly kind: 'encoding' | 'size' | 'fields' | 'value' | 'bytes';
  readonly hint: string;

  constructor(kind: InputError['kind'], message: string, hint: string) {
    super(message);
    this.kind = kind;
    this.hint = hint;
  }
}
