/** Handles submissions: the form, grading with progress updates, and reopening a failing run. */

import type { ActionArgs } from '../../../bot/action-id.ts';
import type { AuthorizationPolicy } from '../../../bot/command.ts';
import { type ActionInteraction, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { getFormDraft, refreshFormDraft, saveChatDraftOrWarn } from '../../../bot/form-drafts.ts';
import {
  describeAcceptedFiles,
  type FileConstraints,
  readTextAttachment,
} from '../../../chat/attachments.ts';
import {
  appendBlocks,
  type ChatUser,
  type Form,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import { getCurrentRequester } from '../../../chat/request-context.ts';
import {
  type CodingExercise,
  getFailingRun,
  loadExercise,
  MAX_SUBMISSION_CHARACTERS,
  type SubmissionGrade,
} from '../../../grader/index.ts';
import { detectSubmissionLanguage, type SubmittedCode } from '../../../grader/language.ts';
import type { RunTraceLine } from '../../../grader/run-trace.ts';
import { looksLikeLocalGradeToken } from '../../../grader/submission-code.ts';
import { getExerciseDraftName } from '../../../lib/drafts.ts';
import { exerciseActions } from '../actions.ts';
import type { ExerciseContext, ExerciseServices } from '../services.ts';
import {
  ERASED_DURING_GRADING_NOTICE,
  gradeAndRecordSubmission,
  loadFailedRun,
  NOT_REPRODUCIBLE_MESSAGE,
  runExample,
} from '../submissions.ts';
import {
  describeGradingLimits,
  renderBundledSolutionGrade,
  renderExampleRun,
  renderFailedRunReplay,
  renderGrade,
  renderGradingProgress,
  renderGradingStarted,
  renderTraceFile,
} from './grade-message.ts';
import { recordLocalGrade, renderLocalJavaInstructions } from './local-grading.ts';
import { renderSubmitPrompt } from './view.ts';

export const ACCEPTED_SUBMISSION_FILES: FileConstraints = {
  endings: ['.ts', '.js', '.mjs', '.java', '.txt'],
  largest: MAX_SUBMISSION_CHARACTERS,
};

type SolutionInteraction = ActionInteraction<ActionArgs<typeof exerciseActions.hand>>;

/** An exercise has one draft in each language, and the forms open with the newest. */
const listDraftNames = (exerciseId: string) =>
  ['typescript', 'java'].map((language) => getExerciseDraftName(exerciseId, language));

/** Call this before showing a button that opens one of the forms. */
export async function prepareSolutionForms(exerciseId: string, context: ExerciseContext): Promise<void> {
  for (const name of listDraftNames(exerciseId)) await refreshFormDraft(context.learner.id, name, context);
}

const createSolutionFields = (draftText: string | undefined): Form['fields'] => [
  { kind: 'file', name: 'file', label: 'Upload a file', accepts: ACCEPTED_SUBMISSION_FILES },
  {
    kind: 'paragraph',
    name: 'source',
    label: 'Or paste your code',
    maxLength: MAX_SUBMISSION_CHARACTERS,
    value: draftText,
  },
];

const EMPTY_SOLUTION_MESSAGE = `Your submission was empty. Upload a file (${describeAcceptedFiles(ACCEPTED_SUBMISSION_FILES)}) or paste your code.`;

export function createSubmissionForm(
  { args: { exerciseId } }: SolutionInteraction,
  { grading }: ExerciseServices,
  user: ChatUser,
): Form {
  const draft = getFormDraft(user, ...listDraftNames(exerciseId));
  return {
    action: exerciseActions.hand.id({ exerciseId, draftHash: draft?.hash }),
    title: 'Submit your solution',
    about: `Your solution to \`${exerciseId}\` will be tested in ${describeGradingLimits(grading.limits)}. Other learners can’t see your code.`,
    submit: 'Run tests',
    fields: createSolutionFields(draft?.text),
  };
}

export function createExampleForm(
  { args: { exerciseId } }: SolutionInteraction,
  _services: unknown,
  user: ChatUser,
): Form {
  const draft = getFormDraft(user, ...listDraftNames(exerciseId));
  return {
    action: exerciseActions.run.id({ exerciseId, draftHash: draft?.hash }),
    title: 'Run an example',
    about: 'See what your code does in one run. It doesn’t count as an attempt.',
    submit: 'Run',
    fields: createSolutionFields(draft?.text),
  };
}

export async function runSubmittedExample(
  form: SolutionInteraction,
  context: ExerciseContext,
): Promise<Reply> {
  const exercise = await loadExercise(form.args.exerciseId);
  const { source, language, warning } = await readAndSaveSolution(exercise, context, form);
  if (source.trim() === '') throw new UserError(EMPTY_SOLUTION_MESSAGE);
  if (language === 'java' && (await context.grading.getJavaUnavailableReason()))
    return appendBlocks(renderLocalJavaInstructions(exercise, source), warning);
  return privateReply(
    ...renderExampleRun(exercise, source, await runExample(exercise, { source, language }, context)),
    ...warning,
  );
}

/** Reads the code and makes it the account's draft. An uploaded file takes precedence over pasted code. */
async function readAndSaveSolution(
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
  const { source, language, fileName, warning } = await readAndSaveSolution(exercise, context, form);
  if (looksLikeLocalGradeToken(source)) return recordLocalGrade(exercise, source, context);
  if (language === 'java' && (await context.grading.getJavaUnavailableReason()))
    return appendBlocks(renderLocalJavaInstructions(exercise, source), warning);
  if (source.trim() !== '')
    return appendBlocks(await gradeSubmission(exercise, { source, language }, fileName, context), warning);
  if (form) throw new UserError(EMPTY_SOLUTION_MESSAGE);
  await prepareSolutionForms(id, context);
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

/** The result is worth sending without its trace, so a busy grader or a canceled request yields no lines. */
async function traceFailure(
  code: SubmittedCode,
  grade: SubmissionGrade,
  { grading }: ExerciseServices,
): Promise<readonly RunTraceLine[]> {
  const run = getFailingRun(grade);
  if (!run) return [];
  return grading.trace({ ...code, exercise: grade.exercise }, run).catch((error: unknown) => {
    if (error instanceof UserError || getCurrentRequester().signal?.aborted) return [];
    throw error;
  });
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
