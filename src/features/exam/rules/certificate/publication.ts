/**
 * Defines what third parties need to verify certificates: our public keys, revocation dates, and W3C
 * Bitstring Status Lists 1.0.
 */

import { gzipSync } from 'node:zlib';
import * as z from 'zod';
import { getDidFingerprint, type SigningKey } from './keys.ts';
import { CREDENTIALS_CONTEXT_URL, formatIsoTimestampToSecond, signJsonLdDocument } from './proof.ts';

/**
 * The capacity of a status list of the minimum allowed length. Each certificate takes a whole byte, because
 * verifiers disagree on bit order.
 */
const CERTIFICATES_PER_LIST = 16_384;

export const issuerKeysAndRevocationsSchema = z.object({
  keys: z.array(z.string().regex(/^did:key:z6Mk[1-9A-HJ-NP-Za-km-z]{44}$/)),
  /** Maps each revoked certificate's code to the time of revocation. */
  revoked: z.record(z.string(), z.iso.datetime()),
  asOf: z.iso.datetime(),
});
export type IssuerKeysAndRevocations = z.infer<typeof issuerKeysAndRevocationsSchema>;

export const getListNumber = (serial: number) => Math.floor(serial / CERTIFICATES_PER_LIST);
export const getListUrl = (url: string, did: string, listNumber: number) =>
  `${url}/certificates/status/${getDidFingerprint(did)}/${listNumber}`;

/**
 * Each key has its own status lists. Verifiers require the list and the certificate to have the same issuer,
 * and with `did:key` every key is a separate issuer.
 */
export function createCredentialStatusEntry(url: string, did: string, serial: number) {
  const list = getListUrl(url, did, getListNumber(serial));
  const index = String(8 * (serial % CERTIFICATES_PER_LIST));
  return {
    id: `${list}#${index}`,
    type: 'BitstringStatusListEntry',
    statusPurpose: 'revocation',
    statusListIndex: index,
    statusListCredential: list,
  };
}

type Revocations = readonly { readonly serial: number }[];

export const countRevokedUpTo = (lastSerial: number, revoked: Revocations) =>
  revoked.filter(({ serial }) => serial <= lastSerial).length;

export function signStatusList(
  id: string,
  listNumber: number,
  revoked: Revocations,
  key: SigningKey,
  at: number,
) {
  const bytes = new Uint8Array(CERTIFICATES_PER_LIST);
  for (const { serial } of revoked)
    if (getListNumber(serial) === listNumber) bytes[serial % CERTIFICATES_PER_LIST] = 0xff;
  const encodedList = `u${gzipSync(bytes).toString('base64url')}`;
  const list = {
    '@context': [CREDENTIALS_CONTEXT_URL],
    id,
    type: ['VerifiableCredential', 'BitstringStatusListCredential'],
    issuer: key.did,
    validFrom: formatIsoTimestampToSecond(at),
    credentialSubject: {
      id: `${id}#list`,
      type: 'BitstringStatusList',
      statusPurpose: 'revocation',
      encodedList,
    },
  };
  return signJsonLdDocument(list, key, at);
}
