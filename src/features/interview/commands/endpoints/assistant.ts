/**
 * Offers the interviewer's actions to an MCP assistant, as a prompt and one tool. Quorum cannot see that conversation, so
 * the assistant also starts the interview, relays its messages and ends it.
 */

import { formatJudgeNotationHelp } from '@quorum/judge/notation';
import { compact } from 'es-toolkit';
import * as z from 'zod';
import { assistantsOnlyPolicy } from '../../../../bot/assistant-policy.ts';
import { type Endpoint, UserError } from '../../../../bot/command.ts';
import { code, type MessageBlock, text, toPlainText } from '../../../../chat/index.ts';
import { nameByPath, validateInput } from '../../../../lib/validation.ts';
import { buildBriefBlocks, TRANSLATION_RULES } from '../../../design/index.ts';
import { loadDebrief } from '../../debrief/load.ts';
import { buildDebriefBlocks, buildDetailBlocks } from '../../debrief/view.ts';
import { MAX_INTERVIEW_ANSWER_LENGTH, saveSlowUpdate, takeMessage } from '../../flows/design-turn.ts';
import { listAssistantOpening } from '../../flows/focus-sharing.ts';
import { receiveDrawing } from '../../flows/receive-drawing.ts';
import { startInterview } from '../../flows/start-design.ts';
import {
  describeDesign,
  formatBrief,
  formatStatus,
  INTERVIEWER_INSTRUCTIONS,
  listFocusNotes,
} from '../../language-model/brief.ts';
import type { InterviewerAction, WorkingCopy } from '../../language-model/tools.ts';
import { INTERVIEWER_ACTIONS, writeDebrief } from '../../language-model/tools.ts';
import { isInterviewOver } from '../../rules/design.ts';
import { endInterview } from '../../rules/design-transitions.ts';
import { addTestOffer } from '../../rules/test-offer.ts';
import type { InterviewContext, InterviewServices } from '../../services.ts';
import { type InterviewRecord, listCandidateMessages, type TurnResult } from '../../store/interviews.ts';
import { requireInterviewProblem } from '../../store/rounds.ts';
import { buildEffectBlocks } from '../../views/effects.ts';
import {
  assistantChoiceSchema,
  buildGeneralNotices,
  resolveAssistantChoice,
} from '../../views/general-problems.ts';
import { describeDrawingForModel } from '../../whiteboard/drawing.ts';
import { requireRevealedTask } from '../../whiteboard/submission.ts';
import type { AssistantAction } from './assistant-action.ts';
import { BEHAVIORAL_ACTIONS } from './behavioral-assistant.ts';

const TOOL_NAME = 'interviewer';

const ASSISTANT_INSTRUCTIONS = `${INTERVIEWER_INSTRUCTIONS}

The user is the candidate. Reach Quorum through the actions of the ${TOOL_NAME} tool:
1. Call start. Tell the user once that opening the tool's results would spoil the interview.
2. After every message from the user, call record_message before anything else, with their exact words and your previous turn. It also submits a design that the message contains in the notation.
3. Pass on Quorum's offer to test their design when it comes. If they want the test, call get_design_brief, and write it down with the design_translate tool. Pass on Quorum's questions or its readback, and press Confirm only when they agree with the readback.
4. At the end, or when they want to stop, call end with your assessment, and show them the debrief that it returns.
If you lose track, or Quorum restarts, call resume.`;

const startInput = assistantChoiceSchema.extend({
  level: z.int().min(3).max(5).optional().describe('3 (SDE II), 4 (Senior) or 5 (Principal)'),
});

/** Not every client supports prompts, so the calls that begin a conversation repeat the instructions. */
const formatOpening = async (
  record: InterviewRecord,
  rest: string,
  context: InterviewContext,
): Promise<string> =>
  [
    ASSISTANT_INSTRUCTIONS,
    await formatBrief(record.state, requireInterviewProblem(record)),
    ...(record.state.question ? [JSON.stringify({ question: record.state.question })] : []),
    ...buildGeneralNotices(record.state.problem, record.channelRef).map(
      (notice) => `Tell the candidate before they begin: ${toPlainText([notice])}`,
    ),
    ...(await listAssistantOpening(record, context)),
    rest,
    `Status: ${formatStatus(record.state, context.now())}`,
  ].join('\n\n');

const start = {
  description: 'Start a system design interview.',
  input: startInput,
  async run(options, context) {
    if (await context.store.interviews.findActive(context.learner.id))
      throw new UserError(
        'An interview is in progress. Use resume to continue it, or `/mock end` to end it.',
      );
    const choice = await resolveAssistantChoice(options, context);
    await startInterview({ ...choice, level: options.level, isLedByAssistant: true }, context);
    return formatOpening(
      await requireAssistantInterview(context),
      'Give the candidate the problem, and let them begin.',
      context,
    );
  },
} satisfies AssistantAction<z.infer<typeof startInput>>;

const resume = {
  description:
    'Get the brief, the transcript, the drawing, the design and the verdict of the interview in progress.',
  input: z.object({}),
  async run(_input, context) {
    const record = await requireAssistantInterview(context);
    const lines = await context.store.interviews.getTranscript(record.id);
    const transcript = lines.map((line) => ({ [line.speaker]: line.text }));
    return formatOpening(
      record,
      JSON.stringify({ transcript, ...(await describeDesign(record, context)) }),
      context,
    );
  },
} satisfies AssistantAction;

const getDesignBrief = {
  description:
    'Get what the judge requires, the rules for translating the user’s words, and the notation. It is for you, so show it only to a user who asks.',
  input: z.object({}),
  async run(_input, context) {
    const { brief, starter } = await requireRevealedTask(await requireAssistantInterview(context));
    return [
      ...buildBriefBlocks(brief),
      code(starter),
      text(
        `# Translation rules\n\n${TRANSLATION_RULES}\n\n# The design notation\n\n${formatJudgeNotationHelp()}`,
      ),
    ];
  },
} satisfies AssistantAction;

/** Reports an action's result, followed by whatever Quorum has for the candidate and by the status. */
async function reportTurn(
  result: string,
  turn: TurnResult,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const shown = await buildEffectBlocks(turn, context);
  return [
    text(result),
    ...(shown.length > 0
      ? [text('Tell the candidate what they need of this, without changing a figure or a verdict:'), ...shown]
      : []),
    text(`Status: ${formatStatus(turn.record.state, context.now())}`),
    ...(isInterviewOver(turn.record.state) ? [text('Call end with your assessment.')] : []),
  ];
}

const turnSchema = z.string().trim().min(1).max(MAX_INTERVIEW_ANSWER_LENGTH);
const messageInput = z.object({
  message: turnSchema.describe('The user’s whole message, unchanged'),
  previousTurn: turnSchema
    .optional()
    .describe('What you said just before it, without text that Quorum gave you to show'),
});

const recordMessage = {
  description: 'Add the user’s message to the transcript, and get the clock and their drawing.',
  input: messageInput,
  async run({ message, previousTurn }, context) {
    const record = await requireAssistantInterview(context);
    const notice = await receiveDrawing(record, message, context);
    const turn = await takeMessage(record.id, message, context, { previousTurn });
    const { drawing } = await describeDrawingForModel(record, context);
    return [
      ...notice,
      ...(await reportTurn('Recorded.', turn, context)),
      ...listFocusNotes(record.state).map((note) => code(note)),
      ...(drawing ? [code(JSON.stringify({ drawing }), 'json')] : []),
    ];
  },
} satisfies AssistantAction<z.infer<typeof messageInput>>;

/** Runs one of the shared actions on the assistant's interview, and saves what it changed. */
async function runAction(run: InterviewerAction['run'], input: unknown, context: InterviewContext) {
  const { id } = await requireAssistantInterview(context);
  let result = 'Done.';
  const turn = await saveSlowUpdate(id, context.eventKey, context, async (record) => {
    const messages = listCandidateMessages(await context.store.interviews.getTranscript(id));
    const { drawing } = await describeDrawingForModel(record, context);
    const copy: WorkingCopy = {
      interview: record.state,
      effects: [],
      problem: requireInterviewProblem(record),
      messages: compact([drawing, ...messages]),
    };
    result = await run(input, copy, context);
    return addTestOffer(copy, copy.problem);
  });
  return { result, turn };
}

const adaptAction = (action: InterviewerAction): AssistantAction => ({
  ...action,
  async run(input, context) {
    const { result, turn } = await runAction(action.run, input, context);
    return reportTurn(result, turn, context);
  },
});

const end = {
  description: 'End the interview, save your assessment and get the debrief. Quorum checks every quote.',
  input: writeDebrief.input,
  async run(input, context) {
    const endAndAssess = (_input: unknown, copy: WorkingCopy) => {
      if (!isInterviewOver(copy.interview))
        Object.assign(copy, endInterview(copy.interview, 'ended', context.now()));
      return writeDebrief.run(input, copy);
    };
    const { record } = (await runAction(endAndAssess, input, context)).turn;
    const ref = { interviewId: record.id };
    const debrief = await loadDebrief(ref, context);
    return [...buildDebriefBlocks(ref, debrief), ...buildDetailBlocks(debrief)];
  },
} satisfies AssistantAction<z.infer<typeof writeDebrief.input>>;

const ASSISTANT_ACTIONS: Readonly<Record<string, AssistantAction>> = {
  start,
  resume,
  record_message: recordMessage,
  ...Object.fromEntries(
    Object.entries(INTERVIEWER_ACTIONS).map(([name, action]) => [name, adaptAction(action)]),
  ),
  get_design_brief: getDesignBrief,
  end,
  ...BEHAVIORAL_ACTIONS,
};

/** @throws UserError unless the learner's latest interview is one that an assistant conducts. */
async function requireAssistantInterview({ store, learner }: InterviewContext): Promise<InterviewRecord> {
  const [record] = await store.interviews.listByLearner(learner.id, 1);
  if (record?.state.interviewer.kind !== 'assistant')
    throw new UserError('You are conducting no system design interview. Use start to begin one.');
  return record;
}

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
    description: `Conduct a system design interview or a behavioral round yourself, with Quorum as the referee. Its actions are:\n${Object.entries(ASSISTANT_ACTIONS).map(describeAction).join('\n')}`,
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
    const input = validateInput(action.input, args, nameByPath);
    if (input.problem !== undefined)
      throw new UserError(`${input.problem}\n${describeAction([name, action])}`);
    const result = await action.run(input.data, context);
    return typeof result === 'string' ? { text: result } : { blocks: result };
  },
};
