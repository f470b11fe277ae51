/** What the command line uses to verify certificates and check the signing keys. */

export { parseCertificateCode } from './rules/certificate/credential.ts';
export { formatIsoTimestampToSecond } from './rules/certificate/proof.ts';
export {
  type IssuerKeysAndRevocations,
  issuerKeysAndRevocationsSchema,
} from './rules/certificate/publication.ts';
export { MAX_CERTIFICATE_BYTES, verifyCertificateFile } from './rules/certificate/verify.ts';
export { type CertificateKeyStore, openCertificateKeyStore } from './store/key-store.ts';
export { buildIssuerKeysAndRevocations } from './views/certificate/verify.ts';
