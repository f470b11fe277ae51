/** Issues certificates, of which a learner holds at most one at a time, and publishes their status. */

import { requireDefined } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import type { IssuedCertificate } from '../api.ts';
import {
  buildSignedCredentialJson,
  generateCertificateCode,
  parseHolderName,
} from '../rules/certificate/credential.ts';
import { getDidFingerprint } from '../rules/certificate/keys.ts';
import {
  countRevokedUpTo,
  getListNumber,
  getListUrl,
  signStatusList,
} from '../rules/certificate/publication.ts';
import type { ExamContext } from '../services.ts';
import type { CertificateRepository } from '../store/certificates.ts';
import type { CertificateKeyStore } from '../store/key-store.ts';
import {
  findCertificateInForce,
  renderCertificate,
  requireQualifyingAttempt,
} from '../views/certificate/holder.ts';
import { buildIssuerKeysAndRevocations, requireCertificateKeyStore } from '../views/certificate/verify.ts';

/**
 * Issues a certificate, unless the learner has one in force, in which case it returns that.
 * @throws UserError if the name is not allowed or a requirement is not met.
 */
export async function issueCertificate(typedName: string, context: ExamContext): Promise<IssuedCertificate> {
  const { store, learner, now } = context;
  assertSenderCan('issue-certificate', context);
  const name = parseHolderName(typedName);
  const existing = await findCertificateInForce(context);
  if (existing) return existing;
  const { scope } = await requireQualifyingAttempt(context);
  const reserved = await store.certificates.reserve(learner.id, {
    code: generateCertificateCode(),
    scope,
    at: now(),
  });
  const issuer = requireCertificateKeyStore(context);
  const signed = await buildSignedCredentialJson(name, reserved, await issuer.ensureSigningKey(), issuer.url);
  await refreshSavedStatusLists(issuer, store.certificates, now());
  const { credential } = await store.certificates.saveCredential(reserved.code, signed);
  return renderCertificate(requireDefined(credential, 'the saved credential'), context);
}

const MAX_STATUS_LISTS = 64;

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
export function createDocumentPublisher(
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
    const signer = privateKey ? { did, privateKey } : await issuer.ensureSigningKey();
    const cacheKey = `${path} ${signer.did} ${revoked.length}`;
    if (!lists.has(cacheKey))
      lists.set(
        cacheKey,
        await signStatusList(issuer.url + path, Number(listNumber), revoked, signer, now()),
      );
    return lists.get(cacheKey);
  };
}
