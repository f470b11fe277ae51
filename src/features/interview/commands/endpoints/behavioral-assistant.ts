/** Lets an MCP assistant lead a round. Quorum cannot see that conversation, so the assistant relays both sides. */

import * as z from 'zod';
import { UserError } from '../../../../bot/command.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import { saveMove } from '../../flows/behavioral-turn.ts';
import { drawProblem } from '../../flows/choose-problem.ts';
import { listAssistantOpening } from '../../flows/focus-sharing.ts';
import { startBehavioralRound } from '../../flows/start-behavioral.ts';
import { FOLLOW_UP_INSTRUCTIONS, formatStoryBrief } from '../../language-model/behavioral.ts';
import { listFocusNotes } from '../../language-model/brief.ts';
import { parseTypedControl } from '../../parsing/typed-controls.ts';
import { chooseLevel } from '../../rules/agenda.ts';
import {
  type BehavioralRoundState,
  getCurrentStory,
  hasHandledEvent,
  isRoundOver,
  listExchanges,
} from '../../rules/behavioral.ts';
import { formatCurrentPrompt, isStoryOutOfTime } from '../../rules/behavioral-machine.ts';
import { MODEL_FOLLOW_UPS } from '../../rules/behavioral-questions.ts';
import { describeStoryTime } from '../../rules/behavioral-timer.ts';
import { FEEDBACK_INSTRUCTIONS, notesSchema } from '../../rules/story-feedback.ts';
import type { InterviewContext } from '../../services.ts';
import { ASSISTANT_READERS_NOTICE, MAX_STORY_ANSWER_LENGTH } from '../../views/behavioral.ts';
import { assistantChoiceSchema, resolveAssistantChoice } from '../../views/general-problems.ts';
import type { AssistantAction } from './assistant-action.ts';

const INSTRUCTIONS = `The user is the candidate. Tell them once that you will ask for true stories from their work, and what scope is expected. Keep what you listen for to yourself.
${FOLLOW_UP_INSTRUCTIONS}
After each of their messages, call continue_behavioral once, with message and previousTurn. When you have heard enough, or they want to move on or stop, add notes and move to that same call. Leave message out if it only asks to move on or stop.
${FEEDBACK_INSTRUCTIONS}`;

const DESIGN_INSTRUCTIONS =
  'The stories are over, and your notes will be in the debrief. The 30-minute design has started. Call resume for its brief, and give the candidate the problem.';

const startInput = z.object({
  principle: z.string().max(80).optional().describe('A Leadership Principle (default: those that are due)'),
  level: z.int().min(3).max(5).optional().describe('3 (SDE II), 4 (Senior) or 5 (Principal)'),
});

const amazonInput = startInput.extend(assistantChoiceSchema.shape);

const turnSchema = z.string().trim().min(1).max(MAX_STORY_ANSWER_LENGTH).optional();
const continueInput = z.object({
  message: turnSchema.describe('The user’s whole message, unchanged'),
  previousTurn: turnSchema.describe(
    'What you said just before it, without text that Quorum gave you to show',
  ),
  notes: notesSchema.optional(),
  move: z
    .enum(['next', 'another', 'end'])
    .optional()
    .describe('Next story, another question, or end the round'),
});

export const BEHAVIORAL_ACTIONS: Record<string, AssistantAction> = {
  start_behavioral: {
    description: 'Start a behavioral round, and end any earlier one.',
    input: startInput,
    run: (options: z.infer<typeof startInput>, context) => startRound(options, context),
  },
  start_amazon: {
    description:
      'Start a 55-minute Amazon round: two stories, led with continue_behavioral, and then a design.',
    input: amazonInput,
    async run(options: z.infer<typeof amazonInput>, context) {
      const { store, learner } = context;
      if (await store.interviews.findActive(learner.id))
        throw new UserError(
          'An interview is in progress. Use resume to continue it, or `/mock end` to end it.',
        );
      const level = chooseLevel(options.level, learner);
      const scope = getWorkspaceScope(context.channelRef);
      const choice = (await resolveAssistantChoice(options, context)) ?? {
        problem: (await drawProblem(learner.id, level, context, { scope })).problem,
      };
      return startRound({ ...options, level, ...choice }, context);
    },
  },
  continue_behavioral: {
    description:
      'Record a turn of a behavioral round. With no arguments, get its instructions and transcript.',
    input: continueInput,
    async run(input: z.infer<typeof continueInput>, context) {
      const { id, state } = await requireRound(context);
      if (!input.message && !input.notes && !input.move) {
        const story = getCurrentStory(state);
        const transcript = JSON.stringify(listExchanges(story, state.level));
        return [
          INSTRUCTIONS,
          formatStoryBrief(story, state),
          transcript,
          ...listFocusNotes(state),
          formatTurn(state),
        ].join('\n\n');
      }
      const message = parseTypedControl(input.message ?? '') ? undefined : input.message;
      const { round, replyText } = await saveMove(id, { type: 'relay', ...input, message }, context);
      return [...listFocusNotes(round.state), formatTurn(round.state, replyText)].join('\n\n');
    },
  },
};

async function startRound(options: z.infer<typeof amazonInput>, context: InterviewContext): Promise<string> {
  await startBehavioralRound(options, { ...context, interviewerModel: undefined });
  // Otherwise, a concept that the assistant looks up with `say` would become part of the story.
  await context.store.threads.release(context.channelRef);
  const round = await requireRound(context);
  const { state } = round;
  const opening = [
    ASSISTANT_READERS_NOTICE,
    ...(state.amazon ? [describeStoryTime(state, state.activeAt)] : []),
    formatCurrentPrompt(state),
  ];
  return [
    INSTRUCTIONS,
    ...(await listAssistantOpening(round, context)),
    formatTurn(state, opening.join('\n\n')),
  ].join('\n\n');
}

async function requireRound({ store, learner, channelRef, eventKey, now }: InterviewContext) {
  const [round] = await store.behavioralRounds.listByLearner(learner.id, 1);
  const isRetry = round && hasHandledEvent(round.state, eventKey);
  const isHere = round?.channelRef.platform === channelRef.platform;
  if (round && isHere && (isRetry || !isRoundOver(round.state, now()))) return round;
  const interview = await store.interviews.findActive(learner.id);
  if (isHere && interview?.state.stories) throw new UserError(DESIGN_INSTRUCTIONS);
  throw new UserError('No behavioral round is in progress here. Use start_behavioral to begin one.');
}

function formatTurn(state: BehavioralRoundState, replyText = ''): string {
  const story = getCurrentStory(state);
  const shown = `Show the candidate the following, unchanged:\n\n${replyText}`;
  if (state.amazon?.hasReachedDesign) return DESIGN_INSTRUCTIONS;
  if (state.isEnded) return `${shown} To compare your stories with strong examples, use \`/mock history\`.`;
  if (replyText) return `${formatStoryBrief(story, state)}\n\n${shown}`;
  const left = isStoryOutOfTime(state, state.activeAt)
    ? 0
    : MODEL_FOLLOW_UPS.max - story.askedFollowUps.length;
  return `This is story ${story.number}, and its answers are saved. ${left > 0 ? `It is your turn. Follow-ups left: ${left} at most.` : 'Send your notes and a move now.'}`;
}
