export type TlsVersion = 'TLSv1.2' | 'TLSv1.3';

/** TLS of a client. Certificates and keys are the contents of files, not their paths. */
export interface TlsClientOptions {
  /** Trusted authorities, as PEM. Default: the public authorities that Node trusts. */
  readonly ca?: string | Uint8Array | readonly (string | Uint8Array)[] | undefined;
  /** The client's certificate followed by its chain, as PEM. */
  readonly cert?: string | Uint8Array | undefined;
  /** The key of `cert`, as PEM. */
  readonly key?: string | Uint8Array | undefined;
  /** Key, certificate and chain as PKCS12, instead of `cert` and `key`. */
  readonly pfx?: Uint8Array | undefined;
  /** Password of `key` or `pfx`. */
  readonly passphrase?: string | undefined;
  /** The name that each server's certificate must have. Default: the host of its address. */
  readonly servername?: string | undefined;
  /** Default true. With false, any certificate of a trusted authority is accepted for any host. */
  readonly checkHostName?: boolean | undefined;
  /** Default TLSv1.2. */
  readonly minVersion?: TlsVersion | undefined;
}
