/** The status line and buttons of an interview, and the reminder that repeats them. */

import { capitalize, formatCountWithNoun, MINUTE_MS, stripMarkdown, truncateAtWord } from '@quorum/util';
import { compact, takeRightWhile } from 'es-toolkit';
import { buildRatingPrompt } from '../../../bot/rating.ts';
import {
  type Button,
  type ButtonRole,
  buttons,
  footnote,
  type MessageBlock,
  markChatOnly,
  text,
} from '../../../chat/index.ts';
import type { Problem, Topic } from '../../../content/problems/index.ts';
import { APPLY_SIZES_LABEL, buildConfirmationButtons, type DesignSubmission } from '../../design/index.ts';
import { mockInterviewActions } from '../actions.ts';
import type { PushbackDismissal } from '../api.ts';
import { getSectionId, getTopic, SECTIONS } from '../rules/agenda.ts';
import { isLastTopic, listChecklist } from '../rules/checklist.ts';
import { getTimeLeft } from '../rules/clock.ts';
import {
  getDiscussion,
  getPosition,
  type InterviewState,
  isLedByQuorum,
  isTeamInterview,
} from '../rules/design.ts';
import type { InterviewControlAction } from '../rules/design-machine.ts';
import { formatPrompt, hasDesignTask, isBriefRevealed } from '../rules/design-transitions.ts';
import { canEnterFigures } from '../rules/estimates.ts';
import { canRequestTest } from '../rules/test-offer.ts';
import type { InterviewRecord, TranscriptLine } from '../store/interviews.ts';
import { requireInterviewProblem } from '../store/rounds.ts';

/** Builds what follows each turn of a solo interview: any choice that is open, the time left and the main controls. */
export function buildInterviewStatusBlocks(
  record: InterviewRecord,
  problem: Problem,
  now: number,
  { showsAll = false } = {},
): MessageBlock[] {
  const choices = [...buildReadbackButtons(record), ...buildStepChoices(record, problem, showsAll)];
  if (record.state.interviewer.kind === 'assistant' && !showsAll) return choices;
  return [
    ...choices,
    ...buildAgendaBlocks(record, problem, showsAll),
    markChatOnly(footnote(formatInterviewTimeLeft(record.state, now))),
    buildInterviewControls(record, problem, { showsAll }),
  ];
}

/** The agenda is behind More, except when the candidate chooses a deep dive. */
function buildAgendaBlocks(record: InterviewRecord, problem: Problem, showsAll: boolean): MessageBlock[] {
  const position = getPosition(record.state);
  if (showsAll) return [markChatOnly(buildAgendaSelect(record, problem))];
  if (position === 'hardest.topic-choice')
    return [buildAgendaSelect(record, problem, { isFirstChoice: true })];
  return [];
}

export function buildReadbackButtons({ id, state }: InterviewRecord): MessageBlock[] {
  const { awaiting } = state.design;
  if (awaiting.kind !== 'confirmation') return [];
  const args = { interviewId: id, readbackId: awaiting.id };
  const { adopt, correct, readback } = mockInterviewActions;
  return [{ ...buildConfirmationButtons(adopt.id(args), correct.id(args), readback.id(args)), role: 'turn' }];
}

function buildStepChoices(
  { id: interviewId, state }: InterviewRecord,
  problem: Problem,
  showsAll: boolean,
): MessageBlock[] {
  const { step, clock, design, topic } = state;
  if (clock.status !== 'running' || design.awaiting.kind === 'prediction') return [];
  if (step.kind === 'self-assessment') return buildTickControls(interviewId, getTopic(problem, topic));
  if (canEnterFigures(state, problem)) {
    const action = mockInterviewActions.figures.id({ interviewId, problemId: problem.id });
    return [
      { ...text('Put your numbers in **Enter my figures**. I can’t check them in a message.'), role: 'turn' },
      buttons({ action, label: 'Enter my figures', role: 'send' }),
    ];
  }
  if (getPosition(state) === 'design' && isLedByQuorum(state) && hasDesignTask(problem) && !showsAll)
    return [buttons(createButtonFactory(interviewId)('brief', 'Design brief'))];
  return [];
}

export const DISMISSALS: readonly { readonly reason: PushbackDismissal; readonly label: string }[] = [
  { reason: 'covered', label: 'Already covered' },
  { reason: 'not-applicable', label: 'Doesn’t apply' },
];

export const createDismissButtons = (
  { id: interviewId, state }: Pick<InterviewRecord, 'id' | 'state'>,
  name: 'dismiss' | 'guide-dismiss',
): Button[] =>
  DISMISSALS.map(({ reason, label }) => ({
    action: mockInterviewActions[name].id({ interviewId, reason, position: getPosition(state) }),
    label,
    role: 'turn',
  }));

/** Builds the list in which a candidate ticks their points during the interview. */
const buildTickControls = (interviewId: number, { id: topic, points }: Topic): MessageBlock[] =>
  points.length === 0
    ? []
    : [
        {
          kind: 'select',
          role: 'assessment',
          action: mockInterviewActions.assess.id({ interviewId, topic }),
          placeholder: 'Tick the points that you made',
          max: points.length,
          options: points.map(({ term }, index) => ({
            value: String(index),
            label: `${index + 1}. ${capitalize(term)}`,
          })),
        },
        buttons({
          action: mockInterviewActions.assess.id({ interviewId, topic, tag: 'none' }),
          label: 'None of these',
          role: 'turn',
        }),
      ];

/** Formats a status such as `Design · 7 minutes left in this section, 31 min overall`. */
export function formatInterviewTimeLeft(interview: InterviewState, now: number): string {
  const { title } = SECTIONS[getSectionId(interview)];
  const { clock } = interview;
  if (clock.status !== 'running') return `${title} · ${{ paused: 'Paused', over: 'Ended' }[clock.status]}`;
  const { sectionMs, totalMs } = getTimeLeft(clock, now);
  const totalMinutes = Math.ceil(totalMs / MINUTE_MS);
  const sectionMinutes = Math.min(totalMinutes, Math.ceil(sectionMs / MINUTE_MS));
  if (totalMinutes <= 0) return `${title} · Time is up`;
  return `${title} · ${sectionMinutes > 0 ? formatCountWithNoun(sectionMinutes, 'minute') : 'No time'} left in this section, ${totalMinutes} min overall`;
}

/** The actions that need only an interview's id. */
type ButtonName =
  | Exclude<InterviewControlAction, 'next'>
  | 'ask'
  | 'guide'
  | 'brief'
  | 'test'
  | 'more'
  | 'verdict'
  | 'leave'
  | 'alone'
  | 'card'
  | 'whiteboard'
  | 'compare'
  | 'quiz'
  | 'reference'
  | 'transcript';

const BUTTON_ROLES: Partial<Record<ButtonName, ButtonRole>> = {
  brief: 'chat-only',
  verdict: 'chat-only',
  whiteboard: 'chat-only',
  guide: 'chat-only',
  card: 'chat-only',
  extend: 'turn',
  pause: 'stop',
  end: 'stop',
  more: 'more',
};

export const createButtonFactory =
  (interviewId: number) =>
  (name: ButtonName, label: string): Button => ({
    action: mockInterviewActions[name].id({ interviewId }),
    label,
    role: BUTTON_ROLES[name],
  });

export const createFeedbackButton = ({ id, state }: InterviewRecord, label = 'Give feedback'): Button => ({
  action: mockInterviewActions.feedback.id({ interviewId: id, topic: state.focus && 'focus' }),
  label,
  role: 'interviewer-only',
});

/** `advance` is the same button in an interviewer's guide. */
export function createNextButton({ id, state }: InterviewRecord, name: 'next' | 'advance' = 'next'): Button {
  const action = mockInterviewActions[name].id({ interviewId: id, position: getPosition(state) });
  const role = isTeamInterview(state) ? 'next' : 'done';
  if (state.design.awaiting.kind === 'prediction') return { action, role, label: 'Show result' };
  return { action, role, label: isLastTopic(state) ? 'Finish' : 'Next topic' };
}

/** The room's Verdict panel has a button of its own for this. */
export const createResizeButtons = (interviewId: number, { id, verdict }: DesignSubmission): Button[] =>
  verdict.resizedDesign
    ? [
        {
          action: mockInterviewActions.resize.id({ interviewId, submissionId: id }),
          label: APPLY_SIZES_LABEL,
          role: 'chat-only',
        },
      ]
    : [];

export const createDesignButton = ({ id, state: { design } }: InterviewRecord, problem: Problem): Button => ({
  action: mockInterviewActions.draw.id({
    interviewId: id,
    unused: '-',
    designId: design.latest?.cacheId ?? '-',
    problemId: design.latest ? undefined : problem.id,
  }),
  label: design.latest ? 'Edit design' : 'Write it down',
  role: 'chat-only',
});

/** The form repeats the question only if Quorum asked it, because it doesn't know what anyone else did. */
export const createAnswerButton = ({ id, state }: InterviewRecord, problem: Problem): Button => ({
  action: mockInterviewActions.answer.id({
    interviewId: id,
    problemId: problem.id,
    position: isLedByQuorum(state) ? getPosition(state) : '-',
  }),
  label: 'Answer',
  role: 'chat-only',
});

const createDoneButton = ({ id, state }: InterviewRecord): Button => ({
  action: mockInterviewActions.done.id({ interviewId: id, position: getPosition(state) }),
  label: 'Done',
  style: 'primary',
  // In Requirements, most messages are questions, which must not end the topic.
  role: getPosition(state) === 'clarify' ? 'done' : 'send-or-skip',
});

const isAnswerExpected = ({ step, design }: InterviewState): boolean =>
  step.kind === 'question' || step.kind === 'pushback' || design.awaiting.kind === 'prediction';

const isWaitingForDone = (state: InterviewState): boolean => isLedByQuorum(state) && isAnswerExpected(state);

/** Builds a solo interview's row of buttons. Unless it `showsAll`, it has one way to answer, one to move on, and More. */
export function buildInterviewControls(
  record: InterviewRecord,
  problem: Problem,
  { showsAll = false } = {},
): MessageBlock {
  const { id, state } = record;
  const create = createButtonFactory(id);
  const end = create('end', 'End interview');
  const isAnswering = isAnswerExpected(state);
  const canDesign = isBriefRevealed(state, problem);
  const needsDone = isWaitingForDone(state);
  const isPredicting = state.design.awaiting.kind === 'prediction';
  // Only the candidate knows whether they found the colleague's bug, so saying so is the way on.
  const needsTick = getPosition(state) === 'design-review.self-assessment';
  // While a candidate who only talks answers a later question, the judge's button is behind More.
  const showsDesign =
    showsAll || !needsDone || getPosition(state) === 'design' || state.design.latest !== undefined;
  const done = needsDone && createDoneButton(record);
  // In the room, Done sends the answer, so a question that has none yet needs another way on.
  const needsSkip =
    record.channelRef.platform === 'page' &&
    done &&
    done.role === 'send-or-skip' &&
    state.step.kind === 'question' &&
    getDiscussion(state).answer === '';
  const showsNext = needsDone ? !isPredicting && (showsAll || needsSkip) : !needsTick;
  const showsAnswer = isAnswering && (showsAll || !canEnterFigures(state, problem));
  const controls: (Button | false)[] =
    state.clock.status === 'paused'
      ? [{ ...create('resume', 'Resume'), style: 'primary' }, end]
      : [
          done,
          showsAnswer && { ...createAnswerButton(record, problem), ...(!needsDone && { style: 'primary' }) },
          showsNext && createNextButton(record),
          canRequestTest(state, problem) && create('test', 'Test my design'),
          canDesign && showsDesign && createDesignButton(record, problem),
          ...(showsAll
            ? [
                isAnswering && !isPredicting && create('hint', 'Hint'),
                needsDone && create('ask', 'Ask'),
                ...(getPosition(state).endsWith('.pushback') ? createDismissButtons(record, 'dismiss') : []),
                canDesign && create('brief', 'Design brief'),
                create('whiteboard', 'Whiteboard'),
                create('pause', 'Pause'),
                end,
              ]
            : [create('more', 'More')]),
        ];
  return { ...buttons(...controls.filter((control) => control !== false)), role: 'interview-controls' };
}

/** Builds the buttons that follow an announcement about a time limit or downtime. */
export function buildTimeAlertButtons(record: InterviewRecord): MessageBlock {
  const create = createButtonFactory(record.id);
  return record.state.clock.downtimeMs > 0
    ? buttons({ ...create('forgive', 'Restore lost time'), style: 'primary' }, create('pause', 'Pause'))
    : buttons(
        isWaitingForDone(record.state) ? createDoneButton(record) : createNextButton(record),
        create('extend', 'Add 5 minutes'),
        create('end', 'End interview'),
      );
}

export const buildInterviewEndBlocks = (id: number): MessageBlock[] => [
  buttons({ ...createButtonFactory(id)('card', 'My debrief'), style: 'primary' }),
  ...buildInterviewRatingPrompt(id),
];

export const buildInterviewRatingPrompt = (interviewId: number): MessageBlock[] =>
  buildRatingPrompt('As the candidate, how useful did you find this interview?', (stars) =>
    mockInterviewActions.rate.id({ interviewId, stars }),
  );

/** Slack allows an option's label 75 characters. */
const MAX_TITLE_LENGTH = 70;
const MARKS = { current: '→', done: '✓', open: '○' };

/**
 * @param options.isForInterviewer For the guide, where a choice sends a fresh one. See `listChecklist`.
 * @param options.isFirstChoice Lists only the deep dives.
 */
export function buildAgendaSelect(
  { id: interviewId, state }: Pick<InterviewRecord, 'id' | 'state'>,
  problem: Problem,
  { isForInterviewer = false, isFirstChoice = false } = {},
): MessageBlock {
  return {
    kind: 'select',
    role: 'turn',
    action: mockInterviewActions[isForInterviewer ? 'guide-go-to' : 'go-to'].id({ interviewId }),
    placeholder: isFirstChoice ? 'Choose a deep dive' : 'Go to a topic',
    options: listChecklist(state, problem, { isForInterviewer })
      .filter(({ id }) => !isFirstChoice || state.deepDives.includes(id))
      .map(({ id, title, status }) => ({
        value: id,
        label: `${MARKS[status]} ${truncateAtWord(stripMarkdown(title), MAX_TITLE_LENGTH)}`,
      })),
  };
}

/** A reminder keeps Done within reach, and about this many messages push the buttons off a phone's screen. */
const MESSAGES_PER_REMINDER = 6;

/** The first message since Quorum last spoke gets a reminder, and so does every sixth one after it. */
export const isReminderDue = (transcript: readonly TranscriptLine[]): boolean =>
  takeRightWhile(transcript, ({ speaker }) => speaker === 'candidate').length % MESSAGES_PER_REMINDER === 1;

/** Acknowledges a message and repeats the controls. This is no part of the transcript. */
export function buildReminder(record: InterviewRecord, now: number): MessageBlock[] {
  const { state } = record;
  const problem = requireInterviewProblem(record);
  const controls = buildInterviewStatusBlocks(record, problem, now);
  if (getPosition(state).endsWith('.topic-choice')) return [text(formatPrompt(state, problem)), ...controls];
  if (!getPosition(state).endsWith('.self-assessment'))
    return [
      markChatOnly(footnote('I’m listening. Press Done when you’ve finished.')),
      markChatOnly(footnote('For a hint, a fact or another topic, press More.')),
      ...controls,
    ];
  const sentences = compact([
    'I kept that with your answer. I can’t judge prose, but any approach that achieves a point counts.',
    isBriefRevealed(state, problem) && 'To find out whether your design works, write it down for the judge.',
    formatPrompt(state, problem),
  ]);
  return [text(sentences.join(' ')), ...controls];
}
