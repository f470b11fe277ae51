/**
 * Publishes what third parties need to verify certificates: our public keys, revocation dates, and W3C
 * Bitstring Status Lists 1.0.
 */
import { gzipSync } from 'node:zlib';
import { requireDefined } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import * as z from 'zod';
import type { CertificateRepository } from '../store/certificates.ts';
import { type CertificateKeyStore, getDidFingerprint } from './keys.ts';
import { CREDENTIALS_CONTEXT_URL, formatIsoTimestampToSecond, signJsonLdDocument } from './proof.ts';

/**
 * The capacity of a status list of the minimum allowed length. Each certificate takes a whole byte, because
 * verifiers disagree on bit order.
 */
const CERTIFICATES_PER_LIST = 16_384;
const MAX_STATUS_LISTS = 64;

export const issuerKeysAndRevocationsSchema = z.object({
  keys: z.array(z.string().regex(/^did:key:z6Mk[1-9A-HJ-NP-Za-km-z]{44}$/)),
  /** Maps each revoked certificate's code to the time of revocation. */
  revoked: z.record(z.string(), z.iso.datetime()),
  asOf: z.iso.datetime(),
});
export type IssuerKeysAndRevocations = z.infer<typeof issuerKeysAndRevocationsSchema>;

export const buildIssuerKeysAndRevocations = async (
  issuer: CertificateKeyStore,
  certificates: CertificateRepository,
  now: number,
): Promise<IssuerKeysAndRevocations> => ({
  keys: issuer.listKeys().map(({ did }) => did),
  revoked: Object.fromEntries(
    (await certificates.listRevoked()).map(({ code, revokedAt }) => [
      code,
      formatIsoTimestampToSecond(requireDefined(revokedAt, 'the revocation time')),
    ]),
  ),
  asOf: formatIsoTimestampToSecond(now),
});

/**
 * Each key has its own status lists. Verifiers require the list and the certificate to have the same issuer,
 * and with `did:key` every key is a separate issuer.
 */
export function createCredentialStatusEntry(url: string, did: string, serial: number) {
  const list = `${url}/certificates/status/${getDidFingerprint(did)}/${Math.floor(serial / CERTIFICATES_PER_LIST)}`;
  const index = String(8 * (serial % CERTIFICATES_PER_LIST));
  return {
    id: `${list}#${index}`,
    type: 'BitstringStatusListEntry',
    statusPurpose: 'revocation',
    statusListIndex: index,
    statusListCredential: list,
  };
}

function createStatusList(id: string, issuer: string, revokedIndexes: readonly number[], at: number) {
  const bytes = new Uint8Array(CERTIFICATES_PER_LIST);
  for (const index of revokedIndexes) bytes[index] = 0xff;
  const encodedList = `u${gzipSync(bytes).toString('base64url')}`;
  return {
    '@context': [CREDENTIALS_CONTEXT_URL],
    id,
    type: ['VerifiableCredential', 'BitstringStatusListCredential'],
    issuer,
    validFrom: formatIsoTimestampToSecond(at),
    credentialSubject: {
      id: `${id}#list`,
      type: 'BitstringStatusList',
      statusPurpose: 'revocation',
      encodedList,
    },
  };
}

/** Creates a function that returns the JSON document at a path, or undefined if there is none. */
export function createPublishedDocumentFinder(
  issuer: CertificateKeyStore,
  certificates: CertificateRepository,
  now: () => number,
) {
  // Signed lists are cached, because signing takes milliseconds and anyone can request one.
  const lists = new LRUCache<string, object>({ max: 8 * MAX_STATUS_LISTS });
  return async (path: string): Promise<object | undefined> => {
    if (path === '/certificates/issuer.json')
      return buildIssuerKeysAndRevocations(issuer, certificates, now());
    const [, name, listNumber] = /^\/certificates\/status\/(\w+)\/(0|[1-9]\d*)$/.exec(path) ?? [];
    const key = name && issuer.listKeys().find(({ did }) => getDidFingerprint(did) === name);
    if (!key || !issuer.url || Number(listNumber) >= MAX_STATUS_LISTS) return undefined;
    const revokedIndexes = (await certificates.listRevoked())
      .map(({ serial }) => serial - Number(listNumber) * CERTIFICATES_PER_LIST)
      .filter((index) => index >= 0 && index < CERTIFICATES_PER_LIST);
    const cacheKey = `${path} ${revokedIndexes.length}`;
    if (!lists.has(cacheKey))
      lists.set(
        cacheKey,
        await signJsonLdDocument(
          createStatusList(issuer.url + path, key.did, revokedIndexes, now()),
          key,
          now(),
        ),
      );
    return lists.get(cacheKey);
  };
}
