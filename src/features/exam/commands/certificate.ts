/** Issues and revokes certificates. A learner holds at most one at a time. */

import { requireDefined } from '@quorum/util';
import { assertFullAccountAccess } from '../../../bot/access.ts';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import {
  type AuthorizationPolicy,
  allowAll,
  getFormFieldValue,
  PermissionError,
  UserError,
} from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { buttons, footnote, formatTimeTag, type Reply, reply, text } from '../../../chat/index.ts';
import { examActions } from '../actions.ts';
import type { IssuedCertificate } from '../api.ts';
import { examImageJob } from '../jobs.ts';
import { embedCredentialInPng } from '../rules/certificate/baking.ts';
import {
  buildSignedCredentialJson,
  credentialSchema,
  describeVerifiers,
  generateCertificateCode,
  getCredentialDetails,
  getVerificationPageUrl,
  MAX_HOLDER_NAME_LENGTH,
  parseHolderName,
  UNPROCTORED_NOTICE,
} from '../rules/certificate/credential.ts';
import { refreshSavedStatusLists } from '../rules/certificate/publication.ts';
import { findQualifyingAttempt, getLastRevocationTime } from '../rules/eligibility.ts';
import type { CertificateRecord, ExamAttempt } from '../rules/records.ts';
import type { ExamContext, ExamServices } from '../services.ts';
import { loadCertificateByCode, requireCertificateKeyStore } from '../views/certificate/verify.ts';
import { canManageCertificate } from '../views/oversight.ts';
import { evaluateCertificateRequirements, formatCertificateRequirement } from '../views/requirements.ts';

/** The limit leaves room to correct a misspelled name. */
const MAX_CERTIFICATES_PER_EXAM = 3;
const RETAKE_ADVICE = 'To get a new one, pass the knowledge exam again.';

/** Shows the learner's certificate. If they have earned one and have none yet, it asks for the name. */
export async function showCertificate(context: ExamContext): Promise<Reply> {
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

export async function findCertificateInForce(context: ExamContext): Promise<IssuedCertificate | undefined> {
  const certificates = await context.store.certificates.listByLearner(context.learner.id);
  const credential = certificates.find(({ revokedAt }) => revokedAt === null)?.credential;
  return credential ? renderCertificate(credential, context) : undefined;
}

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
  const signed = await buildSignedCredentialJson(name, reserved, requireCertificateKeyStore(context));
  await refreshSavedStatusLists(context.issuer, store.certificates, now());
  const { credential } = await store.certificates.saveCredential(reserved.code, signed);
  return renderCertificate(requireDefined(credential, 'the saved credential'), context);
}

/**
 * Returns the passed attempt that qualifies the learner for a new certificate.
 * @throws UserError that lists what is missing.
 */
async function requireQualifyingAttempt({ store, learner }: ExamContext): Promise<ExamAttempt> {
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

async function renderCertificate(
  credential: string,
  { workers, issuer }: ExamContext,
): Promise<IssuedCertificate> {
  const details = getCredentialDetails(credentialSchema.parse(JSON.parse(credential)));
  const { name, title, date, code, criteria } = details;
  const pageUrl = issuer && getVerificationPageUrl(issuer, code);
  const { bytes } = await workers.run(examImageJob, {
    ...details,
    notice: UNPROCTORED_NOTICE,
    pageUrl,
  });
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

function buildCertificateReply({ code, image, credential, verification }: IssuedCertificate): Reply {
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

export const revokeCertificatePolicy: AuthorizationPolicy<ExamServices, { readonly code: string }> = {
  audienceDescription: 'the certificate holder or the administrators who are responsible for the exam',
  async check({ code }, context) {
    assertFullAccountAccess(context);
    const certificate = await loadCertificateByCode(code, context);
    if (certificate.learner !== context.learner.id && !(await canManageCertificate(certificate, context)))
      throw new PermissionError(
        'Only the certificate holder or an administrator of the workspace where the exam was taken can revoke it. If it was taken in a direct message, so can an administrator of a server where the holder studies.',
      );
  },
};

const buildRevokedReply = ({ code, revokedAt }: CertificateRecord) =>
  reply(
    text(
      `Certificate \`${code}\` was revoked at ${formatTimeTag(requireDefined(revokedAt, 'the revocation time'))}.`,
    ),
  );

export async function askToConfirmRevocation(input: string, context: ExamContext): Promise<Reply> {
  const certificate = await loadCertificateByCode(input, context);
  if (certificate.revokedAt !== null) return buildRevokedReply(certificate);
  const consequence =
    certificate.learner === context.learner.id
      ? `You can get up to ${MAX_CERTIFICATES_PER_EXAM} certificates for each exam you pass.`
      : 'I’ll notify the holder. To get a new one, they must pass the knowledge exam again.';
  return reply(
    text(
      `If you revoke \`${certificate.code}\`, it will no longer be valid. **This can’t be undone.** ${consequence}`,
    ),
    buttons(
      await offerConfirmation(
        { action: examActions.revoke.id({ code: certificate.code }), label: 'Revoke' },
        context,
      ),
    ),
  );
}

export const certificateHandlers = {
  certificate: {
    policy: allowAll,
    ackMode: 'private',
    run: (_interaction, context) => showCertificate(context),
  },
  name: {
    policy: allowAll,
    ackMode: 'form',
    form: () => ({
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
    }),
    run: async (interaction, context) =>
      buildCertificateReply(await issueCertificate(getFormFieldValue(interaction, 'name'), context)),
  },
  revoke: {
    policy: {
      audienceDescription: revokeCertificatePolicy.audienceDescription,
      check: ({ args }, context) => revokeCertificatePolicy.check(args, context),
    },
    ackMode: 'update',
    requiresConfirmation: true,
    async run({ args }, context) {
      const { code, learner } = await loadCertificateByCode(args.code, context);
      const revoked = await context.store.certificates.revoke(
        code,
        context.now(),
        learner === context.learner.id,
      );
      return buildRevokedReply(requireDefined(revoked, 'the revoked certificate'));
    },
  },
} satisfies Partial<ActionHandlers<typeof examActions, ExamServices>>;
