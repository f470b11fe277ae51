/** The forms in which a solution is submitted or run. */

import type { ActionArgs } from '../../../bot/action-id.ts';
import type { ActionInteraction } from '../../../bot/command.ts';
import { getFormDraft } from '../../../bot/form-drafts.ts';
import { describeAcceptedFiles, type FileConstraints } from '../../../chat/attachments.ts';
import type { ChatUser, Form } from '../../../chat/index.ts';
import { MAX_SUBMISSION_CHARACTERS } from '../../../grader/index.ts';
import { getExerciseDraftName } from '../../../lib/drafts.ts';
import { exerciseActions } from '../actions.ts';
import type { ExerciseViewServices } from '../services.ts';
import { describeGradingLimits } from './grade.ts';

export const ACCEPTED_SUBMISSION_FILES: FileConstraints = {
  endings: ['.ts', '.js', '.mjs', '.java', '.txt'],
  largest: MAX_SUBMISSION_CHARACTERS,
};

export type SolutionInteraction = ActionInteraction<ActionArgs<typeof exerciseActions.hand>>;

/** An exercise has one draft in each language, and the forms open with the newest. */
export const listDraftNames = (exerciseId: string) =>
  ['typescript', 'java'].map((language) => getExerciseDraftName(exerciseId, language));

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

export const EMPTY_SOLUTION_MESSAGE = `Your submission was empty. Upload a file (${describeAcceptedFiles(ACCEPTED_SUBMISSION_FILES)}) or paste your code.`;

export function createSubmissionForm(
  { args: { exerciseId } }: SolutionInteraction,
  { grading }: ExerciseViewServices,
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
