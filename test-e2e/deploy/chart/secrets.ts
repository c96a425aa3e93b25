import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';

/** Returns the files of a TLS secret for a certificate of `moldau security`. */
export function tlsSecret({ folder }: { readonly folder: string }): Record<'tls.crt' | 'tls.key' | 'ca.crt', string> {
  const store = readFileSync(path.join(folder, 'keystore.pem'));
  return {
    'tls.crt': new X509Certificate(store).toString(),
    'tls.key': createPrivateKey(store).export({ type: 'pkcs8', format: 'pem' }).toString(),
    'ca.crt': readFileSync(path.join(folder, 'ca.pem'), 'utf8'),
  };
}
