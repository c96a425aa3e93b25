import { createSecureContext } from 'node:tls';
import { type ConfigField, type ConfigOf, type ConfigProblems, field } from '@moldau/connect';
import { trustAnchors } from '@moldau/host';

type TlsFields = Readonly<
  Record<'ssl.truststore.certificates' | 'ssl.keystore.certificate.chain' | 'ssl.keystore.key', ConfigField<string>>
>;

export interface TlsOptions {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
}

const PEM = {
  default: '',
  group: 'TLS',
  check: (text: string) => (text.includes('-----BEGIN ') ? undefined : 'The value must be PEM text, not a path.'),
};

/** The settings of TLS, with Kafka's names. */
export const TLS_FIELDS: TlsFields = {
  'ssl.truststore.certificates': field.string({
    ...PEM,
    doc: 'Authorities that sign the certificate of the other side, as PEM. Without them a client trusts the public ones.',
  }),
  'ssl.keystore.certificate.chain': field.string({ ...PEM, doc: 'The certificate of the connector, as PEM.' }),
  'ssl.keystore.key': field.password({ ...PEM, doc: 'The key of that certificate, as PEM without a passphrase.' }),
};

/** Returns the settings as options of Node. */
export function tlsOptions(config: ConfigOf<TlsFields>): TlsOptions {
  const { 'ssl.truststore.certificates': ca, 'ssl.keystore.certificate.chain': cert, 'ssl.keystore.key': key } = config;
  return {
    ...(ca === '' ? {} : { ca: trustAnchors(ca) }),
    ...(cert === '' ? {} : { cert }),
    ...(key === '' ? {} : { key }),
  };
}

/** Rejects certificates that cannot be used, or that would be ignored because the connection has no TLS. */
export function checkTls(config: ConfigOf<TlsFields>, hasTls: boolean): ConfigProblems {
  const options = tlsOptions(config);
  if (!hasTls && Object.keys(options).length > 0) {
    const name = options.ca === undefined ? 'ssl.keystore.key' : 'ssl.truststore.certificates';
    return { [name]: 'The connection has no TLS, so this setting would have no effect.' };
  }
  if ((options.cert === undefined) !== (options.key === undefined))
    return { 'ssl.keystore.key': 'ssl.keystore.key and ssl.keystore.certificate.chain need each other.' };
  try {
    createSecureContext(options);
    return {};
  } catch {
    return { 'ssl.keystore.key': 'The key is damaged, has a passphrase, or belongs to another certificate.' };
  }
}
