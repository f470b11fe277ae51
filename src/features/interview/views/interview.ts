/** The status line and buttons of an interview. */

import { formatCountWithNoun, MINUTE_MS } from '@quorum/util';
import { buildRatingPrompt } from '../../../bot/rating.ts';
import {
  type Button,
  buttons,
  footnote,
  type MessageBlock,
  markChatOnly,
  text,
} from '../../../chat/index.ts';
import { INTERVIEW_STAGE_IDS, type Problem } from '../../../content/problems/index.ts';
import { OPTION_LETTERS } from '../../../content/questions/index.ts';
import { buildConfirmationButtons } from '../../design/index.ts';
import { mockInterviewActions } from '../actions.ts';
import { getChoiceQuestion, type QuestionContext } from '../conversation/questions.ts';
import { getTaskId } from '../design/task.ts';
import {
  asksForDesign,
  canDeferQuestion,
  getInterviewTimeLeft,
  getQuestionPointId,
  type InterviewState,
  type OpenInterviewQuestion,
} from '../interview.ts';
import { INTERVIEW_STAGES } from '../stages.ts';
import type { InterviewControlAction } from '../state-machine.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { canEnterDesign, findOpenReadback, isOnFollowUp } from '../submissions.ts';

/** Builds the buttons for the open question's options, the time left, and the buttons for every other move. */
export function buildInterviewStatusBlocks(
  record: InterviewRecord,
  problem: Problem,
  now: number,
): MessageBlock[] {
  return [
    ...buildReadbackButtons(record, problem),
    ...buildOptionButtons(record, problem),
    markChatOnly(footnote(formatInterviewTimeLeft(record.state, now))),
    buildInterviewControls(record, problem),
  ];
}

export function buildReadbackButtons({ id, state }: InterviewRecord, problem: Problem): MessageBlock[] {
  const readback = findOpenReadback(state, problem);
  if (!readback) return [];
  const args = { interviewId: id, readbackId: readback.id };
  return [
    buildConfirmationButtons(mockInterviewActions.adopt.id(args), mockInterviewActions.correct.id(args)),
  ];
}

function buildOptionButtons({ id, state }: InterviewRecord, problem: Problem): MessageBlock[] {
  if (state.clock.status !== 'running') return [];
  const { openQuestion } = state;
  const question =
    openQuestion?.kind === 'estimate' ? openQuestion.unclearAnswer : getChoiceQuestion(state, problem);
  const createButton = (option: string, label = option): Button => ({
    action: mockInterviewActions.choose.id({
      interviewId: id,
      questionNumber: state.askedQuestionKeys.length,
      option,
    }),
    label,
    ...(option === label && { style: 'primary' }),
  });
  const options = question
    ? [
        ...question.options.map((_, i) => createButton(OPTION_LETTERS.charAt(i))),
        createButton('unsure', 'Not sure'),
      ]
    : [];
  // After a message that was not understood, these say what the candidate may have meant.
  const wasMisunderstood = state.reminderCount !== undefined;
  const canSkip = !question && state.stage !== 'clarify' && (wasMisunderstood || asksForDesign(openQuestion));
  const requests = [
    ...(canSkip ? [createButton('skip', 'Skip question')] : []),
    ...(wasMisunderstood ? [createButton('rephrase', 'Rephrase')] : []),
    ...(wasMisunderstood && canDeferQuestion(state) ? [createButton('defer', 'Come back to it')] : []),
  ];
  return [options, requests].flatMap((row) => (row.length > 0 ? buttons(...row) : []));
}

/**
 * A form must open without a database query, so its button carries what is needed to word the question: the
 * stage, the type of question, the positions of its point and estimate, the seed, and an estimate's variant.
 */
function encodeQuestionSubject({ stage, openQuestion, seed }: InterviewState, { rubric }: Problem): string {
  const position = rubric.points.findIndex(({ id }) => id === getQuestionPointId(openQuestion));
  return [
    stage,
    openQuestion?.kind ?? '',
    position,
    openQuestion && 'index' in openQuestion ? openQuestion.index : 0,
    seed,
    ...(openQuestion?.kind === 'estimate' && openQuestion.variant ? [openQuestion.variant] : []),
  ].join('.');
}

/** Reverses `encodeQuestionSubject`. Whatever it cannot decode falls back to the stage's opening question. */
export function decodeQuestionSubject(subject: string, problem: Problem | undefined): QuestionContext {
  const [stageId, about, position, index, seed, variant] = subject.split('.');
  const point = problem?.rubric.points[Number(position)]?.id;
  const questions: OpenInterviewQuestion[] = [
    ...(['tables', 'design', 'follow-up', 'prediction', 'twist', 'principle'] as const).map((type) => ({
      kind: type,
    })),
    { kind: 'probe', probe: '' },
    ...(point === undefined
      ? []
      : (['point', 'check', 'estimate'] as const).map(
          (type) =>
            ({
              kind: type,
              point,
              ...(type === 'estimate' && { index: Number(index), variant: Number(variant) || 0 }),
            }) as OpenInterviewQuestion,
        )),
  ];
  return {
    stage: INTERVIEW_STAGE_IDS.find((id) => id === stageId) ?? INTERVIEW_STAGE_IDS[0],
    seed: Math.abs(Math.trunc(Number(seed))) || 0,
    openQuestion: questions.find((question) => question.kind === about),
  };
}

/** Formats a status such as `High-level design · 7 minutes left in this section, 31 min overall`. */
export function formatInterviewTimeLeft(interview: InterviewState, now: number): string {
  const { title } = INTERVIEW_STAGES[interview.stage];
  if (interview.clock.status === 'waiting') return `${title} · The timer hasn’t started`;
  if (interview.clock.status === 'paused') return `${title} · Paused`;
  const timeLeft = getInterviewTimeLeft(interview, now);
  const stageMinutes = Math.ceil(timeLeft.stageMs / MINUTE_MS);
  const totalMinutes = Math.ceil(timeLeft.totalMs / MINUTE_MS);
  if (totalMinutes <= 0) return `${title} · Time is up`;
  return `${title} · ${stageMinutes > 0 ? formatCountWithNoun(stageMinutes, 'minute') : 'No time'} left in this section, ${totalMinutes} min overall`;
}

/** The actions that need only an interview's id. */
type ButtonName =
  | InterviewControlAction
  | 'kit'
  | 'brief'
  | 'more'
  | 'verdict'
  | 'simulation'
  | 'ballot'
  | 'debrief'
  | 'review'
  | 'card'
  | 'share'
  | 'reference'
  | 'transcript';

export const createButtonFactory =
  (interviewId: number) =>
  (name: ButtonName, label: string): Button => ({
    action: mockInterviewActions[name].id({ interviewId }),
    label,
  });

export const createNextButton = (interviewId: number, { stage }: InterviewState): Button => ({
  action: mockInterviewActions.next.id({ interviewId, stage }),
  label: 'Next section',
});

/** Builds the row of buttons that ends every question and the notice of a pause. */
export const buildInterviewControls = (record: InterviewRecord, problem: Problem): MessageBlock => ({
  kind: 'buttons',
  role: 'interview-controls',
  buttons: buildInterviewButtons(record, problem),
});

export const createDesignButton = ({ id, state }: InterviewRecord, problem: Problem): Button => ({
  action: mockInterviewActions.draw.id({
    interviewId: id,
    unused: '-',
    designId: state.designId ?? '-',
    problemId: state.design === undefined || isOnFollowUp(state) ? getTaskId(state, problem) : undefined,
  }),
  label: state.design === undefined ? 'Enter design' : 'Edit design',
});

export const createAnswerButton = ({ id, state }: InterviewRecord, problem: Problem): Button => ({
  action: mockInterviewActions.answer.id({
    interviewId: id,
    problemId: problem.id,
    subject: encodeQuestionSubject(state, problem),
  }),
  label: 'Answer',
});

export function buildInterviewButtons(record: InterviewRecord, problem: Problem): Button[] {
  const { id, state } = record;
  const createButton = createButtonFactory(id);
  if (state.clock.status === 'paused')
    return [{ ...createButton('resume', 'Resume'), style: 'primary' }, createButton('end', 'End interview')];
  const needsDesign = asksForDesign(state.openQuestion);
  return [
    {
      ...createAnswerButton(record, problem),
      ...(!needsDesign && !getChoiceQuestion(state, problem) && { style: 'primary' }),
    },
    createButton('hint', 'Hint'),
    ...(canEnterDesign(state, problem)
      ? [
          { ...createDesignButton(record, problem), ...(needsDesign && { style: 'primary' as const }) },
          createButton('brief', 'Design brief'),
        ]
      : []),
    createNextButton(id, state),
    createButton('pause', 'Pause'),
    createButton('end', 'End interview'),
  ];
}

/** Builds the buttons that follow an announcement about a time limit or downtime. */
export function buildTimeAlertButtons({ id, state }: InterviewRecord): MessageBlock {
  const createButton = createButtonFactory(id);
  return state.downtimeMs !== undefined
    ? buttons(
        { ...createButton('forgive', 'Restore lost time'), style: 'primary' },
        createButton('pause', 'Pause'),
      )
    : buttons(
        { ...createNextButton(id, state), style: 'primary' },
        createButton('extend', 'Add 5 minutes'),
        createButton('end', 'End interview'),
      );
}

export const buildInterviewEndBlocks = (
  { id, state }: InterviewRecord,
  replyText: string,
): MessageBlock[] => [
  text(replyText),
  footnote('Your scorecard is private unless you share it.'),
  buttons(
    { action: mockInterviewActions.card.id({ interviewId: id }), label: 'My scorecard', style: 'primary' },
    { action: mockInterviewActions.share.id({ interviewId: id }), label: 'Share scorecard' },
    { action: mockInterviewActions.reference.id({ interviewId: id }), label: 'Model answer' },
    { action: mockInterviewActions.again.id({ problemId: state.problem }), label: 'Retry this problem' },
  ),
  ...buildInterviewRatingPrompt(id),
];

export const buildInterviewRatingPrompt = (interviewId: number): MessageBlock[] =>
  buildRatingPrompt('As the candidate, how useful did you find this interview?', (stars) =>
    mockInterviewActions.rate.id({ interviewId, stars }),
  );
