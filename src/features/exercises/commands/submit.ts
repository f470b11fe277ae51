/** Handles submissions: grading with progress updates, and reopening a failing run. */

import { type AuthorizationPolicy, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { saveChatDraftOrWarn } from '../../../bot/form-drafts.ts';
import { readTextAttachment } from '../../../chat/attachments.ts';
import { appendBlocks, privateReply, type Reply, reply, text } from '../../../chat/index.ts';
import { getCurrentRequester } from '../../../chat/request-context.ts';
import { type CodingExercise, loadExercise } from '../../../grader/index.ts';
import { detectSubmissionLanguage, type SubmittedCode } from '../../../grader/language.ts';
import { looksLikeLocalGradeToken } from '../../../grader/submission-code.ts';
import { getExerciseDraftName } from '../../../lib/drafts.ts';
import {
  cacheSolutionForms,
  gradeAndRecordSubmission,
  runExample,
  saveLocalGrade,
  traceFailure,
} from '../flows/submissions.ts';
import type { ExerciseContext, ExerciseServices } from '../services.ts';
import { renderSubmitPrompt } from '../views/exercise.ts';
import {
  ACCEPTED_SUBMISSION_FILES,
  EMPTY_SOLUTION_MESSAGE,
  type SolutionInteraction,
} from '../views/forms.ts';
import {
  ERASED_DURING_GRADING_NOTICE,
  loadFailedRun,
  NOT_REPRODUCIBLE_MESSAGE,
  renderBundledSolutionGrade,
  renderExampleRun,
  renderFailedRunReplay,
  renderGrade,
  renderGradingProgress,
  renderGradingStarted,
  renderTraceFile,
} from '../views/grade.ts';
import { renderLocalGrade, renderLocalJavaInstructions } from '../views/local-grading.ts';

export async function runSubmittedExample(
  form: SolutionInteraction,
  context: ExerciseContext,
): Promise<Reply> {
  const exercise = await loadExercise(form.args.exerciseId);
  const { source, language, warning } = await saveSolutionAsDraft(exercise, context, form);
  if (source.trim() === '') throw new UserError(EMPTY_SOLUTION_MESSAGE);
  if (language === 'java' && (await context.grading.getJavaUnavailableReason()))
    return appendBlocks(renderLocalJavaInstructions(exercise, source), warning);
  return privateReply(
    ...renderExampleRun(exercise, source, await runExample(exercise, { source, language }, context)),
    ...warning,
  );
}

/** Reads the code and makes it the account's draft. An uploaded file takes precedence over pasted code. */
async function saveSolutionAsDraft(
  { id }: CodingExercise,
  context: ExerciseContext,
  form?: SolutionInteraction,
) {
  const file = await readTextAttachment(context.files.file, ACCEPTED_SUBMISSION_FILES);
  const source = file?.text ?? (form ? getFormFieldValue(form, 'source') : '');
  const language = detectSubmissionLanguage(source, file?.name);
  const warning =
    source.trim() === '' || looksLikeLocalGradeToken(source)
      ? []
      : await saveChatDraftOrWarn(
          getExerciseDraftName(id, language),
          source,
          file ? undefined : form?.args.draftHash,
          context,
        );
  return { source, language, fileName: file?.name, warning };
}

/** Grades a solution sent with the command or through `form`. */
export async function gradeSubmittedSolution(
  id: string,
  context: ExerciseContext,
  form?: SolutionInteraction,
): Promise<Reply> {
  const exercise = await loadExercise(id);
  const { source, language, fileName, warning } = await saveSolutionAsDraft(exercise, context, form);
  if (looksLikeLocalGradeToken(source)) return recordLocalGrade(exercise, source, context);
  if (language === 'java' && (await context.grading.getJavaUnavailableReason()))
    return appendBlocks(renderLocalJavaInstructions(exercise, source), warning);
  if (source.trim() !== '')
    return appendBlocks(await gradeSubmission(exercise, { source, language }, fileName, context), warning);
  if (form) throw new UserError(EMPTY_SOLUTION_MESSAGE);
  await cacheSolutionForms(id, context);
  return privateReply(...renderSubmitPrompt(exercise));
}

async function gradeSubmission(
  exercise: CodingExercise,
  code: SubmittedCode,
  uploadedName: string | undefined,
  context: ExerciseContext,
): Promise<Reply> {
  const { onProgress } = getCurrentRequester();
  const { source, language } = code;
  const outcome = await gradeAndRecordSubmission(exercise, code, context, {
    onStart: (otherCount) => onProgress?.(renderGradingStarted(exercise, context.grading.limits, otherCount)),
    onProgress: (progress) => onProgress?.(renderGradingProgress(exercise, progress, source)),
  });
  const { grade } = outcome;
  if (outcome.status === 'published')
    return privateReply(...renderBundledSolutionGrade(exercise, grade, source));
  if (outcome.status === 'erased') return privateReply(text(ERASED_DURING_GRADING_NOTICE));
  const trace = outcome.scored.hasUnlockedStage ? [] : await traceFailure(code, grade, context);
  // The name appears in a shell command, so an unusual one is replaced.
  const defaultName = language === 'java' ? 'Solution.java' : 'solution.ts';
  const fileName = uploadedName && /^\w[\w.-]{0,60}$/.test(uploadedName) ? uploadedName : defaultName;
  return privateReply(...renderGrade(exercise, grade, source, outcome.scored, { trace, fileName }));
}

/** Shows the failing run of an attempt to anyone who has the attempt's id. Only its author sees what the code printed. */
export async function showFailedAttemptRun(
  id: string,
  context: ExerciseContext,
  step?: number,
): Promise<Reply> {
  const { exercise, attempt, code, run } = await loadFailedRun(id, context);
  const hidesOutput = attempt.learner !== context.learner.id;
  const rendered = await context.grading.replay({ ...code, ...run, step, hidesOutput });
  if (!rendered) throw new UserError(NOT_REPRODUCIBLE_MESSAGE);
  return reply(...renderFailedRunReplay(exercise, attempt, rendered));
}

/** A failing run's ID is meant to be shared, but its trace has the author's printed output and stack frames. */
export const attemptAuthorPolicy: AuthorizationPolicy<
  ExerciseServices,
  { readonly args: { readonly attemptId: string } }
> = {
  audienceDescription: 'the person who submitted the solution',
  async check({ args }, { store, learner }) {
    if ((await store.exerciseAttempts.get(args.attemptId))?.learner !== learner.id)
      throw new UserError(
        'Only the author of a solution can download its trace, and only while the run is saved.',
      );
  },
};

export async function sendFailedAttemptTrace(id: string, services: ExerciseServices): Promise<Reply> {
  const { code, run } = await loadFailedRun(id, services);
  const trace = await services.grading.trace(code, run);
  if (trace.at(-1)?.kind !== 'failure') throw new UserError(NOT_REPRODUCIBLE_MESSAGE);
  return privateReply(renderTraceFile(code.exercise, trace));
}

export const recordLocalGrade = async (
  exercise: CodingExercise,
  submissionCode: string,
  context: ExerciseContext,
): Promise<Reply> => renderLocalGrade(exercise, await saveLocalGrade(exercise, submissionCode, context));
