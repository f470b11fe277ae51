/** Shows progress toward the certificate. */

import { createSubcommandButton } from '../../../bot/command-buttons.ts';
import { buttons, footnote, formatTimeTag, heading, type Reply, reply, text } from '../../../chat/index.ts';
import { examActions } from '../actions.ts';
import { syncAndFindLatestAttempt } from '../flows/knowledge.ts';
import { describeVerifiers } from '../rules/certificate/credential.ts';
import type { HeldCertificate } from '../rules/records.ts';
import { getExamDeadline } from '../rules/result.ts';
import type { ExamContext } from '../services.ts';
import { evaluateCertificateRequirements, formatCertificateRequirement } from './requirements.ts';
import { describeExamResult, describeRetake, formatAddedTime } from './result.ts';

const MAX_LISTED_CERTIFICATES = 3;

export async function showCertificationProgress(context: ExamContext): Promise<Reply> {
  const { store, learner } = context;
  const lastAttempt = await syncAndFindLatestAttempt(learner.id, context);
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
