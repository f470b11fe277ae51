import * as z from 'zod';
import { adminsOnlyPolicy } from '../../../bot/access.ts';
import { bindActionHandlers } from '../../../bot/action-handlers.ts';
import {
  type AuthorizationPolicy,
  allowAll,
  type Command,
  defineCommandGroup,
  defineSubcommand,
  type Subcommand,
} from '../../../bot/command.ts';
import type { Reply } from '../../../chat/index.ts';
import { examActions } from '../actions.ts';
import { resumeOrIntroduceExam, syncAndFindLatestAttempt } from '../flows/knowledge.ts';
import { runExamTick } from '../flows/tick.ts';
import type { ExamContext, ExamServices } from '../services.ts';
import { showCertificate } from '../views/certificate/holder.ts';
import { ACCEPTED_CERTIFICATE_FILES, showVerification } from '../views/certificate/verify.ts';
import { refreshDifficultiesIfStale } from '../views/difficulty-cache.ts';
import { showCertificationProgress } from '../views/progress.ts';
import { showSatisfactionReport, showSuspectedCheating } from '../views/reports.ts';
import { askToConfirmRevocation, certificateHandlers, revokeCertificatePolicy } from './certificate.ts';
import { designTaskHandlers, openDesignExam } from './design.ts';
import { examEndpoints } from './endpoints.ts';
import { askToConfirmReset, MAX_EXTRA_MINUTES, resetAttemptHandler, setExtraTime } from './exceptions.ts';
import { knowledgeExamHandlers } from './knowledge.ts';

const defineSimpleSubcommand = (
  policy: AuthorizationPolicy<ExamServices, unknown>,
  summary: string,
  run: (context: ExamContext) => Promise<Reply>,
): Subcommand<ExamServices> =>
  defineSubcommand({
    summary,
    private: true,
    policy,
    input: z.object({}),
    run: (_input, context) => run(context),
  });

const syncAndShowProgress = async (context: ExamContext): Promise<Reply> =>
  showCertificationProgress(await syncAndFindLatestAttempt(context.learner.id, context), context);

const codeOption = z.string().describe('The code at the bottom of the certificate');
const memberOption = z.string().describe('The candidate').meta({ chat: 'member' });

const assessCommand: Command<ExamServices> = defineCommandGroup({
  name: 'assess',
  synonyms: ['exam', 'test', 'assessment', 'certificate', 'certification'],
  summary: 'Take the exam and earn a certificate.',
  private: true,
  defaultSubcommand: 'status',
  examples: ['/assess', '/assess start', '/assess certificate', '/assess verify'],
  subcommands: {
    start: defineSimpleSubcommand(
      allowAll,
      'Start or resume the 60-minute knowledge exam',
      resumeOrIntroduceExam,
    ),
    design: defineSimpleSubcommand(
      allowAll,
      'Take the design exam, in which the judge grades a design for your own load and budget',
      openDesignExam,
    ),
    status: defineSimpleSubcommand(
      allowAll,
      'View your progress toward the certificate',
      syncAndShowProgress,
    ),
    certificate: defineSimpleSubcommand(
      allowAll,
      'Get your certificate as an image and a signed file',
      showCertificate,
    ),
    verify: defineSubcommand({
      summary: 'Verify a certificate using its code or file',
      private: true,
      policy: allowAll,
      input: z.object({
        code: codeOption.optional(),
        file: z
          .string()
          .optional()
          .describe('The certificate’s .json or .png file')
          .meta({ chat: 'file', accepts: ACCEPTED_CERTIFICATE_FILES }),
      }),
      run: (input, context) => showVerification(input.code ?? '', context),
    }),
    revoke: defineSubcommand({
      summary: 'Revoke your certificate (administrators can revoke any certificate issued here)',
      private: true,
      policy: revokeCertificatePolicy,
      input: z.object({ code: codeOption }).meta({ title: 'Revoke a certificate' }),
      run: (input, context) => askToConfirmRevocation(input.code, context),
    }),
    satisfaction: defineSimpleSubcommand(
      adminsOnlyPolicy,
      'View learner satisfaction ratings (administrators only)',
      showSatisfactionReport,
    ),
    flags: defineSimpleSubcommand(
      adminsOnlyPolicy,
      'View candidates flagged for very fast or copied answers (administrators only)',
      showSuspectedCheating,
    ),
    reset: defineSubcommand({
      summary: 'Let a candidate retake the knowledge exam now (administrators only)',
      private: true,
      policy: adminsOnlyPolicy,
      input: z.object({ member: memberOption }).meta({ title: 'Allow a retake' }),
      run: ({ member }, context) => askToConfirmReset(member, context),
    }),
    extend: defineSubcommand({
      summary: 'Give a candidate extra time for the knowledge exam (administrators only)',
      private: true,
      policy: adminsOnlyPolicy,
      input: z
        .object({
          member: memberOption,
          minutes: z
            .number()
            .int()
            .min(0)
            .max(MAX_EXTRA_MINUTES)
            .describe('The total extra time, or 0 for none'),
        })
        .meta({ title: 'Give extra time' }),
      run: ({ member, minutes }, context) => setExtraTime(member, minutes, context),
    }),
  },
  endpoints: examEndpoints,
  actions: bindActionHandlers(examActions, {
    ...knowledgeExamHandlers,
    ...designTaskHandlers,
    ...certificateHandlers,
    reset: resetAttemptHandler,
    status: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => syncAndShowProgress(context),
    },
  }),
  async onTick(services) {
    await runExamTick(services);
    await refreshDifficultiesIfStale(services.store, services.now());
  },
});

export default assessCommand;
