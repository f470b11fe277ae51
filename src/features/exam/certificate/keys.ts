/**
 * Stores Ed25519 signing keys in numbered files, never in the database. The newest key signs, and older keys
 * remain to verify what they signed.
 */
import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { existsSync, linkSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { base58 } from '@scure/base';

export interface SigningKey {
  /** An identifier such as `did:key:z6Mk…`, which encodes the public key. */
  readonly did: string;
  readonly privateKey: KeyObject;
}

export interface CertificateKeyStore {
  /** The value of `PUBLIC_URL` without a trailing slash. */
  readonly url?: string;
  /** Returns all keys, oldest first. They are read on every call, so rotation needs no restart. */
  listKeys(): readonly SigningKey[];
  /** Returns the key used for signing, and creates one if there is none. */
  getCurrentKey(): SigningKey;
  rotateKey(): SigningKey;
}

const DID_PREFIX = 'did:key:z';
/** The multicodec prefix for `ed25519-pub`. */
const ED25519_PREFIX = [0xed, 0x01];

function toSigningKey(privateKey: KeyObject): SigningKey {
  const { x = '' } = privateKey.export({ format: 'jwk' });
  return {
    privateKey,
    did: DID_PREFIX + base58.encode(Uint8Array.from([...ED25519_PREFIX, ...Buffer.from(x, 'base64url')])),
  };
}

export function parseDidPublicKey(did: string): KeyObject {
  const x = Buffer.from(base58.decode(did.slice(DID_PREFIX.length)).slice(ED25519_PREFIX.length)).toString(
    'base64url',
  );
  return createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x } });
}

export const getDidFingerprint = (did: string): string => did.slice('did:key:'.length);

/**
 * Opens the key store in the folder that contains the database. No file is accessed until a method is called.
 */
export function openCertificateKeyStore(dataDirectory: string, url?: string): CertificateKeyStore {
  const folder = join(dataDirectory, 'certificate-keys');
  const getKeyPath = (n: number) => join(folder, `${n}.pem`);
  const listKeyNumbers = () =>
    (existsSync(folder) ? readdirSync(folder) : [])
      .filter((name) => /^\d+\.pem$/.test(name))
      .map((name) => Number.parseInt(name, 10))
      .sort((a, b) => a - b);
  const readKey = (n: number) => toSigningKey(createPrivateKey(readFileSync(getKeyPath(n))));
  const listKeys = () => listKeyNumbers().map(readKey);
  const rotateKey = (): SigningKey => {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const nextNumber = (listKeyNumbers().at(-1) ?? 0) + 1;
    const tempPath = `${getKeyPath(nextNumber)}.${crypto.randomUUID()}`;
    try {
      const { privateKey } = generateKeyPairSync('ed25519');
      writeFileSync(tempPath, privateKey.export({ type: 'pkcs8', format: 'pem' }), {
        mode: 0o600,
        flush: true,
      });
      // Unlike a rename, a hard link never overwrites a key that another process has just created.
      linkSync(tempPath, getKeyPath(nextNumber));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    } finally {
      rmSync(tempPath, { force: true });
    }
    return readKey(nextNumber);
  };
  return {
    url: url?.replace(/\/+$/, ''),
    listKeys,
    rotateKey,
    getCurrentKey: () => listKeys().at(-1) ?? rotateKey(),
  };
}
