/** Shows progress toward the certificate. */

import { createSubcommandButton } from '../../../bot/command-buttons.ts';
import { buttons, footnote, formatTimeTag, heading, type Reply, reply, text } from '../../../chat/index.ts';
import { examActions } from '../actions.ts';
import type { CertificateProgress } from '../api.ts';
import type { ExamAttempt, HeldCertificate } from '../rules/records.ts';
import { getExamDeadline } from '../rules/result.ts';
import type { ExamViewContext } from '../services.ts';
import { describeVerifiers } from './certificate/verify.ts';
import { evaluateCertificateRequirements, formatCertificateRequirement } from './requirements.ts';
import { describeExamResult, describeRetake, formatAddedTime } from './result.ts';

const MAX_LISTED_CERTIFICATES = 3;

/** @param lastAttempt The running or newest attempt, whose clock must be up to date. */
export async function showCertificationProgress(
  lastAttempt: ExamAttempt | undefined,
  context: ExamViewContext,
): Promise<Reply> {
  const { store, learner } = context;
  const isRunning = lastAttempt?.endedAt === null;
  const requirements = await evaluateCertificateRequirements(learner.id, store);
  const metCount = requirements.filter((one) => one.isMet).length;
  const certificates = await store.certificates.listByLearner(learner.id);
  const hasCertificate = certificates.some(({ revokedAt }) => revokedAt === null);
  return reply(
    heading(`Certificate progress: ${metCount} of ${requirements.length}`),
    text(requirements.map(formatCertificateRequirement).join('\n')),
    ...certificates.slice(0, MAX_LISTED_CERTIFICATES).map((one) => text(formatCertificateStatus(one))),
    ...(lastAttempt
      ? [
          text(
            isRunning
              ? `Your exam is in progress and ends at ${formatTimeTag(getExamDeadline(lastAttempt))}.${formatAddedTime(lastAttempt)}`
              : `Last exam: ${await describeExamResult(lastAttempt, store)} ${await describeRetake(learner.id, context)}`,
          ),
        ]
      : []),
    footnote(describeVerifiers(context.issuer)),
    buttons(
      ...(metCount === requirements.length || hasCertificate
        ? [{ action: examActions.certificate.id(), label: 'My certificate', style: 'primary' } as const]
        : []),
      { action: examActions.start.id(), label: isRunning ? 'Resume exam' : 'Knowledge exam' },
      { action: examActions.design.id(), label: 'Design exam' },
      { action: examActions.verify.id(), label: 'Verify a certificate' },
      ...(hasCertificate ? [createSubcommandButton('/assess revoke', 'Revoke a certificate')] : []),
    ),
  );
}

function formatCertificateStatus({ code, at, revokedAt, isRevokedByHolder }: HeldCertificate): string {
  if (revokedAt === null) return `Your certificate \`${code}\` was issued at ${formatTimeTag(at)}.`;
  return isRevokedByHolder
    ? `You revoked your certificate \`${code}\` at ${formatTimeTag(revokedAt)}.`
    : `**An administrator revoked your certificate** \`${code}\` at ${formatTimeTag(revokedAt)}. Exams from before then no longer count.`;
}

export async function loadCertificateProgress({
  store,
  learner,
  issuer,
}: ExamViewContext): Promise<CertificateProgress> {
  const [requirements, certificates] = await Promise.all([
    evaluateCertificateRequirements(learner.id, store),
    store.certificates.listByLearner(learner.id),
  ]);
  return {
    requirements,
    isEarned:
      requirements.every(({ isMet }) => isMet) || certificates.some(({ revokedAt }) => revokedAt === null),
    verifiers: describeVerifiers(issuer),
  };
}
