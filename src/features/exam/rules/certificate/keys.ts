/** Ed25519 signing keys, and the `did:key` identifiers that encode their public halves. */

import { createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { base58 } from '@scure/base';

export interface SigningKey {
  /** An identifier such as `did:key:z6Mk…`, which encodes the public key. */
  readonly did: string;
  readonly privateKey: KeyObject;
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

export const generateSigningKey = () => toSigningKey(generateKeyPairSync('ed25519').privateKey);
