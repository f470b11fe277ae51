/** Handles Java, which not every deployment can run, and grades computed on the learner's own machine. */

import { formatCountWithNoun } from '@quorum/util';
import {
  buttons,
  code,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import type { CodingExercise } from '../../../grader/index.ts';
import { loadJavaExerciseFiles } from '../../../grader/java/files.ts';
import { exerciseActions } from '../actions.ts';
import type { ScoredAttempt } from '../rules/attempts.ts';
import type { ExerciseViewContext } from '../services.ts';
import { createFileBlock, createSubmitButton } from './exercise.ts';
import { LOCAL_GRADE_NOTICE } from './progress.ts';

const renderLocalInstructions = (id: string, name: string): MessageBlock[] => [
  text(
    'This server can’t run Java, so you’ll need to grade your solution locally. Install Quorum and JDK 17 or later, and run this command (in a clone, `quorum` is `npm run quorum --`):',
  ),
  code(`quorum grade ${id} ${name}`),
  text('The grader prints a submission code at the end. Choose *Submit* and paste the code into the form.'),
  footnote(LOCAL_GRADE_NOTICE),
];

export async function renderJavaStarter(
  { id }: CodingExercise,
  { grading }: ExerciseViewContext,
): Promise<Reply> {
  const java = loadJavaExerciseFiles(id);
  return privateReply(
    text(
      "Write your solution in Java 17, using the same handlers and actions as in TypeScript. Messages are records, so `{ type: 'Call', id }` becomes `record Call(long id)`.",
    ),
    createFileBlock(java.name, java.starter, 'Starter code'),
    ...((await grading.getJavaUnavailableReason()) ? renderLocalInstructions(id, java.name) : []),
    buttons(createSubmitButton(id)),
  );
}

/** The reply includes the submitted source as a file, because the learner may have typed it into the form. */
export function renderLocalJavaInstructions({ id }: CodingExercise, source: string): Reply {
  const { name } = loadJavaExerciseFiles(id);
  return privateReply(
    ...renderLocalInstructions(id, name),
    createFileBlock(name, source, 'Your submission'),
    buttons(createSubmitButton(id)),
  );
}

export function renderLocalGrade(
  exercise: CodingExercise,
  { attempt, hasUnlockedStage, keptPassNotice }: ScoredAttempt,
): Reply {
  const { passedStageIds: done, passedRunCount: passed, runCount: seeds } = attempt;
  const isSolved = attempt.verdict === 'pass';
  return privateReply(
    heading(
      `${exercise.title}: ${isSolved ? 'solved' : `${done.length} of ${formatCountWithNoun(exercise.stages.length, 'stage')}`} (graded locally)`,
    ),
    text(
      `According to your submission code, ${passed.toLocaleString('en-US')} of ${formatCountWithNoun(seeds, 'run')} passed.${hasUnlockedStage && !isSolved ? ` Stage ${done.length + 1} is unlocked.` : ''}`,
    ),
    ...(keptPassNotice ? [text(keptPassNotice)] : []),
    footnote(LOCAL_GRADE_NOTICE),
    buttons(
      isSolved
        ? { action: exerciseActions.list.id(), label: 'More exercises' }
        : { action: exerciseActions.open.id({ exerciseId: exercise.id }), label: 'Show exercise' },
    ),
  );
}
