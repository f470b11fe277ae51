/**
 * Publishes what third parties need to verify certificates: our public keys, revocation dates, and W3C
 * Bitstring Status Lists 1.0.
 */
import { gzipSync } from 'node:zlib';
import { requireDefined } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import * as z from 'zod';
import type { CertificateRepository } from '../../store/certificates.ts';
import { type CertificateKeyStore, getDidFingerprint, type SigningKey } from '../../store/key-store.ts';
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
  keys: (await issuer.listKeys()).map(({ did }) => did),
  revoked: Object.fromEntries(
    (await certificates.listRevoked()).map(({ code, revokedAt }) => [
      code,
      formatIsoTimestampToSecond(requireDefined(revokedAt, 'the revocation time')),
    ]),
  ),
  asOf: formatIsoTimestampToSecond(now),
});

const getListNumber = (serial: number) => Math.floor(serial / CERTIFICATES_PER_LIST);
const getListUrl = (url: string, did: string, listNumber: number) =>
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

const countRevokedUpTo = (lastSerial: number, revoked: Revocations) =>
  revoked.filter(({ serial }) => serial <= lastSerial).length;

function signStatusList(id: string, listNumber: number, revoked: Revocations, key: SigningKey, at: number) {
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

/**
 * Brings each key's saved status lists up to date. Other verifiers refuse a certificate unless its own key signed its
 * list, so the lists must be signed before that key's secret is lost.
 */
export async function refreshSavedStatusLists(
  issuer: CertificateKeyStore | undefined,
  certificates: CertificateRepository,
  now: number,
): Promise<void> {
  if (!issuer?.url) return;
  const { url } = issuer;
  const lastSerial = await certificates.getLastSerial();
  if (lastSerial === undefined) return;
  const revoked = await certificates.listRevoked();
  const revokedCount = countRevokedUpTo(lastSerial, revoked);
  for (const { did, privateKey, statusLists: saved } of await issuer.listKeys()) {
    const isCurrent =
      saved?.url === url && saved.lastSerial === lastSerial && saved.revokedCount === revokedCount;
    if (isCurrent || !privateKey) continue;
    const documents: object[] = [];
    for (let n = 0; n <= getListNumber(lastSerial); n++)
      documents.push(await signStatusList(getListUrl(url, did, n), n, revoked, { did, privateKey }, now));
    await issuer.saveStatusLists(did, { url, lastSerial, revokedCount, documents });
  }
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
    const key = name && (await issuer.listKeys()).find(({ did }) => getDidFingerprint(did) === name);
    if (!key || !issuer.url || Number(listNumber) >= MAX_STATUS_LISTS) return undefined;
    const { did, privateKey, statusLists: saved } = key;
    const revoked = await certificates.listRevoked();
    if (!privateKey && saved && saved.revokedCount === countRevokedUpTo(saved.lastSerial, revoked))
      return saved.documents[Number(listNumber)];
    // A saved list would hide a later revocation. It is safer to sign with another key, which strict verifiers refuse.
    const signer = privateKey ? { did, privateKey } : await issuer.getCurrentKey();
    const cacheKey = `${path} ${signer.did} ${revoked.length}`;
    if (!lists.has(cacheKey))
      lists.set(
        cacheKey,
        await signStatusList(issuer.url + path, Number(listNumber), revoked, signer, now()),
      );
    return lists.get(cacheKey);
  };
}
