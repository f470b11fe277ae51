/**
 * The secret that signs cookies, file URLs and forms. It is stored as `encrypted:<key id>:<ciphertext>` if
 * `SECRET_KEY` is set, and otherwise as plain text, so that the web app works without any configuration.
 */
import { randomBytes } from 'node:crypto';
import { getDatabaseUnwritableReason } from '../../src/chat/index.ts';
import { createKeyring, LOST_KEY, type SecretKeys } from '../../src/chat/keys.ts';
import { ConfigError } from '../../src/lib/config-error.ts';
import type { WebAdapterOptions } from './options.ts';

const ENCRYPTED_PREFIX = 'encrypted:';
const PURPOSE = 'cookie secret';
const OWNER = 'web app';

const generateSecret = () => randomBytes(32).toString('hex');

const openKeyring = ({ secretKey, fallbackKey }: SecretKeys) =>
  secretKey === undefined ? undefined : createKeyring(PURPOSE, secretKey, fallbackKey);

/**
 * Decrypts the stored secret. `secret` is undefined if the operator has declared its key lost.
 *
 * @throws ConfigError with a one-line message if the key is missing.
 */
export function decodeCookieSecret(stored: string, keys: SecretKeys): { keyId?: string; secret?: string } {
  const keyring = openKeyring(keys);
  const [, keyId, ciphertext = ''] = stored.startsWith(ENCRYPTED_PREFIX) ? stored.split(':') : [];
  const secret = keyId === undefined ? stored : keyring?.decrypt({ keyId, ciphertext }, OWNER);
  if (secret === undefined && keys.fallbackKey !== LOST_KEY)
    throw new ConfigError(
      `SECRET_KEY is ${keyring ? 'not the key that encrypted' : 'missing, and it is needed to decrypt'} the web app's cookie secret. Restore the original key, or set it as SECRET_KEY_FALLBACK to rotate to a new one. If the key is lost, start with SECRET_KEY_FALLBACK=lost, and everyone in the web app will need a link from \`quorum sign-in\`.`,
    );
  return { keyId, secret };
}

/**
 * Returns the secret, creating it on the first start and reencrypting it if the key has changed. The secret itself
 * stays the same, so existing cookies remain valid. Several processes may call this at once.
 *
 * @throws ConfigError with a one-line message, before changing anything, if the secret's key is missing.
 */
export async function loadCookieSecret(
  options: Pick<WebAdapterOptions, 'store' | 'log' | 'secretKey' | 'fallbackKey'>,
): Promise<string> {
  const { store, log } = options;
  const keyring = openKeyring(options);
  const encode = (secret: string) => {
    const encrypted = keyring?.encrypt(secret, OWNER);
    return encrypted ? `${ENCRYPTED_PREFIX}${encrypted.keyId}:${encrypted.ciphertext}` : secret;
  };

  const stored = await store.getOrCreateSecret(encode(generateSecret()));
  const { keyId, secret } = decodeCookieSecret(stored, options);
  if (secret === undefined) {
    await store.replaceSecret(stored, encode(generateSecret()));
    log.warn({}, 'replaced the cookie secret because its key is lost; everyone in the web app is signed out');
    // Another process may have replaced it first.
    return loadCookieSecret(options);
  }
  if (keyId === keyring?.keyId) return secret;
  try {
    await store.replaceSecret(stored, encode(secret));
    log.info({ notice: true }, 'the cookie secret is now encrypted with SECRET_KEY');
  } catch (error) {
    // The web app can still be read on a full disk.
    const reason = getDatabaseUnwritableReason(error);
    if (reason === undefined) throw error;
    log.warn({ reason }, 'failed to encrypt the cookie secret; the next start will try again');
  }
  return secret;
}
