/** The IDs of every button, menu and form of `/mock`. `commands/index.ts` binds each to its policy and its handler. */

import * as z from 'zod';
import {
  type ActionArgs,
  defineActions,
  integerArg,
  noArgs,
  starRatingArg,
  uniquenessTagArg,
} from '../../bot/action-id.ts';
import type { ActionInteraction } from '../../bot/command.ts';
import { createSubcommandButton } from '../../bot/command-buttons.ts';
import { answerPageArgs, crossFeatureActions } from '../../bot/links.ts';
import type { Button } from '../../chat/index.ts';
import { INTERVIEW_LEVELS } from '../../content/problems/index.ts';
import { ROUND_CONTROLS } from './rules/behavioral-machine.ts';

const roundArgs = z.object({ roundId: integerArg });
/** `topic` is set if the round has a focus, which a form can't look up. See `addFocusQuestion`. */
const feedbackArgs = { topic: z.literal('focus').optional() };
const moveArgs = roundArgs.extend({ step: integerArg, control: z.enum(ROUND_CONTROLS) });

export const behavioralActions = defineActions('mock', {
  /** A form opens without a database query, so the button carries what is needed to repeat the question. */
  'star-answer': roundArgs.extend({
    storyIndex: integerArg.default(0),
    questionId: z.string().default(''),
    level: integerArg.pipe(z.literal(INTERVIEW_LEVELS)).default(3),
    followUp: z.string().default(''),
  }),
  'star-move': moveArgs,
  /** The `end` control only asks, and this confirms it. */
  'star-end': roundArgs,
  /** Moves the round to a direct message. */
  'star-private': roundArgs,
  'star-join': roundArgs,
  'star-leave': roundArgs,
  /** Shows the round's status and every control in private. */
  'star-more': roundArgs,
  /** `star-guide` opens the partner guide. `star-refresh` and `star-steer` are its own buttons. */
  'star-guide': roundArgs,
  'star-refresh': roundArgs.extend({ view: z.literal('full').optional() }),
  'star-steer': moveArgs,
  'star-feedback': roundArgs.extend(feedbackArgs),
  /** Opens the debrief or, with a `view` or a later `page`, that story. A select supplies the round, or else the row. */
  'star-summary': roundArgs
    .partial()
    .extend({ page: integerArg.default(0), view: z.enum(['checklist']).optional() }),
  /** The select's values are the ids of the criteria that the story meets. */
  'star-assess': roundArgs.extend({ page: integerArg.default(0), tag: uniquenessTagArg }),
  /** Asks the language model about the round. */
  'star-ask': roundArgs,
});

const lobbyArgs = z.object({ lobbyId: integerArg });
/** `confirmedAt` is the booked time that the candidate has agreed to give up. */
const startArgs = lobbyArgs.extend({ confirmedAt: integerArg.optional() });

/** Only a submitted form has `placeKey`, which identifies the place to meet that it opened with. */
const proposalArgs = { timezone: z.string(), placeKey: z.string().optional() };

/** A select supplies the round or the level as its value. */
export const lobbyActions = defineActions('mock', {
  'lobby-more': lobbyArgs,
  'lobby-round': lobbyArgs,
  'lobby-level': lobbyArgs,
  'lobby-problem': lobbyArgs,
  /** Without a problem, it takes the question from the form that `lobby-question` opens. */
  'lobby-pick': lobbyArgs.extend({ problemId: z.string().optional() }),
  'lobby-question': lobbyArgs,
  /** Lists the team's own questions. A select supplies the chosen one as its value. */
  'lobby-team': lobbyArgs.extend({ page: integerArg.default(0) }),
  /** These show the card, and where to meet, in private. */
  'lobby-show': lobbyArgs,
  'lobby-place': lobbyArgs,
  'lobby-join': lobbyArgs,
  'lobby-leave': lobbyArgs,
  'lobby-start': startArgs,
  'lobby-alone': startArgs,
  'lobby-split': lobbyArgs,
  'lobby-keep': lobbyArgs,
  /** `lobby-time` asks for a time zone if it must, and then offers the form that `lobby-propose` opens and handles. */
  'lobby-time': lobbyArgs,
  'lobby-zone': lobbyArgs,
  'lobby-propose': lobbyArgs.extend(proposalArgs),
  /** `at` is the proposed time, so an old button can't accept a newer proposal. */
  'lobby-accept': lobbyArgs.extend({ at: integerArg }),
  /** Leaves from a notice. A candidate confirms with `lobby-cancel`. */
  'lobby-withdraw': lobbyArgs,
  'lobby-cancel': lobbyArgs,
});

const pairArgs = z.object({ pairingId: integerArg, pair: integerArg });

/** The weekly pairs. A `pairingId` names the group, and `pair` counts within that pairing. */
export const pairActions = defineActions('mock', {
  /** Shows the member's part in their group's latest pairing. A select supplies their time zone as its value. */
  'pair-mine': z.object({ pairingId: integerArg }),
  /** These two first open the pair's card. */
  'pair-propose': pairArgs.extend(proposalArgs),
  'pair-start': pairArgs,
});

const storyArgs = z.object({ storyId: integerArg });
const partArgs = storyArgs.extend({ part: integerArg.default(0) });

export const storyActions = defineActions('mock', {
  'story-list': z.object({ page: integerArg.default(0) }),
  'story-write': noArgs,
  /** A select supplies the story as its value instead. */
  'story-open': partArgs.partial({ storyId: true }),
  /** Only the submitted form has a `revision`, which is the one that it opened with. */
  'story-edit': partArgs.extend({ revision: z.string().default('') }),
  /** `story-delete` only asks, and `story-deleted` confirms it. */
  'story-delete': storyArgs,
  'story-deleted': storyArgs,
  /** Saves a story that was told in a round. A select supplies `<roundId>.<page>` as its value instead. */
  'story-save': z.object({ roundId: integerArg.optional(), page: integerArg.default(0) }),
  'story-practice': storyArgs,
  /** Answers a practice round's question with the saved text. */
  'story-tell': z.object({ roundId: integerArg }),
});

export const MY_STORIES_BUTTON = createSubcommandButton('/mock stories', 'My stories');

/** @param page The story's index in `listToldStories`. */
export const createSaveStoryButton = (roundId: number, page: number): Button => ({
  action: storyActions['story-save'].id({ roundId, page }),
  label: 'Save to My stories',
});

const interviewArgs = z.object({ interviewId: integerArg });
export type InterviewIdArgs = z.output<typeof interviewArgs>;

/** `position` is the question that the button leaves. See `getPosition`. */
const nextArgs = interviewArgs.extend({ position: z.string() });
/** A select supplies the ticked points, and a button none. */
const assessArgs = interviewArgs.extend({ topic: z.string(), tag: uniquenessTagArg });

const dismissArgs = interviewArgs.extend({
  reason: z.enum(['covered', 'not-applicable']),
  position: z.string(),
});

const eitherRoundArgs = interviewArgs.extend(roundArgs.shape).partial();

const ownActions = defineActions('mock', {
  /** `position` identifies the question, which the form repeats. */
  answer: interviewArgs.extend({ problemId: z.string().default(''), position: z.string().default('') }),
  said: interviewArgs,
  /** `ask` opens the form for a question about the requirements, and `asked` handles its submission. */
  ask: interviewArgs,
  asked: interviewArgs,
  /** Asks for a fact that was offered by its subject. */
  fact: interviewArgs.extend({ factId: z.string() }),
  /** `figures` opens the form for the estimates, and `figured` handles its submission. */
  figures: interviewArgs.extend({ problemId: z.string() }),
  figured: interviewArgs,
  done: nextArgs,
  /** Marks the pushback as needing no answer. */
  dismiss: dismissArgs,
  /** The candidate ticks their points with `assess` during the interview, and with `reassess` in its debrief. */
  assess: assessArgs,
  reassess: assessArgs,
  tick: interviewArgs.extend({
    topic: z.string(),
    mark: z.enum(['on', 'off']),
    index: integerArg.optional(),
    /** It is set if the interviewer chose this topic's points while another topic was open. */
    view: z.literal('earlier').optional(),
  }),
  /** The form starts from the stored design if there is one, or else from the problem's starter. */
  draw: interviewArgs.extend({
    /** Buttons that were already posted have a value in this position. */
    unused: z.string().default(''),
    designId: z.string().optional(),
    problemId: z.string().optional(),
  }),
  /** `draftHash` identifies the draft that the form opened with, if any. */
  drawn: interviewArgs.extend({ draftHash: z.string().optional() }),
  /** Submits the last design again with the sizes that its verdict advises. */
  resize: interviewArgs.extend({ submissionId: integerArg }),
  /** Has the operator's model write down the design that the candidate described. */
  test: interviewArgs,
  /** `adopt` submits a translation that was read back, `correct` objects to it, and `readback` shows all of it. */
  readback: interviewArgs.extend({ readbackId: z.string() }),
  adopt: interviewArgs.extend({ readbackId: z.string() }),
  correct: interviewArgs.extend({ readbackId: z.string() }),
  brief: interviewArgs.extend({ view: z.literal('details').optional() }),
  /** These show in private what a card leaves out: the status with every control, and the last design. */
  more: interviewArgs,
  verdict: interviewArgs,
  hint: interviewArgs,
  next: nextArgs,
  /** A select supplies the topic as its value. */
  'go-to': interviewArgs,
  pause: interviewArgs,
  resume: interviewArgs,
  extend: interviewArgs,
  forgive: interviewArgs,
  /** `end` asks first, and `quit` confirms. */
  end: interviewArgs,
  quit: interviewArgs,
  /** Shows the debrief. A select supplies the interview as its value instead. */
  card: interviewArgs.partial(),
  /** `details` shows what the debrief's first message leaves out, and `ask-about` asks the language model about it. */
  details: interviewArgs,
  'ask-about': interviewArgs,
  reference: interviewArgs,
  /** A select supplies the topic as its value instead. `answer` skips the chance to answer a topic that wasn't asked. */
  review: interviewArgs.extend({
    topic: z.string().optional(),
    tag: uniquenessTagArg,
    view: z.literal('answer').optional(),
  }),
  /** Shows the colleague's design after the interview, or its trace. */
  colleague: interviewArgs.extend({ view: z.literal('trace').optional() }),
  /** `option` answers the question at `index`, provided that it still has this hash. */
  quiz: interviewArgs.extend({
    index: integerArg.default(0),
    questionHash: z.string().optional(),
    option: integerArg.optional(),
  }),
  transcript: interviewArgs,
  /** `whiteboard` shows the drawing, and `compare` adds the model answer's diagram. */
  whiteboard: interviewArgs,
  compare: interviewArgs,
  /** Test my design, on a sketch and in a debrief. `buildTestOffer` supplies `noticeId`. */
  'test-notes': z.object({ problemId: z.string(), noticeId: z.string().optional() }),
  'test-words': interviewArgs.extend({ noticeId: z.string().optional() }),
  /** Takes a description in place of an interview's words. */
  describe: interviewArgs.extend({ noticeId: z.string().optional() }),
  /** These start a design from the boxes of an interview or a sketch. */
  'test-drawing': interviewArgs,
  'test-sketch': z.object({ problemId: z.string() }),
  run: z.object({ scenarioId: z.string(), preset: z.string().optional() }),
  join: interviewArgs.extend({ role: z.enum(['interviewer', 'observer']).default('interviewer') }),
  'swap-roles': interviewArgs,
  /** These show a page of the prep sheet, before and after the start. */
  'lobby-sheet': z.object({ lobbyId: integerArg, page: integerArg.default(0) }),
  sheet: interviewArgs.extend({ page: integerArg.default(0) }),
  /** Opens the points of the topic that a select supplies, without going there. */
  points: interviewArgs,
  /** Opens the interviewer guide or, with a `page`, turns to that. With a `topic`, page 0 is the full guide to it. */
  guide: interviewArgs.extend({
    page: integerArg.optional(),
    tag: uniquenessTagArg,
    topic: z.string().optional(),
  }),
  /** Posts a cue from this page of the guide. A select supplies the cue's id as its value instead. */
  cue: interviewArgs.extend({ page: integerArg, cueId: z.string().default('') }),
  /** These do what `next`, `go-to` and `dismiss` do. */
  advance: nextArgs,
  'guide-go-to': interviewArgs,
  'guide-dismiss': dismissArgs,
  /** `feedback` opens an interviewer's form, and `feedback-sent` handles its submission. */
  feedback: interviewArgs.extend(feedbackArgs),
  'feedback-sent': interviewArgs,
  /** `focus` opens the form for a member's focus, and `focus-saved` handles its submission. See `FocusSource`. */
  focus: eitherRoundArgs,
  'focus-saved': noArgs,
  'focus-share': eitherRoundArgs,
  /** With `leave`, a participant gives up their seat. With `alone`, the candidate goes on without any of them. */
  leave: interviewArgs,
  alone: interviewArgs,
  rate: interviewArgs.extend({ stars: starRatingArg }),
  /** Works like `solo`. It is for buttons that are already in a public thread. */
  again: z.object({ problemId: z.string().optional() }),

  /** `notes` opens the form for a sketch, and `noted` saves it. `draftHash` identifies the notes that it opened with. */
  notes: z.object({ problemId: z.string() }),
  noted: z.object({ problemId: z.string(), draftHash: z.string().optional() }),
  /** Shows the answer's summary and both diagrams. Until it is `confirmed`, it asks first if the problem is reserved. */
  'compare-sketch': z.object({ problemId: z.string(), step: z.literal('confirmed').optional() }),
  /** Works like `section`, but replaces the page that is showing. */
  'answer-page': answerPageArgs,
  /** Shows the points to tick. */
  'sketch-points': z.object({ problemId: z.string() }),
  /** A select supplies the ids of the ticked points, and a button none. */
  sketched: z.object({ problemId: z.string(), tag: uniquenessTagArg }),
  /** Confirms that `ticks` replace the `earlier` ones. Each has a 1 or a 0 for every point. */
  resketched: z.object({ problemId: z.string(), ticks: z.string(), earlier: z.string() }),
});

export const mockInterviewActions = {
  ...crossFeatureActions.mock,
  ...ownActions,
  ...behavioralActions,
  ...storyActions,
  ...lobbyActions,
  ...pairActions,
};

/** A press of one `/mock` action, or the submission of its form, with the parsed arguments. */
export type MockPress<Name extends keyof typeof mockInterviewActions> = ActionInteraction<
  ActionArgs<(typeof mockInterviewActions)[Name]>
>;
