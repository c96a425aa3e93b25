const ADVICE = {
  EADDRINUSE: 'another process listens there: stop it, or choose another port',
  EACCES: 'this user may not listen there: choose a port from 1024 up',
  EADDRNOTAVAIL: 'this machine does not have that address: choose one of its own',
} as const;

type KnownCode = keyof typeof ADVICE;

const KNOWN = Object.keys(ADVICE) as KnownCode[];

/** A listener could not bind its address. */
export class ListenError extends Error {
  override readonly name = 'ListenError';
  readonly address: string;
  readonly code: KnownCode | 'EOTHER';

  constructor(address: string, code: ListenError['code'], options?: { readonly cause?: Error }) {
    const advice = code === 'EOTHER' ? (options?.cause?.message ?? 'unknown reason') : `${ADVICE[code]} (${code})`;
    super(`cannot listen on ${address}: ${advice}`, options);
    this.address = address;
    this.code = code;
  }

  /** Finds the system's code in the message: some libraries report it only there. */
  static of(address: string, cause: Error): ListenError {
    return new ListenError(address, KNOWN.find((code) => cause.message.includes(code)) ?? 'EOTHER', { cause });
  }
}
