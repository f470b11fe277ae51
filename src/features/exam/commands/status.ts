/** Shows progress toward the certificate and the competency report. */

import { formatCountWithNoun, getElementOrThrow } from '@quorum/util';
import { createSubcommandButton } from '../../../bot/command-buttons.ts';
import {
  buttons,
  footnote,
  formatTimeTag,
  heading,
  type MessageBlock,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import { toScaledScore, toScoreInterval } from '../ability.ts';
import { examActions } from '../actions.ts';
import { syncAndFindLatestAttempt } from '../attempt.ts';
import { type Competency, computeCompetencies, MIN_COMPETENCY_ANSWERS } from '../competency.ts';
import { EXAM_RULES } from '../item-selection.ts';
import { examImageJob } from '../jobs.ts';
import type { HeldCertificate } from '../records.ts';
import { evaluateCertificateRequirements, formatCertificateRequirement } from '../requirements.ts';
import { getExamDeadline } from '../result.ts';
import type { ExamContext } from '../services.ts';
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
    ...(await buildReportBlocks(await computeCompetencies(learner.id, context), context)),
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

export const getShortTitle = ({ title }: Competency) => getElementOrThrow(title.split(':'), 0);
const formatEvidence = ({ correctCount, answerCount }: Competency) =>
  answerCount > 0 ? `${correctCount} of ${answerCount} correct` : '';

function formatCompetency(competency: Competency): string {
  const interval = competency.estimate && toScoreInterval(competency.estimate);
  const parts = [
    interval ? `${interval.score} (${interval.low} to ${interval.high})` : 'not enough answers',
    formatEvidence(competency),
    competency.passedStageCount > 0
      ? `${formatCountWithNoun(competency.passedStageCount, 'exercise stage')} passed`
      : '',
  ];
  return `**${getShortTitle(competency)}** ${parts.filter(Boolean).join(', ')} → \`${competency.nextCommand}\``;
}

async function buildReportBlocks(
  competencies: readonly Competency[],
  { workers }: ExamContext,
): Promise<MessageBlock[]> {
  const estimated = competencies
    .flatMap(({ estimate, ...competency }) => (estimate ? [{ ...competency, estimate }] : []))
    .sort((a, b) => a.estimate.mean - b.estimate.mean);
  if (estimated.length === 0)
    return [
      text(
        `You haven’t answered enough questions for a skills report yet. Answer at least ${MIN_COMPETENCY_ANSWERS} different questions on a topic in \`/quiz\`, reviews or the exam.`,
      ),
    ];
  const passingCount = estimated.filter((one) => one.estimate.mean >= EXAM_RULES.passMark).length;
  const headline = `Passing in ${passingCount} of ${formatCountWithNoun(estimated.length, 'area')}. Weakest: ${getShortTitle(getElementOrThrow(estimated, 0))}`;
  const rows = competencies.map((one) => ({
    name: getShortTitle(one),
    group: one.isAwsService ? 'AWS services' : 'Topics',
    evidence: formatEvidence(one),
    estimate: one.estimate && toScoreInterval(one.estimate),
  }));
  const { bytes, mime } = await workers.run(examImageJob, {
    kind: 'report',
    headline,
    passScore: toScaledScore(EXAM_RULES.passMark),
    rows,
  });
  return [
    {
      kind: 'image',
      name: 'competency.png',
      bytes,
      mime,
      alt: `${headline}. The scores are listed below.`,
    },
    text(competencies.map(formatCompetency).join('\n')),
    footnote(
      'These scores use your full history. Each question counts once, based on your latest answer given without a hint and at least a week after you last saw it. Your exam score may be lower because the exam uses questions you haven’t practiced.',
    ),
  ];
}
