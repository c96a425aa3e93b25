export { type IssuedCertificate, initAuthority, issueCertificates, renewCertificates } from './authority.ts';
export { lockedNodeSettings } from './holder.ts';
