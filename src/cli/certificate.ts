import { existsSync, readFileSync, statSync } from 'node:fs';
import type { Command } from '@commander-js/extra-typings';
import { tryParseJson } from '@quorum/util';
import type { Store } from '../app/store/index.ts';
import {
  buildIssuerKeysAndRevocations,
  type CertificateKeyStore,
  formatIsoTimestampToSecond,
  type IssuerKeysAndRevocations,
  issuerKeysAndRevocationsSchema,
  MAX_CERTIFICATE_BYTES,
  openCertificateKeyStore,
  parseCertificateCode,
  verifyCertificateFile,
} from '../features/exam/cli.ts';
import { redactDatabaseUrl } from '../infra/db/index.ts';
import { toSqlitePath } from '../infra/db/open.ts';
import { getSecretKeys, readConfig } from '../lib/config.ts';
import { decodeText } from '../lib/decode-text.ts';
import {
  describeReadError,
  EXIT_FAILURE,
  resolvePathFromCallerDirectory,
  UsageError,
  writeOutput,
} from './command-line.ts';
import { readDatabaseUrl, withConfiguredStore } from './configured-store.ts';

const DETAILS = `
DATABASE_URL must point to the bot's database.
Exit status: 0 success, 1 the certificate is not valid, 2 bad input.`;

export function configureCliCommand(command: Command): void {
  command.addHelpText('after', DETAILS);
  command
    .command('verify')
    .description('Verify a certificate offline')
    .argument('<file>', 'the certificate, as .json or .png')
    .option('--issuer <file>', "a saved issuer.json to use instead of this bot's keys")
    .action(async (file, { issuer }) => {
      const certificate = readSmallFile(file);
      const document = issuer === undefined ? await loadOwnIssuerDocument() : readIssuerDocument(issuer);
      const result = await verifyCertificateFile(certificate, document);
      if (result.status === 'unreadable') throw new UsageError(result.message);
      if (result.status === 'valid')
        return writeOutput(`${result.message} Not revoked as of ${document.asOf}.`);
      writeOutput(result.message);
      process.exitCode = EXIT_FAILURE;
    });
  command
    .command('issuer')
    .description("Print this bot's issuer.json, which lists its public keys and revocations")
    .action(async () => writeOutput(JSON.stringify(await loadOwnIssuerDocument(), null, 2)));
  command
    .command('rotate')
    .description('Sign with a new key from now on; existing certificates stay valid')
    .action(async () => {
      const { did } = await withOwnIssuer((issuer) => issuer.rotateKey());
      writeOutput(`New certificates will be signed by ${did}.`);
    });
  command
    .command('revoke')
    .description('Revoke a certificate permanently')
    .argument('<code>', 'the code printed on the certificate')
    .action(async (code) => {
      const now = Date.now();
      const certificate = await withConfiguredStore((store) =>
        store.certificates.revoke(parseCertificateCode(code) ?? '', now, false),
      );
      if (!certificate)
        throw new UsageError('No certificate has that code. Codes look like 3f9a-07c2-b41e-88d0.');
      writeOutput(
        `${certificate.code} was revoked at ${formatIsoTimestampToSecond(certificate.revokedAt ?? now)}.`,
      );
    });
  command
    .command('delete-key')
    .description('Delete a key that has leaked, which invalidates every certificate that it signed')
    .argument('<did>', 'the key, as `certificate issuer` lists it')
    .action((did) =>
      withOwnIssuer(async (issuer, store) => {
        const keys = (await issuer.listKeys()).map((key) => key.did);
        if (!keys.includes(did))
          throw new UsageError(`There is no such key. The keys are ${keys.join(', ')}.`);
        if (did === keys.at(-1))
          throw new UsageError('That key signs new certificates. Run `quorum certificate rotate` first.');
        await store.certificateKeys.delete(did);
        writeOutput(`Deleted ${did}. Revoke the certificates that it signed.`);
      }),
    );
}

async function withOwnIssuer<T>(use: (issuer: CertificateKeyStore, store: Store) => Promise<T>): Promise<T> {
  const url = readDatabaseUrl();
  const noKeysError = new UsageError(
    `No keys were found in ${redactDatabaseUrl(url)}. Set DATABASE_URL to the value the bot uses, or download the bot's /certificates/issuer.json and pass it with --issuer FILE.`,
  );
  // Someone who only verifies a certificate should not be left with an empty database.
  if (/^file:./.test(url) && !existsSync(toSqlitePath(url))) throw noKeysError;
  return withConfiguredStore(async (store) => {
    const { SECRET_KEY, SECRET_KEY_FALLBACK } = process.env;
    const secrets = getSecretKeys(readConfig({ SECRET_KEY, SECRET_KEY_FALLBACK }));
    const issuer = openCertificateKeyStore(store.certificateKeys, secrets);
    if ((await issuer.listKeys()).length === 0) throw noKeysError;
    return use(issuer, store);
  });
}

const loadOwnIssuerDocument = (): Promise<IssuerKeysAndRevocations> =>
  withOwnIssuer((issuer, store) => buildIssuerKeysAndRevocations(issuer, store.certificates, Date.now()));

function readIssuerDocument(path: string): IssuerKeysAndRevocations {
  const { data } = issuerKeysAndRevocationsSchema.safeParse(
    tryParseJson(decodeText(readSmallFile(path), path)),
  );
  if (!data)
    throw new UsageError(
      `${path} is not a valid issuer.json. Download it from the bot's /certificates/issuer.json.`,
    );
  return data;
}

function readSmallFile(path: string): Buffer {
  const absolutePath = resolvePathFromCallerDirectory(path);
  try {
    const stats = statSync(absolutePath);
    if (stats.isFile() && stats.size <= MAX_CERTIFICATE_BYTES) return readFileSync(absolutePath);
  } catch (error) {
    throw new UsageError(`Cannot read ${path}: ${describeReadError(error)}.`);
  }
  throw new UsageError(`${path} must be a file of at most ${MAX_CERTIFICATE_BYTES / 1000} kB.`);
}
