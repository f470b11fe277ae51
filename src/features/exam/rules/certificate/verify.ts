/**
 * Verifies a certificate offline. The key must be one of the issuer's, because anyone can produce a valid
 * signature with their own key.
 */

import { tryParseJson } from '@quorum/util';
import { decodeWithReplacement } from '../../../../lib/decode-text.ts';
import { extractCredentialFromPng, isPng } from './baking.ts';
import { credentialSchema, getCredentialDetails, UNPROCTORED_NOTICE } from './credential.ts';
import { isDocumentSignedBy } from './proof.ts';
import type { IssuerKeysAndRevocations } from './publication.ts';

export interface CertificateCheckResult {
  readonly status: 'valid' | 'refused' | 'unreadable';
  /** The explanation for the user. It quotes the file only after the signature has been verified. */
  readonly message: string;
}

export const MAX_CERTIFICATE_BYTES = 500_000;

export const createRevokedResult = (code: string, revokedAt: string): CertificateCheckResult => ({
  status: 'refused',
  message: `Not valid: certificate ${code} was revoked on ${revokedAt.slice(0, 10)}.`,
});

/** Verifies either the signed JSON or a PNG that embeds it. */
export async function verifyCertificateFile(
  file: Uint8Array,
  { keys, revoked }: IssuerKeysAndRevocations,
): Promise<CertificateCheckResult> {
  // `decodeText` would refuse a name that contains U+FFFD. Here, the signature exposes any misreading.
  const text = isPng(file) ? extractCredentialFromPng(file) : decodeWithReplacement(file);
  if (text === undefined)
    return {
      status: 'unreadable',
      message:
        'This image doesn’t contain a signature. Previews and screenshots remove it. Use the .json file or the code at the bottom of the certificate.',
    };
  const { data: credential } = credentialSchema.safeParse(tryParseJson(text));
  if (text.trim() === '')
    return { status: 'unreadable', message: 'This file is empty. Use the original .json or .png file.' };
  if (!credential)
    return {
      status: 'unreadable',
      message: 'This file is damaged or isn’t a Quorum certificate. Upload the original .json or .png file.',
    };
  if (!keys.includes(credential.issuer.id))
    return {
      status: 'refused',
      message: 'Not valid here: this certificate’s signing key doesn’t belong to this issuer.',
    };
  if (!(await isDocumentSignedBy(credential, credential.issuer.id)))
    return {
      status: 'refused',
      message: `Not valid: this certificate was modified after it was signed.${text.includes('\uFFFD') ? ' It has a character that is damaged or not in UTF-8, so try the original file.' : ''}`,
    };
  const { code, name, title, date } = getCredentialDetails(credential);
  if (revoked[code]) return createRevokedResult(code, revoked[code]);
  const imageNote = isPng(file)
    ? ' The signature covers these details but not the image, so check that they match.'
    : '';
  return {
    status: 'valid',
    message: `Valid: “${title}” was awarded to “${name}” on ${date} (code ${code}). ${UNPROCTORED_NOTICE}${imageNote}`,
  };
}
