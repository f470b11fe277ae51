import { MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import * as z from 'zod';
import { bindActionHandlers } from '../../../bot/action-handlers.ts';
import {
  type ActionHandler,
  type ActionInteraction,
  allowAll,
  type Command,
  defineCommandGroup,
  defineSubcommand,
} from '../../../bot/command.ts';
import { privateReply, type Reply } from '../../../chat/index.ts';
import { INTERVIEW_LEVELS } from '../../../content/problems/index.ts';
import { settleAll } from '../../../lib/settle.ts';
import { CORRECTION_PROMPT } from '../../design/index.ts';
import type { InterviewIdArgs } from '../actions.ts';
import { mockInterviewActions } from '../actions.ts';
import { runRecommendedScenario } from '../debrief/next-step.ts';
import { showQuiz } from '../debrief/quiz.ts';
import { formatStoryRowId } from '../debrief/rows.ts';
import { MAX_INTERVIEW_ANSWER_LENGTH, type RequestedMove } from '../flows/design-turn.ts';
import { buildFeedbackForm, handleFeedbackPrompt, sendFeedback } from '../flows/feedback.ts';
import { endRoundsInRemovedChannels } from '../flows/lost-thread.ts';
import { requireProblem } from '../flows/start-design.ts';
import { showLatestVerdict } from '../flows/team-status.ts';
import { tickRounds } from '../flows/timekeeper.ts';
import { advanceLobbies, closeLobbiesInRemovedChannels } from '../lobby/advance.ts';
import { interviewEachOther, openLobby, requestRound, swapRoles } from '../lobby/open.ts';
import { drawDuePairs } from '../pairing/draw.ts';
import type { InterviewControlAction } from '../rules/design-machine.ts';
import { findRoundKind, MAX_OWN_QUESTION_LENGTH, ROUND_OPTIONS } from '../rules/round-kinds.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { loadInterview } from '../store/rounds.ts';
import { buildFocusForm } from '../views/focus.ts';
import { guardForms, recordPresses } from './activity.ts';
import { behavioralHandlers, completePrinciple } from './behavioral.ts';
import {
  assessFromDebrief,
  createAskHandler,
  exportInterviewTranscript,
  openColleagueDesign,
  openDebriefRow,
  openStoryDebrief,
  reviewAndOfferDebrief,
  saveInterviewStarRating,
  showDebriefDetails,
} from './debrief.ts';
import {
  askBeforeEnding,
  endCurrentRound,
  leaveQuestion,
  playAnswer,
  playMove,
  playQuestion,
  requestDesignTest,
  toDismissal,
  toFactRequest,
} from './design-moves.ts';
import { describeInterviewHandler, testInterview, testSketch } from './design-test.ts';
import {
  revealDrawingComparison,
  showWhiteboard,
  testInterviewDrawing,
  testSketchDrawing,
} from './drawing.ts';
import { assistantInterviewerEndpoint } from './endpoints/assistant.ts';
import { debriefEndpoints } from './endpoints/debrief.ts';
import { interviewEndpoints } from './endpoints/index.ts';
import { storyEndpoints } from './endpoints/stories.ts';
import { translateEndpoint } from './endpoints/translate.ts';
import { handleFocusForm, handleShareFocus, offerFocusForm } from './focus.ts';
import {
  applyAdvisedSizes,
  buildFiguresForm,
  buildInterviewAnswerForm,
  buildInterviewDesignForm,
  buildQuestionForm,
  confirmReadback,
  handleInterviewDesignForm,
  offerInterviewDesign,
  showDesignBrief,
  showFullReadback,
  toFiguresMove,
} from './forms.ts';
import { goToTopicFromGuide, postCueFromGuide, revealRequestedGuide, tickPoint } from './guide.ts';
import { offerInterviewHistory } from './history.ts';
import { lobbyHandlers } from './lobby.ts';
import {
  revealAnswerPage,
  revealAnswerSection,
  revealInterviewAnswer,
  showProblemList,
} from './model-answer.ts';
import { pairHandlers } from './pairs.ts';
import { continueAlone, handleJoinInterview, leaveInterview } from './participants.ts';
import {
  debriefOwnerPolicy,
  feedbackPolicy,
  focusButtonPolicy,
  getDebriefInterviewId,
  interviewAnswerPolicy,
  interviewCandidatePolicy,
  interviewCuePolicy,
  interviewerGuidePolicy,
  interviewRoomPolicy,
  interviewTickPolicy,
  interviewTimerControlPolicy,
  joinInterviewPolicy,
  leaveInterviewPolicy,
  lobbyInterviewerPolicy,
  referenceAnswerPolicy,
  selfAssessmentPolicy,
  swapRolesPolicy,
  transcriptAccessPolicy,
} from './policies.ts';
import { completeProblem, problemChoiceHandlers } from './problem-choice.ts';
import { loadInventoryBlocks, storyHandlers } from './saved-stories.ts';
import { revealInterviewSheetPage, revealLobbySheetPage } from './sheet.ts';
import {
  buildNotesForm,
  offerSketchTask,
  replaceSketchTicks,
  revealSketchComparison,
  revealSketchPoints,
  saveNotes,
  tickSketchPoints,
} from './sketch.ts';
import { offerInterviewControls, offerRoundControls, offerStatus } from './status.ts';
import { handleThreadMessage } from './thread-messages.ts';

const defineProblemOption = (description: string) =>
  z
    .string()
    .optional()
    .describe(description)
    .meta({ hasAutocomplete: true, takesFollowingWords: true, takesPhrase: true });

const withInterview =
  (run: (record: InterviewRecord, context: InterviewContext) => Promise<Reply>) =>
  async ({ args }: ActionInteraction<InterviewIdArgs>, context: InterviewContext): Promise<Reply> =>
    run(await loadInterview(args.interviewId, context), context);

/** Creates the handler of a control that only stands for a move. */
const createMoveHandler = <Args extends InterviewIdArgs>(
  policy: typeof interviewAnswerPolicy,
  toMove: (press: ActionInteraction<Args>) => RequestedMove,
): ActionHandler<InterviewServices, Args> => ({
  policy,
  ackMode: 'reply',
  run: (press, context) => playMove(press.args.interviewId, toMove(press), context),
});

const createControlHandler = (
  type: InterviewControlAction,
): ActionHandler<InterviewServices, InterviewIdArgs> =>
  createMoveHandler(interviewTimerControlPolicy, () => ({ type }));

/** Discord and Slack can't open a thread under a private message, so a button that starts a round replies in public. */
const PUBLIC_START = { policy: allowAll, ackMode: 'reply', isAlwaysPublic: true } as const;

/** `/mock`. Its `actions` bind each button to a policy and a handler. */
const mockCommand: Command<InterviewServices> = defineCommandGroup({
  name: 'mock',
  synonyms: ['interview'],
  isGroupActivity: true,
  summary: 'Take a mock system design or behavioral interview and get detailed feedback.',
  defaultSubcommand: 'start',
  pickerSubcommands: ['start', 'status', 'problems', 'history', 'stories'],
  examples: [
    '/mock start problem=ticket-sales',
    '/mock start level=4',
    '/mock start round=behavioral',
    '/mock start round=amazon',
    '/mock history',
  ],
  subcommands: {
    start: defineSubcommand({
      summary: 'Start or book a mock interview, alone or with whoever joins',
      policy: allowAll,
      input: z.object({
        round: z
          .string()
          .optional()
          .describe('The kind of round: design (the default), behavioral, or amazon, which combines them')
          .meta({ hasAutocomplete: true, takesPhrase: true }),
        problem: defineProblemOption('The system to design (default: a common one that you haven’t seen)'),
        level: z.coerce
          .number()
          .int()
          .min(3)
          .max(5)
          .optional()
          .describe('The level that sets the depth expected: 3 (SDE II), 4 (Senior) or 5 (Principal)'),
        principle: z
          .string()
          .max(80)
          .optional()
          .describe('The Leadership Principle for a behavioral round (default: ones you haven’t practiced)')
          .meta({ hasAutocomplete: true, takesFollowingWords: true, takesPhrase: true }),
        with: z
          .string()
          .max(400)
          .optional()
          .describe('Your interviewers, such as @Ben @Eva')
          .meta({ takesFollowingWords: true, takesRemainingTokens: true }),
        question: z
          .string()
          .max(MAX_OWN_QUESTION_LENGTH)
          .optional()
          .describe('Your own question, in place of a problem')
          .meta({ takesFollowingWords: true, takesOwnWords: true }),
      }),
      run: requestRound,
    }),
    problems: defineSubcommand({
      summary: 'List the problems, or read the model answer to one',
      private: true,
      policy: allowAll,
      input: z.object({
        problem: defineProblemOption('The problem whose model answer you want to read'),
      }),
      run: ({ problem }, context) =>
        problem ? revealAnswerPage(requireProblem(problem), context) : showProblemList(context),
    }),
    status: defineSubcommand({
      summary: 'Show your card, or the current section, the time left and the Whiteboard button',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => offerStatus(context),
    }),
    end: defineSubcommand({
      summary: 'End your interview and get your debrief',
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => endCurrentRound(context),
    }),
    history: defineSubcommand({
      summary: 'Show your past interviews and debriefs',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => offerInterviewHistory(context),
    }),
    stories: defineSubcommand({
      summary: 'Write, edit and practice your own stories for the Leadership Principles',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: async (_input, context) => privateReply(...(await loadInventoryBlocks(context))),
    }),
  },
  endpoints: {
    ...interviewEndpoints,
    ...debriefEndpoints,
    ...storyEndpoints,
    'mock/interviewer': assistantInterviewerEndpoint,
    'mock/translate': translateEndpoint,
  },
  onThreadMessage: handleThreadMessage,
  async onBotRemoved(isRemoved, services) {
    await endRoundsInRemovedChannels(isRemoved, services);
    await closeLobbiesInRemovedChannels(isRemoved, services);
  },
  async onTick(services) {
    await settleAll([tickRounds(services), advanceLobbies(services), drawDuePairs(services)]);
  },
  complete(option, input, _services, entered, subcommand) {
    // A problem belongs to a system design interview, and a principle to a behavioral round.
    const round = findRoundKind(String(entered.round));
    if (option === 'round')
      return ROUND_OPTIONS.filter(
        ({ value }) =>
          !(value === 'design' && entered.principle) && !(value === 'behavioral' && entered.problem),
      );
    if (option === 'principle')
      return round === 'design' || (!round && entered.problem) ? [] : completePrinciple(input);
    if (round === 'behavioral' || (!round && entered.principle)) return [];
    return completeProblem(input, subcommand !== 'problems');
  },
  actions: bindActionHandlers(mockInterviewActions, {
    ...lobbyHandlers,
    ...pairHandlers,
    ...problemChoiceHandlers,
    ...behavioralHandlers,
    ...storyHandlers,
    /** `answer` opens the form, and `said` handles its submission. */
    answer: {
      policy: interviewAnswerPolicy,
      ackMode: 'form',
      form: buildInterviewAnswerForm,
      run: (interaction, context) => playMove(interaction.args.interviewId, { type: 'resume' }, context),
    },
    said: {
      maxFieldLength: MAX_INTERVIEW_ANSWER_LENGTH,
      policy: interviewAnswerPolicy,
      ackMode: 'reply',
      run: ({ args, fields }, context) => playAnswer(args.interviewId, String(fields.words ?? ''), context),
    },
    ask: {
      policy: interviewAnswerPolicy,
      ackMode: 'form',
      form: buildQuestionForm,
      run: withInterview(offerInterviewControls),
    },
    figures: {
      policy: interviewAnswerPolicy,
      ackMode: 'form',
      form: buildFiguresForm,
      run: withInterview(offerInterviewControls),
    },
    figured: createMoveHandler(interviewAnswerPolicy, toFiguresMove),
    fact: createMoveHandler(interviewAnswerPolicy, toFactRequest),
    asked: {
      policy: interviewAnswerPolicy,
      ackMode: 'reply',
      run: ({ args, fields }, context) =>
        playQuestion(args.interviewId, String(fields.question ?? ''), context),
    },
    done: createMoveHandler(interviewAnswerPolicy, ({ args }) => ({ type: 'done', position: args.position })),
    dismiss: createMoveHandler(interviewTimerControlPolicy, toDismissal),
    assess: createMoveHandler(interviewAnswerPolicy, ({ args: { topic }, selectedValues }) => ({
      type: 'assess',
      topic,
      indexes: selectedValues.map(Number),
    })),
    draw: {
      policy: interviewCandidatePolicy,
      ackMode: 'form',
      form: buildInterviewDesignForm,
      run: withInterview(offerInterviewDesign),
    },
    drawn: {
      maxFieldLength: MAX_DESIGN_LENGTH,
      policy: interviewAnswerPolicy,
      ackMode: 'reply',
      run: handleInterviewDesignForm,
    },
    test: { policy: interviewAnswerPolicy, ackMode: 'reply', run: withInterview(requestDesignTest) },
    resize: { policy: interviewAnswerPolicy, ackMode: 'reply', run: applyAdvisedSizes },
    adopt: { policy: interviewAnswerPolicy, ackMode: 'reply', run: confirmReadback },
    correct: createMoveHandler(interviewAnswerPolicy, ({ args: { readbackId } }) => ({
      type: 'correct',
      prompt: CORRECTION_PROMPT,
      readbackId,
    })),
    readback: { policy: interviewCandidatePolicy, ackMode: 'private', run: showFullReadback },
    brief: { policy: interviewRoomPolicy, ackMode: 'private', run: showDesignBrief },
    more: { policy: interviewRoomPolicy, ackMode: 'private', run: withInterview(offerRoundControls) },
    verdict: { policy: interviewRoomPolicy, ackMode: 'private', run: withInterview(showLatestVerdict) },
    hint: createControlHandler('hint'),
    next: { policy: interviewTimerControlPolicy, ackMode: 'reply', run: leaveQuestion },
    'go-to': createMoveHandler(interviewTimerControlPolicy, ({ selectedValues: [topic = ''] }) => ({
      type: 'go-to',
      topic,
    })),
    pause: createControlHandler('pause'),
    resume: createControlHandler('resume'),
    extend: createControlHandler('extend'),
    forgive: createControlHandler('forgive'),
    end: {
      policy: interviewTimerControlPolicy,
      ackMode: 'reply',
      run: ({ args }, context) => askBeforeEnding(args.interviewId, context),
    },
    quit: { ...createControlHandler('end'), replacesMessage: true },
    card: {
      policy: debriefOwnerPolicy,
      ackMode: 'private',
      run: (press, context) => reviewAndOfferDebrief({ interviewId: getDebriefInterviewId(press) }, context),
    },
    details: { policy: interviewCandidatePolicy, ackMode: 'private', run: showDebriefDetails },
    'ask-about': createAskHandler(interviewCandidatePolicy),
    reference: { policy: referenceAnswerPolicy, ackMode: 'private', run: revealInterviewAnswer },
    section: { policy: allowAll, ackMode: 'private', run: revealAnswerSection },
    'answer-page': { policy: allowAll, ackMode: 'update', run: revealAnswerSection },
    answers: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => showProblemList(context),
    },
    sketch: { policy: allowAll, ackMode: 'private', run: offerSketchTask },
    notes: { policy: allowAll, ackMode: 'form', form: buildNotesForm, run: offerSketchTask },
    noted: { policy: allowAll, ackMode: 'private', run: saveNotes },
    'compare-sketch': { policy: allowAll, ackMode: 'private', run: revealSketchComparison },
    'sketch-points': { policy: allowAll, ackMode: 'private', run: revealSketchPoints },
    sketched: { policy: allowAll, ackMode: 'private', run: tickSketchPoints },
    resketched: { policy: allowAll, ackMode: 'private', run: replaceSketchTicks },
    review: {
      policy: interviewCandidatePolicy,
      ackMode: 'private',
      run: ({ args: { interviewId, topic, view }, selectedValues }, context) =>
        openDebriefRow({ interviewId }, selectedValues[0] ?? topic, context, view),
    },
    colleague: { policy: interviewCandidatePolicy, ackMode: 'private', run: openColleagueDesign },
    reassess: {
      policy: interviewCandidatePolicy,
      ackMode: 'update',
      run: ({ args: { interviewId, topic }, selectedValues }, context) =>
        assessFromDebrief({ interviewId }, topic, selectedValues, context),
    },
    'star-summary': { policy: selfAssessmentPolicy, ackMode: 'private', run: openStoryDebrief },
    'star-assess': {
      policy: selfAssessmentPolicy,
      ackMode: 'update',
      run: ({ args: { roundId, page }, selectedValues }, context) =>
        assessFromDebrief({ roundId }, formatStoryRowId(page), selectedValues, context),
    },
    'star-ask': createAskHandler<{ roundId: number }>(selfAssessmentPolicy),
    quiz: { policy: interviewCandidatePolicy, ackMode: 'private', run: showQuiz },
    whiteboard: { policy: interviewRoomPolicy, ackMode: 'private', run: withInterview(showWhiteboard) },
    compare: { policy: interviewCandidatePolicy, ackMode: 'private', run: revealDrawingComparison },
    'test-notes': { policy: allowAll, ackMode: 'private', run: testSketch },
    'test-words': { policy: interviewCandidatePolicy, ackMode: 'private', run: testInterview },
    describe: describeInterviewHandler,
    'test-drawing': { policy: interviewCandidatePolicy, ackMode: 'private', run: testInterviewDrawing },
    'test-sketch': { policy: allowAll, ackMode: 'private', run: testSketchDrawing },
    transcript: { policy: transcriptAccessPolicy, ackMode: 'private', run: exportInterviewTranscript },
    run: { policy: allowAll, ackMode: 'private', run: runRecommendedScenario },
    join: { policy: joinInterviewPolicy, ackMode: 'reply', run: handleJoinInterview },
    'lobby-sheet': { policy: lobbyInterviewerPolicy, ackMode: 'private', run: revealLobbySheetPage },
    sheet: { policy: interviewerGuidePolicy, ackMode: 'private', run: revealInterviewSheetPage },
    points: { policy: interviewTickPolicy, ackMode: 'update', run: revealRequestedGuide },
    guide: {
      policy: interviewerGuidePolicy,
      ackMode: 'update',
      keepsMessage: ({ page }) => page === undefined,
      run: revealRequestedGuide,
    },
    tick: { policy: interviewTickPolicy, ackMode: 'update', run: tickPoint },
    cue: { policy: interviewCuePolicy, ackMode: 'private', replacesMessage: true, run: postCueFromGuide },
    'guide-go-to': {
      policy: interviewCuePolicy,
      ackMode: 'private',
      replacesMessage: true,
      run: goToTopicFromGuide,
    },
    'guide-dismiss': { ...createMoveHandler(interviewCuePolicy, toDismissal), ackMode: 'update' },
    advance: {
      policy: interviewTimerControlPolicy,
      ackMode: 'private',
      replacesMessage: true,
      run: leaveQuestion,
    },
    feedback: { policy: feedbackPolicy, ackMode: 'form', form: buildFeedbackForm, run: handleFeedbackPrompt },
    'feedback-sent': { policy: feedbackPolicy, ackMode: 'private', run: sendFeedback },
    focus: { policy: focusButtonPolicy, ackMode: 'form', form: buildFocusForm, run: offerFocusForm },
    'focus-saved': { policy: allowAll, ackMode: 'private', run: handleFocusForm },
    'focus-share': { policy: focusButtonPolicy, ackMode: 'private', run: handleShareFocus },
    leave: { policy: leaveInterviewPolicy, ackMode: 'private', run: withInterview(leaveInterview) },
    alone: { policy: interviewAnswerPolicy, ackMode: 'reply', run: continueAlone },
    rate: { policy: interviewCandidatePolicy, ackMode: 'private', run: saveInterviewStarRating },
    'swap-roles': { policy: swapRolesPolicy, ackMode: 'reply', run: swapRoles },
    lobby: {
      ...PUBLIC_START,
      run: ({ args }, context) =>
        interviewEachOther(args.problemId && requireProblem(args.problemId).id, context, args.round),
    },
    book: {
      ...PUBLIC_START,
      run: ({ args: { problemId, level, round } }, context) =>
        openLobby(
          {
            problem: problemId ? requireProblem(problemId).id : undefined,
            level: INTERVIEW_LEVELS.find((one) => one === level),
            round,
          },
          context,
        ),
    },
    again: {
      ...PUBLIC_START,
      run: ({ args }, context) => requestRound({ problem: args.problemId }, context),
    },
    solo: {
      ...PUBLIC_START,
      run: ({ args }, context) => requestRound({ problem: args.problemId, level: args.level }, context),
    },
    behavioral: {
      ...PUBLIC_START,
      run: ({ args }, context) => requestRound({ ...args, round: 'behavioral' }, context),
    },
    amazon: {
      ...PUBLIC_START,
      run: ({ args }, context) =>
        requestRound({ round: 'amazon', problem: args.problemId, level: args.level }, context),
    },
  }),
});

export default {
  ...mockCommand,
  actions: guardForms(recordPresses(mockCommand.actions)),
} satisfies Command<InterviewServices>;
