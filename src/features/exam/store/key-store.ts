/**
 * Stores Ed25519 signing keys in the database. The newest key signs, and older keys remain to verify what they signed.
 * With `SECRET_KEY`, the private halves are encrypted. One that can't be decrypted is kept, in case its secret turns up.
 *
 * A missing public key is never recovered from stored certificates, because the operator may have deleted it after a
 * leak.
 */
import { createPrivateKey, type KeyObject } from 'node:crypto';
import { requireDefined } from '@quorum/util';
import { createKeyring, LOST_KEY, type SecretKeys } from '../../../chat/keys.ts';
import { ConfigError } from '../../../lib/config-error.ts';
import { generateSigningKey, type SigningKey } from '../rules/certificate/keys.ts';
import type { CertificateKeyRepository, SavedStatusLists, StoredKey } from './certificate-keys.ts';

interface IssuerKey {
  readonly did: string;
  /** It is undefined if it was encrypted with a secret that this process lacks. */
  readonly privateKey: KeyObject | undefined;
  readonly statusLists: SavedStatusLists | null;
}

/** Every method that adds or encrypts a key first does what `assertSecretFits` does. */
export interface CertificateKeyStore {
  /** The value of `PUBLIC_URL` without a trailing slash. */
  readonly url?: string;
  /** Returns all keys, oldest first. They are read on every call, so rotation needs no restart. */
  listKeys(): Promise<readonly IssuerKey[]>;
  /** @throws ConfigError if the newest key can't be decrypted, unless its secret has been declared lost. */
  assertSecretFits(): Promise<void>;
  /** Returns the key used for signing, and creates one if there is none or its secret has been declared lost. */
  ensureSigningKey(): Promise<SigningKey>;
  rotateKey(): Promise<SigningKey>;
  /** Encrypts the keys that are in plain text or under the fallback with `SECRET_KEY`. Returns whether there were any. */
  encryptKeys(): Promise<boolean>;
  saveStatusLists(did: string, lists: SavedStatusLists): Promise<void>;
}

/** Opens the key store. The database is not accessed until a method is called. */
export function openCertificateKeyStore(
  repository: CertificateKeyRepository,
  { secretKey, fallbackKey, url }: SecretKeys & { readonly url?: string } = {},
): CertificateKeyStore {
  const keyring =
    secretKey === undefined ? undefined : createKeyring('certificate keys', secretKey, fallbackKey);

  function encode({ did, privateKey }: SigningKey): StoredKey {
    const pem = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
    const encrypted = keyring?.encrypt(pem, did);
    return { did, privateKey: encrypted?.ciphertext ?? pem, secretKeyId: encrypted?.keyId ?? null };
  }

  function decode({ did, privateKey, secretKeyId: keyId }: StoredKey): SigningKey | undefined {
    const pem = keyId === null ? privateKey : keyring?.decrypt({ keyId, ciphertext: privateKey }, did);
    return pem === undefined ? undefined : { did, privateKey: createPrivateKey(pem) };
  }

  function decodeNewest(stored: readonly StoredKey[]): SigningKey | undefined {
    const newest = stored.at(-1);
    const key = newest && decode(newest);
    if (newest && !key && fallbackKey !== LOST_KEY)
      throw new ConfigError(
        `SECRET_KEY is ${keyring ? 'not the key that encrypted' : 'missing, and it is needed to decrypt'} the certificate signing key. Restore the original key, or set it as SECRET_KEY_FALLBACK to rotate to a new one. If the key is lost, start with SECRET_KEY_FALLBACK=lost. Issued certificates will stay valid, but everyone in the web app will have to join as a new user.`,
      );
    return key;
  }

  const saveKeys = (choose: (stored: readonly StoredKey[], current?: SigningKey) => readonly SigningKey[]) =>
    repository.save((stored) => choose(stored, decodeNewest(stored)).map(encode));

  const listKeysToEncrypt = (stored: readonly StoredKey[]) =>
    stored
      .filter(({ secretKeyId }) => keyring && secretKeyId !== keyring.keyId)
      .flatMap((key) => decode(key) ?? []);

  return {
    url: url?.replace(/\/+$/, ''),
    listKeys: async () =>
      (await repository.list()).map((key) => ({
        did: key.did,
        privateKey: decode(key)?.privateKey,
        statusLists: key.statusLists,
      })),
    assertSecretFits: async () => void decodeNewest(await repository.list()),
    async ensureSigningKey() {
      const existing = decodeNewest(await repository.list());
      if (existing) return existing;
      // Another process may have created one in the meantime.
      await saveKeys((_stored, current) => (current ? [] : [generateSigningKey()]));
      return requireDefined(decodeNewest(await repository.list()), 'the signing key');
    },
    async rotateKey() {
      const key = generateSigningKey();
      await saveKeys(() => [key]);
      return key;
    },
    async encryptKeys() {
      if (listKeysToEncrypt(await repository.list()).length === 0) return false;
      await saveKeys(listKeysToEncrypt);
      await repository.purgeOldVersions();
      return true;
    },
    saveStatusLists: repository.saveStatusLists,
  };
}
