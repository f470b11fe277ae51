import * as z from 'zod';
import {
  type ActionArgs,
  defineActions,
  integerArg,
  noArgs,
  starRatingArg,
  uniquenessTagArg,
} from '../../bot/action-id.ts';
import { crossFeatureActions } from '../../bot/links.ts';
import { INTERVIEW_STAGE_IDS } from '../../content/problems/index.ts';
import { behavioralActionSchemas } from './behavioral/actions.ts';

const interviewArgs = z.object({ interviewId: integerArg });
export type InterviewIdArgs = z.output<typeof interviewArgs>;

/** `stage` is the stage that the button leaves. Buttons from earlier versions have none. */
const nextStageArgs = interviewArgs.extend({ stage: z.enum(INTERVIEW_STAGE_IDS).optional() });

const meetingArgs = z.object({ meetingId: integerArg });
export type MeetingIdArgs = z.output<typeof meetingArgs>;

/** `levels` has one character per rubric dimension: a digit, or `-` if it was not scored, as in `3-21-`. */
const voteArgs = interviewArgs.extend({ levels: z.string().default('') });

const planArgs = z.object({ timezone: z.string().default('UTC'), problemId: z.string().default('') });

const ownActions = defineActions('mock', {
  /** `subject` identifies the question, which the form repeats. See `encodeQuestionSubject`. */
  answer: interviewArgs.extend({ problemId: z.string().default(''), subject: z.string().default('') }),
  said: interviewArgs,
  /** `option` is a letter, or a request such as `unsure`. `questionNumber` keeps an old button from answering a later question. */
  choose: interviewArgs.extend({
    questionNumber: integerArg,
    option: z.string().regex(/^(?:[A-J]|unsure|skip|rephrase|defer)$/),
  }),
  /** The form starts from the stored design if there is one, or else from the problem's starter. */
  draw: interviewArgs.extend({
    /** Buttons that were already posted have a value in this position. */
    unused: z.string().default(''),
    designId: z.string().optional(),
    problemId: z.string().optional(),
  }),
  /** No new message has this button, but those that were already posted must keep working. */
  drawing: interviewArgs,
  /** `draftHash` identifies the draft that the form opened with, if any. */
  drawn: interviewArgs.extend({ draftHash: z.string().optional() }),
  /** `adopt` submits a translation that was read back, and `correct` withdraws it. */
  adopt: interviewArgs.extend({ readbackId: z.string() }),
  correct: interviewArgs.extend({ readbackId: z.string() }),
  brief: interviewArgs.extend({ view: z.literal('details').optional() }),
  /** These show in private what a card leaves out: the status with every control, the last design and the fault run. */
  more: interviewArgs,
  verdict: interviewArgs,
  simulation: interviewArgs,
  hint: interviewArgs,
  next: nextStageArgs,
  reveal: interviewArgs,
  pause: interviewArgs,
  resume: interviewArgs,
  extend: interviewArgs,
  forgive: interviewArgs,
  end: interviewArgs,
  /** A select supplies the interview as its value instead. */
  card: interviewArgs.partial(),
  share: interviewArgs,
  reference: interviewArgs,
  /** A select supplies the stage as its value. Without one, the first stage with anything to review is shown. */
  review: interviewArgs,
  confirm: interviewArgs.extend({ stage: z.enum(INTERVIEW_STAGE_IDS) }),
  transcript: interviewArgs,
  run: z.object({ scenarioId: z.string(), preset: z.string().optional() }),
  join: interviewArgs.extend({ role: z.enum(['interviewer', 'observer']).default('interviewer') }),
  begin: interviewArgs,
  /** `kit` opens the interviewer guide. `guide` and `advance` are its own buttons, and update it in place. */
  kit: interviewArgs,
  guide: interviewArgs.extend({ page: integerArg.default(0), tag: uniquenessTagArg }),
  advance: nextStageArgs,
  ballot: interviewArgs,
  /** `dimensions` has one digit per rubric dimension that this person scores. */
  levels: interviewArgs.extend({ dimensions: z.string().default('') }),
  leveled: interviewArgs,
  vote: voteArgs,
  voted: voteArgs,
  debrief: interviewArgs,
  rate: interviewArgs.extend({ stars: starRatingArg }),
  self: interviewArgs,
  selfed: interviewArgs,
  rubric: noArgs,
  /** Works like `solo`. It is for buttons that are already in a public thread, and for those in old messages. */
  again: z.object({ problemId: z.string().optional() }),

  /** After the time zone is set, the flow continues with `next`, or else with pairing. */
  zone: z.object({ next: z.literal('schedule').optional() }),
  /** Prefills the availability form. Hours are letters, with `a` for midnight, and days are ISO weekday digits. */
  hours: z.object({
    workdayHours: z.string().default(''),
    weekendHours: z.string().default(''),
    daysOff: z.string().default(''),
    level: z.coerce.string<number>().default(''),
  }),
  wait: noArgs,
  unpair: noArgs,
  'again-with': meetingArgs,
  cannot: meetingArgs,
  off: meetingArgs,
  here: meetingArgs,
  swap: meetingArgs,
  /** A select supplies the problem as its value instead. */
  plan: planArgs,
  planned: planArgs,
  comes: meetingArgs.extend({ answer: z.enum(['yes', 'no']) }),
  design: meetingArgs,

  ...behavioralActionSchemas,
});

export const mockInterviewActions = { ...crossFeatureActions.mock, ...ownActions };

/** The parsed arguments of one `/mock` action. */
export type MockInterviewActionArgs<Name extends keyof typeof mockInterviewActions> = ActionArgs<
  (typeof mockInterviewActions)[Name]
>;
