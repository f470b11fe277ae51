/** Lets an MCP assistant lead a round. Quorum cannot see that conversation, so the assistant relays both sides. */

import * as z from 'zod';
import { UserError } from '../../../bot/command.ts';
import type { AssistantAction } from '../interviewer/assistant-action.ts';
import type { InterviewContext } from '../services.ts';
import { startBehavioralRound } from './commands.ts';
import { FEEDBACK_INSTRUCTIONS, notesSchema } from './feedback.ts';
import { MODEL_FOLLOW_UPS } from './follow-ups.ts';
import { FOLLOW_UP_INSTRUCTIONS, formatStoryBrief } from './model.ts';
import { type BehavioralRoundState, getCurrentStory, isRoundOver, listExchanges } from './round.ts';
import { formatCurrentPrompt } from './state-machine.ts';
import { parseTypedControl, saveMove } from './turn.ts';
import { MAX_STORY_ANSWER_LENGTH } from './views.ts';

const INSTRUCTIONS = `The user is the candidate. Tell them once that you will ask for three true stories from their work, what scope is expected, and that Quorum keeps their answers. Keep what you listen for to yourself.
${FOLLOW_UP_INSTRUCTIONS}
After each of their messages, call continue_behavioral once, with message and previousTurn. When you have heard enough, or they want to move on or stop, add notes and move to that same call. Leave message out if it only asks to move on or stop.
${FEEDBACK_INSTRUCTIONS}`;

const startInput = z.object({
  principle: z.string().max(80).optional().describe('A Leadership Principle (default: the next three due)'),
  level: z.int().min(3).max(5).optional().describe('3 (SDE II), 4 (Senior) or 5 (Principal)'),
});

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
    async run(options: z.infer<typeof startInput>, context) {
      await startBehavioralRound(options, { ...context, interviewerModel: undefined });
      // Otherwise, a concept that the assistant looks up with `say` would become part of the story.
      await context.store.threads.release(context.channelRef);
      const { state } = await requireRound(context);
      return `${INSTRUCTIONS}\n\n${formatTurn(state, formatCurrentPrompt(state))}`;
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
        return [INSTRUCTIONS, formatStoryBrief(story, state), transcript, formatTurn(state)].join('\n\n');
      }
      const message = parseTypedControl(input.message ?? '') ? undefined : input.message;
      const { round, replyText } = await saveMove(id, { type: 'relay', ...input, message }, context);
      return formatTurn(round.state, replyText);
    },
  },
};

async function requireRound({ store, learner, channelRef, eventKey, now }: InterviewContext) {
  const [round] = await store.behavioralRounds.listByLearner(learner.id, 1);
  const isRetry = round?.state.handledEvents.some(({ key }) => key === eventKey);
  const isHere = round?.channelRef.platform === channelRef.platform;
  if (round && isHere && (isRetry || !isRoundOver(round.state, now()))) return round;
  throw new UserError('No behavioral round is in progress here. Use start_behavioral to begin one.');
}

function formatTurn(state: BehavioralRoundState, replyText = ''): string {
  const story = getCurrentStory(state);
  const shown = `Show the candidate the following, unchanged:\n\n${replyText}`;
  if (state.isEnded) return `${shown} To compare your stories with strong examples, use \`/mock history\`.`;
  if (replyText) return `${formatStoryBrief(story, state)}\n\n${shown}`;
  const left = MODEL_FOLLOW_UPS.max - story.askedFollowUps.length;
  return `This is story ${story.number}, and its answers are saved. ${left > 0 ? `It is your turn. Follow-ups left: ${left} at most.` : 'Send your notes and a move now.'}`;
}
