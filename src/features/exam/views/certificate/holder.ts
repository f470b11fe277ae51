/** A learner's own certificate, and whether they have earned one. */

import { requireDefined } from '@quorum/util';
import { UserError } from '../../../../bot/command.ts';
import type { Form, MessageBlock } from '../../../../chat/index.ts';
import { buttons, footnote, formatTimeTag, type Reply, reply, text } from '../../../../chat/index.ts';
import { examActions } from '../../actions.ts';
import type { IssuedCertificate } from '../../api.ts';
import { examImageJob } from '../../jobs.ts';
import { embedCredentialInPng } from '../../rules/certificate/baking.ts';
import {
  credentialSchema,
  getCredentialDetails,
  getVerificationPageUrl,
  MAX_HOLDER_NAME_LENGTH,
  UNPROCTORED_NOTICE,
} from '../../rules/certificate/credential.ts';
import { findQualifyingAttempt, getLastRevocationTime } from '../../rules/eligibility.ts';
import type { CertificateRecord, ExamAttempt } from '../../rules/records.ts';
import type { ExamViewContext } from '../../services.ts';
import { evaluateCertificateRequirements, formatCertificateRequirement } from '../requirements.ts';
import { describeVerifiers } from './verify.ts';

/** The limit leaves room to correct a misspelled name. */
const MAX_CERTIFICATES_PER_EXAM = 3;
const RETAKE_ADVICE = 'To get a new one, pass the knowledge exam again.';

/** Shows the learner's certificate. If they have earned one and have none yet, it asks for the name. */
export async function showCertificate(context: ExamViewContext): Promise<Reply> {
  const certificate = await findCertificateInForce(context);
  if (certificate) return buildCertificateReply(certificate);
  await requireQualifyingAttempt(context);
  return reply(
    text(
      'You’ve earned the certificate! It will show a name that you choose and no other personal information. Anyone with the certificate code can see that name, also on the web.',
    ),
    buttons({ action: examActions.name.id(), label: 'Enter name', style: 'primary' }),
  );
}

export async function findCertificateInForce(
  context: ExamViewContext,
): Promise<IssuedCertificate | undefined> {
  const certificates = await context.store.certificates.listByLearner(context.learner.id);
  const credential = certificates.find(({ revokedAt }) => revokedAt === null)?.credential;
  return credential ? renderCertificate(credential, context) : undefined;
}

/**
 * Returns the passed attempt that qualifies the learner for a new certificate.
 * @throws UserError that lists what is missing.
 */
export async function requireQualifyingAttempt({ store, learner }: ExamViewContext): Promise<ExamAttempt> {
  const certificates = await store.certificates.listByLearner(learner.id);
  const passedAttempt = findQualifyingAttempt(await store.exams.listByLearner(learner.id), certificates);
  const revokedAt = getLastRevocationTime(certificates);
  if (!passedAttempt && revokedAt > 0)
    throw new UserError(
      `An administrator revoked your certificate at ${formatTimeTag(revokedAt)}. ${RETAKE_ADVICE}`,
    );
  const unmet = (await evaluateCertificateRequirements(learner.id, store)).filter(({ isMet }) => !isMet);
  if (!passedAttempt || unmet.length > 0)
    throw new UserError(
      [
        'To earn the certificate, you still need to complete these requirements:',
        ...unmet.map(formatCertificateRequirement),
        'Use `/assess` to continue.',
      ].join('\n'),
    );
  const revokedSincePassing = certificates.filter(
    ({ revokedAt }) => revokedAt !== null && revokedAt >= passedAttempt.at,
  );
  if (revokedSincePassing.length >= MAX_CERTIFICATES_PER_EXAM)
    throw new UserError(
      `You’ve reached the limit of ${MAX_CERTIFICATES_PER_EXAM} certificates for this exam. ${RETAKE_ADVICE}`,
    );
  return passedAttempt;
}

export async function renderCertificate(
  credential: string,
  { workers, issuer }: ExamViewContext,
): Promise<IssuedCertificate> {
  const details = getCredentialDetails(credentialSchema.parse(JSON.parse(credential)));
  const { name, title, date, code, criteria } = details;
  const pageUrl = getVerificationPageUrl(issuer?.url, code);
  const { bytes } = await workers.run(examImageJob, { ...details, notice: UNPROCTORED_NOTICE, pageUrl });
  return {
    code,
    credential,
    image: {
      png: Buffer.from(embedCredentialInPng(bytes, credential)).toString('base64'),
      alt: `Certificate awarded to ${name} on ${date}: ${title}. ${criteria.join('. ')}. ${UNPROCTORED_NOTICE}`,
    },
    verification: pageUrl
      ? `Anyone can verify this certificate at ${pageUrl} or with its QR code.`
      : `${describeVerifiers(issuer)} Others can check the signed file with an Open Badges 3.0 verifier, which won’t see a revocation.`,
  };
}

export function buildCertificateReply({ code, image, credential, verification }: IssuedCertificate): Reply {
  return reply(
    {
      kind: 'image',
      name: 'quorum-certificate.png',
      bytes: Buffer.from(image.png, 'base64'),
      mime: 'image/png',
      alt: image.alt,
    },
    {
      kind: 'file',
      name: 'quorum-certificate.json',
      bytes: Buffer.from(credential),
      title: 'Signed credential',
    },
    text(`${verification} In chat, \`/assess verify ${code}\` checks it.`),
    footnote(
      'Save the .json file. The image also contains the signature, but previews remove it. To change the name, revoke the certificate in `/assess` and request a new one.',
    ),
  );
}

export const buildRevokedReply = ({ code, revokedAt }: CertificateRecord): Reply =>
  reply(
    text(
      `Certificate \`${code}\` was revoked at ${formatTimeTag(requireDefined(revokedAt, 'the revocation time'))}.`,
    ),
  );

export const buildHolderNameForm = (): Form => ({
  action: examActions.name.id(),
  title: 'Your certificate',
  submit: 'Issue certificate',
  fields: [
    {
      kind: 'line',
      name: 'name',
      label: 'Name on the certificate',
      required: true,
      maxLength: MAX_HOLDER_NAME_LENGTH,
    },
  ],
});

export function buildRevocationWarning(
  { code, learner }: CertificateRecord,
  requester: number,
): MessageBlock {
  const consequence =
    learner === requester
      ? `You can get up to ${MAX_CERTIFICATES_PER_EXAM} certificates for each exam you pass.`
      : 'I’ll notify the holder. To get a new one, they must pass the knowledge exam again.';
  return text(
    `If you revoke \`${code}\`, it will no longer be valid. **This can’t be undone.** ${consequence}`,
  );
}
