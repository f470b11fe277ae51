/**
 * Offers the interviewer API to an MCP assistant, as a prompt and one tool. Quorum cannot see that conversation, so the
 * assistant also starts the interview, relays its messages and ends it. The candidate can read the tool's results and
 * the assistant can relay anything, so such an interview is practice and has no verified score.
 */

import { formatJudgeNotationHelp } from '@quorum/judge/notation';
import * as z from 'zod';
import { assistantsOnlyPolicy } from '../../../../bot/assistant-policy.ts';
import { type Endpoint, UserError } from '../../../../bot/command.ts';
import { type MessageBlock, toPlainText } from '../../../../chat/index.ts';
import { sanitizeTurnText } from '../../../../infra/llm/interviewer-model.ts';
import { TRANSLATION_RULES } from '../../../design/index.ts';
import { buildDesignTaskBlocks, findDesignInMessage, findRevealedTask } from '../../design/task.ts';
import { isInterviewOver, isPractice } from '../../interview.ts';
import {
  INTERVIEWER_ACTIONS,
  type InterviewerAction,
  type RefereeSession,
} from '../../interviewer/actions.ts';
import {
  DEBRIEF_INSTRUCTIONS,
  formatBrief,
  formatSectionGuide,
  formatStatus,
  INTERVIEWER_INSTRUCTIONS,
} from '../../interviewer/brief.ts';
import { rebaseTurn } from '../../interviewer/handover.ts';
import { saveDebrief } from '../../interviewer/model-turn.ts';
import { formatScope } from '../../scope.ts';
import { scoreInterview } from '../../score.ts';
import type { InterviewContext, InterviewServices } from '../../services.ts';
import { INTERVIEW_STAGES } from '../../stages.ts';
import { type InterviewRecord, toReplyLines } from '../../store/interviews.ts';
import {
  applyAndSaveMove,
  buildReplyContent,
  MAX_INTERVIEW_ANSWER_LENGTH,
  requireInterviewProblem,
} from '../../turn.ts';
import { buildScorecardText } from '../scorecard.ts';
import { startInterview } from '../start.ts';

const TOOL_NAME = 'interviewer';

const ASSISTANT_INSTRUCTIONS = `${INTERVIEWER_INSTRUCTIONS}

The user is the candidate. Reach Quorum through the actions of the ${TOOL_NAME} tool:
1. Call start. Tell the user once that this is practice with no verified score, and that opening the tool's results will spoil it.
2. After every message from the user, call record_message before anything else, with their exact words and your previous turn. It grades an answer to a check, and submits a design that the message contains. Never answer for them or repair their design.
3. When the user is asked for tables or a design, call get_design_brief. They may send its whole text in the notation, or just describe it. Once they have described their tables, their design or a change to it, write it down with the design_translate tool, following the translation rules in that brief, before you challenge any of it. Pass on Quorum's questions or its readback, and press Confirm only when they agree with the readback. Call get_brief if that starts a new section.
4. The first design that they submit gets no verdict at once. Quorum first asks them for several predictions about it, one at a time. Pass each one on, record the answer, and don't comment on the design until the verdict comes with the reply to the last one.
5. At the end, call end with your debrief, and show them both the debrief and the results. ${DEBRIEF_INSTRUCTIONS}
If you lose track, or Quorum restarts, call resume.`;

interface AssistantAction<Input = unknown> extends Pick<InterviewerAction<Input>, 'description' | 'input'> {
  run(input: Input, context: InterviewContext): Promise<string>;
}

const startInput = z.object({
  problem: z
    .string()
    .max(80)
    .optional()
    .describe('The system to design (default: one the user hasn’t tried)'),
  level: z.int().min(3).max(5).optional().describe('3 (SDE II), 4 (Senior) or 5 (Principal)'),
});

const start = {
  description: 'Start a practice interview.',
  input: startInput,
  async run(options, context) {
    if (await context.store.interviews.findActive(context.learner.id))
      throw new UserError(
        'An interview is in progress. Use resume to continue it, or `/mock end` to end it.',
      );
    await startInterview({ ...options, isPractice: true }, context);
    const record = await requirePracticeInterview(context);
    const problem = requireInterviewProblem(record);
    return `${formatBrief(record.state, problem)}\n\n${formatScope(record.state.scope)}\n\nGive the candidate the problem, say which parts are judged and which are not, and ask: ${INTERVIEW_STAGES.clarify.openingPrompts[0]}`;
  },
} satisfies AssistantAction<z.infer<typeof startInput>>;

const resume = {
  description: 'Get the brief, the transcript and the design of the interview in progress.',
  input: z.object({}),
  async run(_input, context) {
    const record = await requirePracticeInterview(context);
    const lines = await context.store.interviews.getTranscript(record.id);
    const history = {
      transcript: lines.map(({ speaker, text }) => ({ [speaker]: text })),
      design: record.state.design,
    };
    return `${formatBrief(record.state, requireInterviewProblem(record))}\n\n${JSON.stringify(history)}`;
  },
} satisfies AssistantAction;

const getDesignBrief = {
  description:
    'Get what the judge now requires of the design, including a changed requirement, the rules for translating the user’s words, and the whole guide to the notation. The user may see all of it.',
  input: z.object({}),
  async run(_input, context) {
    const record = await requirePracticeInterview(context);
    const task = await findRevealedTask(record.state, requireInterviewProblem(record));
    const brief = task ? formatBlocks(buildDesignTaskBlocks(task)) : 'There is no design task at this point.';
    return `${brief}\n\n# Translation rules\n\n${TRANSLATION_RULES}\n\n# The design notation\n\n${formatJudgeNotationHelp()}`;
  },
} satisfies AssistantAction;

const turnSchema = z.string().trim().min(1).max(MAX_INTERVIEW_ANSWER_LENGTH);
const messageInput = z.object({
  message: turnSchema.describe('The user’s whole message, unchanged'),
  previousTurn: turnSchema
    .optional()
    .describe('What you said just before it, without text that Quorum gave you to show'),
});

const recordMessage = {
  description:
    'Add the user’s message to the transcript. Quorum grades it if a check is open, and judges a design in it.',
  input: messageInput,
  async run({ message, previousTurn }, context) {
    const record = await requirePracticeInterview(context);
    const problem = requireInterviewProblem(record);
    const design = await findDesignInMessage(message, record.state, problem);
    const at = context.now();
    // A design is stored apart from the transcript, but the remarks around it must be quotable too.
    const relayedLines = [
      ...(previousTurn === undefined ? [] : [{ speaker: 'interviewer' as const, text: previousTurn, at }]),
      ...(design === undefined ? [] : [{ speaker: 'candidate' as const, text: message, at }]),
    ];
    const result = await applyAndSaveMove(
      record.id,
      design === undefined
        ? { type: 'answer', message }
        : { type: 'enter-design', text: design, shouldSubmit: true },
      context,
      { relayedLines },
    );
    const response = formatBlocks((await buildReplyContent(result, context)).blocks);
    const { state } = result.record;
    return [
      ...(state.stage === record.state.stage ? [] : [formatSectionGuide(state, problem)]),
      response === '' ? 'Recorded. It is your turn.' : `Pass this on to the candidate:\n${response}`,
    ].join('\n\n');
  },
} satisfies AssistantAction<z.infer<typeof messageInput>>;

const endInput = z.object({ debrief: turnSchema.describe('Your debrief, for the scorecard') });

const end = {
  description: 'End the interview if it is still running, save your debrief and get the results.',
  input: endInput,
  async run({ debrief }, context) {
    const record = await requirePracticeInterview(context, { mayBeOver: true });
    if (!isInterviewOver(record.state)) await applyAndSaveMove(record.id, { type: 'end' }, context);
    const saved = await saveDebrief(record.id, sanitizeTurnText(debrief), context);
    return formatBlocks(await buildScorecardText(saved ?? record, requireInterviewProblem(record)));
  },
} satisfies AssistantAction<z.infer<typeof endInput>>;

/** Runs one of the shared actions on the interview in progress, and saves what it changed. */
const adaptAction = (action: InterviewerAction): AssistantAction => ({
  ...action,
  async run(input, context) {
    const { interviews } = context.store;
    const record = await requirePracticeInterview(context);
    const { id, state: before } = record;
    const problem = requireInterviewProblem(record);
    const session: RefereeSession = {
      interview: before,
      problem,
      transcript: await interviews.getTranscript(id),
    };
    const result = await action.run(input, session, context);
    const { interview, announcement: effects = [] } = session;
    if (interview === before) return result;
    const saved = await interviews.applyUpdate(id, context.eventKey, ({ state: stored }) => {
      const state = rebaseTurn({ interview, effects }, before, stored)?.interview;
      if (!state) throw new UserError('The interview changed during this call. Please try it again.');
      return {
        state,
        ...(isInterviewOver(state) && { scorecard: scoreInterview(state, problem) }),
        lines: toReplyLines(effects, context.now()),
      };
    });
    const { blocks } = await buildReplyContent({ record: saved?.record ?? record, effects }, context);
    return `${result}\n\n${formatBlocks(blocks)}`.trim();
  },
});

const ASSISTANT_ACTIONS: Readonly<Record<string, AssistantAction>> = {
  start,
  resume,
  record_message: recordMessage,
  get_design_brief: getDesignBrief,
  ...Object.fromEntries(
    Object.entries(INTERVIEWER_ACTIONS).map(([name, action]) => [name, adaptAction(action)]),
  ),
  end,
};

/** @throws UserError unless the learner's latest interview is one that an assistant conducts. */
async function requirePracticeInterview(
  { store, learner }: InterviewContext,
  { mayBeOver = false } = {},
): Promise<InterviewRecord> {
  const [record] = await store.interviews.listByLearner(learner.id, 1);
  if (!record || !isPractice(record.state))
    throw new UserError('No practice interview is in progress. Use start to begin one.');
  if (isInterviewOver(record.state) && !mayBeOver)
    throw new UserError('The interview is over. Use end to save your debrief, or start to begin another.');
  return record;
}

const formatBlocks = (blocks: readonly MessageBlock[]): string =>
  blocks
    .filter(({ kind }) => kind !== 'buttons')
    .map((block) => (block.kind === 'code' ? `\`\`\`\n${block.source}\n\`\`\`` : toPlainText([block])))
    .join('\n\n');

/** The schema is one flat object, because several clients reject a tool whose schema is a union. */
const toolInput = z.strictObject({
  action: z.enum(Object.keys(ASSISTANT_ACTIONS)),
  ...Object.fromEntries(
    Object.values(ASSISTANT_ACTIONS).flatMap(({ input }) => Object.entries(input.partial().shape)),
  ),
});

const describeAction = ([name, { input, description }]: [string, AssistantAction]) =>
  `- ${name}(${Object.keys(input.shape).join(', ')}): ${description}`;

export const assistantInterviewerEndpoint: Endpoint<InterviewServices> = {
  input: toolInput,
  policy: assistantsOnlyPolicy,
  assistantTool: {
    name: TOOL_NAME,
    description: `Conduct a practice system design interview yourself, with Quorum as the referee. Its actions are:\n${Object.entries(ASSISTANT_ACTIONS).map(describeAction).join('\n')}`,
    prompt: {
      name: 'interview',
      description: 'Have your assistant interview you on a system design problem, with Quorum as the referee',
      text: ASSISTANT_INSTRUCTIONS,
      arguments: {
        problem: 'The system to design, such as ticket-sales',
        level: '3 (SDE II), 4 (Senior) or 5 (Principal)',
      },
    },
  },
  async run({ action: name, ...args }: { readonly action: string }, context) {
    const action = ASSISTANT_ACTIONS[name] as AssistantAction;
    const input = action.input.safeParse(args);
    if (!input.success)
      throw new UserError(`${z.prettifyError(input.error)}\n${describeAction([name, action])}`);
    const result = await action.run(input.data, context);
    const record = await requirePracticeInterview(context, { mayBeOver: true });
    // Not every client supports prompts, so the calls that begin a conversation repeat the instructions.
    const instructions = name === 'start' || name === 'resume' ? [ASSISTANT_INSTRUCTIONS] : [];
    const status = formatStatus(record.state, requireInterviewProblem(record), context.now());
    return { text: [...instructions, result, `Status: ${status}`].join('\n\n') };
  },
};
