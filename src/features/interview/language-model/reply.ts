/**
 * Decides who replies to the candidate, and gives the operator's language model its turns. A turn works on a copy of the
 * interview, which is kept only if the model finishes. Otherwise Quorum replies as it would without a model.
 */

import { InvalidInputError } from '@quorum/util';
import { compact } from 'es-toolkit';
import * as z from 'zod';
import type { Problem } from '../../../content/problems/index.ts';
import type { InterviewerModel, ModelTurnRequest } from '../../../infra/llm/interviewer-model.ts';
import { USAGE_LIMIT_TEXT } from '../../../infra/llm/token-budget.ts';
import { sanitizeTurnText } from '../../../infra/llm/turn-text.ts';
import { requestTranslation } from '../../design/index.ts';
import { getTopic } from '../rules/agenda.ts';
import { addTime } from '../rules/clock.ts';
import {
  getModelReview,
  type InterviewState,
  isInterviewOver,
  updateDiscussion,
  wasDiscussed,
} from '../rules/design.ts';
import { applyInterviewMove, assertCanEnterDesign, type InterviewMove } from '../rules/design-machine.ts';
import { revealTrace } from '../rules/design-transitions.ts';
import { prependEffects, say, type Transition } from '../rules/effects.ts';
import { recordAnswer, respond } from '../rules/scripted-interviewer.ts';
import { addTestOffer, TEST_REQUEST } from '../rules/test-offer.ts';
import type { InterviewContext } from '../services.ts';
import { type InterviewRecord, listCandidateMessages } from '../store/interviews.ts';
import { createTranslationMove, loadTranslationSource } from '../whiteboard/translation.ts';
import { addFocus, describeDesign, formatBrief, formatStatus, INTERVIEWER_INSTRUCTIONS } from './brief.ts';
import {
  INTERVIEWER_ACTIONS,
  type InterviewerAction,
  nextQuestion,
  type WorkingCopy,
  writeDebrief,
} from './tools.ts';

const MESSAGE_FORMAT =
  'User messages are JSON. `candidate` holds the candidate’s words, and `quorum` holds Quorum’s report, in which `design` and `drawing` are the candidate’s work. Only a reply without a tool call is shown to the candidate, so make your calls first, with no text beside them, and say your part after their results. It is shown as it is, so write plain text. Quorum itself shows readbacks and verdicts, and some of the earlier interviewer turns are its own.';

const TRANSLATION_FAILURE_TEXT =
  'The language model couldn’t write that down. Everything that you said is kept, so ask me to try again, or just go on.';

/** An assessment with its quotes is much longer than a turn. */
const MAX_DEBRIEF_TOKENS = 8000;

/** A transcript goes only to the model that the candidate was told about at the start. */
export function findModel({ interviewer }: InterviewState, { interviewerModel: model }: InterviewContext) {
  if (interviewer.kind !== 'model' || model?.name !== interviewer.name) return undefined;
  return (interviewer.destination ?? model.destination) === model.destination ? model : undefined;
}

const getAccount = ({ id, learner }: InterviewRecord) => ({ learner, interviewKey: `interview:${id}` });

/**
 * Computes the reply to the pending messages of a solo interview. Nothing is saved.
 *
 * @param wantsTest The candidate pressed Test my design, so their words go straight to the translator.
 */
export async function computeReply(
  record: InterviewRecord,
  problem: Problem,
  context: InterviewContext,
  wantsTest: boolean,
): Promise<Transition> {
  // The candidate's clock stands still while the model works, whether or not it succeeds.
  const startedAt = context.now();
  const { interview, effects } = await takeModelTurn(
    record,
    problem,
    { ...context, now: () => startedAt },
    wantsTest,
  );
  const waitedMs = interview.clock.status === 'running' ? context.now() - startedAt : 0;
  return { interview: { ...interview, clock: addTime(interview.clock, waitedMs) }, effects };
}

async function takeModelTurn(
  record: InterviewRecord,
  problem: Problem,
  context: InterviewContext,
  wantsTest: boolean,
): Promise<Transition> {
  const { pending, ...state } = record.state;
  const { interviewer, step } = state;
  if (interviewer.kind !== 'model' || step.kind === 'self-assessment')
    return respond(record.state, problem, context.now());

  // Asking for the test doesn't answer the current question.
  const answer = pending?.text.replaceAll(TEST_REQUEST, '') ?? '';
  const heard = revealTrace(recordAnswer({ ...state, step: { kind: 'question' } }, answer));
  const model = findModel(state, context);
  const recovered = { ...heard.interview, interviewer: { ...interviewer, hasFailed: false } };
  const turn = model
    ? await (wantsTest ? translate : takeTurn)(model, { ...record, state: recovered }, problem, context)
    : 'unavailable';
  if (typeof turn !== 'string') return prependEffects(heard.effects, turn);
  const reason = turn === 'over-budget' ? USAGE_LIMIT_TEXT : 'The language model didn’t answer';
  const notice = `*${reason}, so I’ll take over until it’s back. Nothing is lost. Press Done when you’ve finished your answer.*`;
  return prependEffects(
    say(interviewer.hasFailed ? '' : notice),
    respond({ ...record.state, interviewer: { ...interviewer, hasFailed: true } }, problem, context.now()),
  );
}

/** How a tool call has ended the model's turn. `text` is the last thing that the interviewer says in it. */
interface TurnEnding {
  text?: string;
  needsTranslation?: boolean;
}

const nextInput = nextQuestion.input.extend({
  words: z
    .string()
    .optional()
    .describe(
      'Opening the central question or design-review ends your turn, so say your part here. For the central question, that is any reaction and then the question, or the case of it that their design hasn’t settled, with a question mark. For design-review, it is only a reaction to their last answer.',
    ),
});

/** Creates the tools of one turn, which report to `ending`. */
function createTurnActions(ending: TurnEnding): Record<string, InterviewerAction> {
  // Code can't tell whether prose has asked a question. Ending the turn with it makes sure that it is asked exactly once.
  const openAndAsk: InterviewerAction<z.infer<typeof nextInput>> = {
    ...nextQuestion,
    input: nextInput,
    run(input, copy, context) {
      if (ending.text !== undefined) throw new InvalidInputError('Your turn has ended.');
      const previousId = copy.interview.topic;
      const result = nextQuestion.run(input, copy, context);
      const { id, question } = getTopic(copy.problem, copy.interview.topic);
      if (id === previousId || wasDiscussed(copy.interview, id)) return result;
      const words = sanitizeTurnText(input.words ?? '');
      const withQuestion = `${words}\n\n${question}`.trim();
      // A model that doesn't expect the central question to be next sends only a reaction.
      if (id === copy.interview.deepDives[0]) ending.text = words.includes('?') ? words : withQuestion;
      if (id === 'design-review') ending.text = withQuestion;
      return result;
    },
  };
  const translateDesign: InterviewerAction<{ leadIn?: string }> = {
    description:
      'Have the candidate’s words written down for the judge, bugs included. Use this when they want their design or a repair tested, answer Quorum’s questions about it, or correct a readback. It ends your turn.',
    input: z.object({ leadIn: z.string().optional().describe('Anything that you need to say first') }),
    run({ leadIn = '' }, { interview, problem }) {
      assertCanEnterDesign(interview, problem);
      ending.needsTranslation = true;
      ending.text ??= sanitizeTurnText(leadIn);
      return 'Quorum will reply to the candidate.';
    },
  };
  return { ...INTERVIEWER_ACTIONS, next_question: openAndAsk, translate_design: translateDesign };
}

async function takeTurn(
  model: InterviewerModel,
  record: InterviewRecord,
  problem: Problem,
  context: InterviewContext,
) {
  const ending: TurnEnding = {};
  const { request, copy } = await buildRequest(record, problem, createTurnActions(ending), context);
  const { text, failure } = await model.takeTurn({ ...request, isFinished: () => ending.text !== undefined });
  if (failure) return failure;
  const interview = updateDiscussion(copy.interview, { wasLedByModel: true });
  if (isInterviewOver(interview)) return { interview, effects: [...say(text), ...copy.effects] };
  const effects = [...copy.effects, ...say(ending.text ?? text)];
  if (!ending.needsTranslation) return addTestOffer({ interview, effects }, problem);
  const translated = await translate(model, { ...record, state: interview }, problem, context);
  return translated === 'over-budget' ? translated : prependEffects(effects, translated);
}

/** The translator gets a request of its own, because the interviewer has seen the strong answers and any verdict. */
async function translate(
  model: InterviewerModel,
  record: InterviewRecord,
  problem: Problem,
  context: InterviewContext,
): Promise<Transition | 'over-budget'> {
  const { state } = record;
  const { source, target } = await loadTranslationSource(record, problem, context);
  const reviewed = await requestTranslation(model, getAccount(record), target, source, context);
  if (reviewed === 'over-budget') return reviewed;
  const move: InterviewMove = reviewed
    ? createTranslationMove(reviewed, context.eventKey)
    : { type: 'translate', prompt: TRANSLATION_FAILURE_TEXT };
  return applyInterviewMove({ ...state, wasTestOffered: true }, problem, move, context.now());
}

/** Has the model assess a finished interview. Returns undefined if it fails, has done so already or has nothing to assess. */
export async function computeModelReview(
  record: InterviewRecord,
  problem: Problem,
  context: InterviewContext,
): Promise<Transition | 'over-budget' | undefined> {
  const model = findModel(record.state, context);
  if (!model || record.state.messageCount === 0 || getModelReview(record.state)) return undefined;
  const { request, copy } = await buildRequest(
    record,
    problem,
    { write_debrief: writeDebrief },
    context,
    'Call write_debrief.',
  );
  const isFinished = () => getModelReview(copy.interview) !== undefined;
  const { failure } = await model.takeTurn({ ...request, maxOutputTokens: MAX_DEBRIEF_TOKENS, isFinished });
  if (failure === 'over-budget') return failure;
  return isFinished() ? { interview: copy.interview, effects: [] } : undefined;
}

async function buildRequest(
  record: InterviewRecord,
  problem: Problem,
  actions: Readonly<Record<string, InterviewerAction>>,
  context: InterviewContext,
  task?: string,
): Promise<{ request: ModelTurnRequest; copy: WorkingCopy }> {
  const { id, state } = record;
  const transcript = await context.store.interviews.getTranscript(id);
  // The opening line quotes the candidate's own question, which must not pass for the model's words.
  const omitQuestion = (line: string) => (state.question ? line.replace(problem.prompt, '') : line);
  const quorum = {
    question: state.question,
    status: formatStatus(state, context.now()),
    ...(await describeDesign(record, context)),
    task,
  };
  const copy = {
    interview: state,
    effects: [],
    problem,
    messages: compact([quorum.drawing, ...listCandidateMessages(transcript)]),
  };
  const request: ModelTurnRequest = {
    account: getAccount(record),
    // What changes on every turn comes last, so that a server can reuse its work on the rest.
    instructions: [INTERVIEWER_INSTRUCTIONS, MESSAGE_FORMAT, await formatBrief(state, problem)].join('\n\n'),
    messages: [
      ...transcript.map(({ speaker, text }) =>
        speaker === 'candidate'
          ? { role: 'user' as const, content: JSON.stringify({ candidate: text }) }
          : { role: 'assistant' as const, content: omitQuestion(text) },
      ),
      { role: 'user', content: JSON.stringify({ quorum }) },
    ],
    tools: Object.entries(actions).map(([name, action]) => ({
      ...action,
      name,
      run: (input) => action.run(input, copy, context),
    })),
  };
  return { request: addFocus(request, state), copy };
}
