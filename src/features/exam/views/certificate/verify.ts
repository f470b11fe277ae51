/** Looks a certificate up, and says whether it is valid. */

import { requireDefined } from '@quorum/util';
import { type FileConstraints, readBinaryAttachment } from '../../../../chat/attachments.ts';
import { buttons, type Form, type Reply, reply, text } from '../../../../chat/index.ts';
import { UserError } from '../../../../chat/user-error.ts';
import { examActions } from '../../actions.ts';
import { parseCertificateCode } from '../../rules/certificate/credential.ts';
import { formatIsoTimestampToSecond } from '../../rules/certificate/proof.ts';
import type { IssuerKeysAndRevocations } from '../../rules/certificate/publication.ts';
import {
  createRevokedResult,
  MAX_CERTIFICATE_BYTES,
  verifyCertificateFile,
} from '../../rules/certificate/verify.ts';
import type { CertificateRecord } from '../../rules/records.ts';
import type { CertificateKeyViewStore, ExamViewContext, ExamViewStore } from '../../services.ts';

export const ACCEPTED_CERTIFICATE_FILES: FileConstraints = {
  endings: ['.json', '.png'],
  largest: MAX_CERTIFICATE_BYTES,
  binary: true,
};

export function requireCertificateKeyStore<Issuer>({ issuer }: { readonly issuer?: Issuer }): Issuer {
  if (!issuer) throw new UserError('Certificates aren’t available because this bot has no signing keys.');
  return issuer;
}

export async function loadCertificateByCode(
  input: string,
  { store }: ExamViewContext,
): Promise<CertificateRecord> {
  const code = parseCertificateCode(input);
  if (!code)
    throw new UserError(
      'That isn’t a valid certificate code. The code is at the bottom of the certificate and looks like `3f9a-07c2-b41e-88d0`.',
    );
  const certificate = await store.certificates.get(code);
  if (!certificate) throw new UserError(`This bot hasn’t issued a certificate with the code \`${code}\`.`);
  return certificate;
}

export async function showVerification(input: string, context: ExamViewContext): Promise<Reply> {
  const replyWithVerdict = async (bytes: Uint8Array) => {
    const issuerDocument = await buildIssuerKeysAndRevocations(
      requireCertificateKeyStore(context),
      context.store.certificates,
      context.now(),
    );
    return reply(text((await verifyCertificateFile(bytes, issuerDocument)).message));
  };
  const file = await readBinaryAttachment(context.files.file, ACCEPTED_CERTIFICATE_FILES);
  if (file) return replyWithVerdict(file.bytes);
  // Slack commands cannot carry files, but Slack forms can.
  if (input.trim() === '')
    return reply(
      text('Enter the certificate’s code or upload its file.'),
      buttons({ action: examActions.verify.id(), label: 'Enter code or file', style: 'primary' }),
    );
  const { code, revokedAt, credential } = await loadCertificateByCode(input, context);
  if (revokedAt !== null)
    return reply(text(createRevokedResult(code, formatIsoTimestampToSecond(revokedAt)).message));
  if (credential !== null) return replyWithVerdict(Buffer.from(credential));
  return reply(
    text(
      'This certificate hasn’t been revoked, but the holder’s name isn’t stored here. Verify the certificate file to see who it belongs to.',
    ),
  );
}

export const buildIssuerKeysAndRevocations = async (
  issuer: CertificateKeyViewStore,
  certificates: ExamViewStore['certificates'],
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

/** Says who will be able to verify a certificate, which depends on whether `PUBLIC_URL` is set. */
export function describeVerifiers(issuer: CertificateKeyViewStore | undefined): string {
  if (!issuer) return 'This server can’t issue certificates.';
  return issuer.url
    ? 'Anyone can verify your certificate on its public page.'
    : 'Only people who can reach this server can verify your certificate, because it has no public address.';
}

export const buildVerifyForm = (): Form => ({
  action: examActions.verify.id(),
  title: 'Verify a certificate',
  submit: 'Verify',
  fields: [
    { kind: 'line', name: 'code', label: 'Certificate code', maxLength: 60 },
    {
      kind: 'file',
      name: 'file',
      label: 'Or upload the certificate file',
      accepts: ACCEPTED_CERTIFICATE_FILES,
    },
  ],
});
