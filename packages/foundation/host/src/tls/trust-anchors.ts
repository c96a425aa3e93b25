/**
 * Java and Go trust each authority of a trust store, and OpenSSL only the roots. Node's `allowPartialTrustChain` changes
 * that for its clients, but its servers and some drivers drop the option. For them, the certificate itself says that it
 * is trusted, as after `openssl x509 -addtrust`:
 *
 *     certificate (DER) | SEQUENCE { SEQUENCE { OID of each trusted usage } }
 */
import { X509Certificate } from 'node:crypto';

const CERTIFICATES = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;
const DER_SEQUENCE = 0x30;
/** serverAuth and clientAuth. */
const USAGES = [
  { oid: '1.3.6.1.5.5.7.3.1', der: '06082b06010505070301' },
  { oid: '1.3.6.1.5.5.7.3.2', der: '06082b06010505070302' },
];

/** Returns the option `ca` of Node for these authorities, with which an intermediate one needs no root. */
export function trustAnchors(pem: string): string {
  const certificates = new Map(pem.match(CERTIFICATES)?.map((block) => [block, parsed(block)]));
  const issuers = [...certificates.values()].filter((each) => each !== undefined);
  const now = new Date();
  return pem.replaceAll(CERTIFICATES, (block) => {
    const certificate = certificates.get(block);
    // OpenSSL does not check the dates of a marked certificate. So only a valid one that needs the mark gets it.
    if (!certificate?.ca || issuers.some((issuer) => certificate.checkIssued(issuer))) return block;
    if (now < certificate.validFromDate || now > certificate.validToDate) return block;
    // The mark overrides the authority's own list of usages, so it must not add any.
    const usages = USAGES.filter(({ oid }) => certificate.keyUsage?.includes(oid) ?? true);
    if (usages.length === 0) return block;
    const list = Buffer.from(usages.map(({ der }) => der).join(''), 'hex');
    const head = Buffer.of(DER_SEQUENCE, list.length + 2, DER_SEQUENCE, list.length);
    const lines = Buffer.concat([certificate.raw, head, list])
      .toString('base64')
      .replaceAll(/.{1,64}/g, '$&\n');
    return `-----BEGIN TRUSTED CERTIFICATE-----\n${lines}-----END TRUSTED CERTIFICATE-----`;
  });
}

/** Returns undefined for a damaged block. Node does not trust it, which the handshake reports. */
function parsed(block: string): X509Certificate | undefined {
  try {
    return new X509Certificate(block);
  } catch {
    return undefined;
  }
}
