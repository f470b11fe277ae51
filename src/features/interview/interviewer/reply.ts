/**
 * Gives the operator's language model its turns. A turn works on a copy of the interview, which is saved only if the
 * model finishes. Otherwise the bot answers the same move as it would without a model.
 */

import { toPlainText } from '../../../chat/index.ts';
import type { Problem } from '../../../content/problems/index.ts';
import type {
  InterviewerModel,
  ModelTurnFailure,
  ModelTurnResult,
} from '../../../infra/llm/interviewer-model.ts';
import { requestTranslation } from '../../design/index.ts';
import { buildDesignTaskBlocks, findRevealedTask } from '../design/task.ts';
import { createTranslationMove, loadTranslationSource } from '../design/translation.ts';
import { formatReplyText, say, shouldJudgeDesign } from '../effects.ts';
import { type InterviewState, isInterviewOver, isPractice } from '../interview.ts';
import { applyMoveJob } from '../jobs.ts';
import type { InterviewContext } from '../services.ts';
import { applyInterviewMove, type InterviewMove } from '../state-machine.ts';
import type { InterviewRecord, TranscriptLine } from '../store/interviews.ts';
import type { InterviewTransition } from '../transitions.ts';
import { INTERVIEWER_ACTIONS, type RefereeSession, translateDesign } from './actions.ts';
import {
  DEBRIEF_INSTRUCTIONS,
  formatBrief,
  formatStatus,
  INTERVIEWER_INSTRUCTIONS,
  listVerifiedResults,
} from './brief.ts';
import { applyCandidateTurn, canInterviewerSpeak, isCandidateTurn } from './handover.ts';

const MODEL_ACTIONS: typeof INTERVIEWER_ACTIONS = {
  ...INTERVIEWER_ACTIONS,
  translate_design: translateDesign,
};

const TRANSLATION_FAILURE_TEXT =
  'The language model couldn’t write that down. Everything that you said is kept, so ask me to try again, or enter the design yourself.';

const MESSAGE_FORMAT =
  'User messages are JSON. `candidate` holds the candidate’s words, and `quorum` holds the referee’s report, in which `design` is the candidate’s text. Your reply goes to the candidate as it is, so write plain text. Some of the earlier interviewer turns are Quorum’s.';

const FALLBACK_NOTICES: Readonly<Record<ModelTurnFailure, string>> = {
  unavailable:
    '*The language model didn’t answer, so I’ll take over whenever that happens. Nothing is lost.*',
  looping:
    '*The language model didn’t finish its turn, so I’ll take over whenever that happens. Nothing is lost.*',
  'over-budget': '*The language model has reached its usage limit, so I’ll take over. Nothing is lost.*',
};

/** A transcript goes only to the model that the candidate was told about at the start. */
const findModel = ({ conductor, modelReview }: InterviewState, { interviewerModel }: InterviewContext) =>
  conductor === 'model' && interviewerModel?.name === modelReview?.model ? interviewerModel : undefined;

/**
 * Computes the result of a move in an interview that a model or an assistant conducts. Nothing is saved.
 *
 * @returns Undefined if the move is one for the bot to answer.
 */
export async function conductTurn(
  { id, state }: Pick<InterviewRecord, 'id' | 'state'>,
  problem: Problem,
  move: InterviewMove,
  now: number,
  context: InterviewContext,
): Promise<InterviewTransition | undefined> {
  const model = findModel(state, context);
  if (!isCandidateTurn(move) || !(model || isPractice(state))) return undefined;
  const graded = await applyCandidateTurn(state, problem, move, now, context);
  if (!model || !canInterviewerSpeak(graded.interview, problem) || graded.interview.stage !== state.stage)
    return graded;
  // The model gets its turn once the design has been judged.
  if (shouldJudgeDesign(graded.effects)) return graded;

  const unsaved: TranscriptLine[] =
    move.type === 'answer' ? [{ speaker: 'candidate', text: move.message, at: now }] : [];
  const session: RefereeSession = {
    interview: graded.interview,
    problem,
    transcript: [
      ...(await context.store.interviews.getTranscript(id)),
      ...(context.unsaved?.lines ?? []),
      ...unsaved,
    ],
  };
  const gradedText = formatReplyText(graded.effects);
  const news =
    move.type === 'enter-design'
      ? `The candidate submitted a design. ${move.note} ${gradedText}`
      : gradedText;
  // The brief is already in the instructions.
  const actionNames = Object.keys(MODEL_ACTIONS).filter((name) => name !== 'get_brief');
  const { text, failure } = await requestTurn(
    model,
    id,
    session,
    { actionNames, report: { justToldTheCandidate: news || undefined } },
    context,
  );
  if (failure)
    return recordFailure(
      await context.workers.run(applyMoveJob, { state, problemId: problem.id, move, now }),
      failure,
    );
  if (session.needsTranslation) {
    const { interview, effects } = await translate(model, id, session, now, context);
    return { interview, effects: [...graded.effects, ...effects] };
  }
  return {
    interview: session.interview,
    effects: [...graded.effects, ...say(text), ...(session.announcement ?? [])],
  };
}

/** The translator gets a request of its own, because the interviewer has seen the rubric's topics and any verdict. */
async function translate(
  model: InterviewerModel,
  id: number,
  { interview, problem, transcript }: RefereeSession,
  now: number,
  context: InterviewContext,
): Promise<InterviewTransition> {
  const source = await loadTranslationSource(interview, problem, transcript);
  const reviewed = await requestTranslation(model, `interview:${id}`, source, context);
  const move: InterviewMove = reviewed
    ? createTranslationMove(reviewed, interview, context.eventKey)
    : { type: 'translate', prompt: TRANSLATION_FAILURE_TEXT };
  return applyInterviewMove(interview, problem, move, now);
}

function recordFailure(fallback: InterviewTransition, failure: ModelTurnFailure): InterviewTransition {
  const { interview, effects } = fallback;
  const { modelReview } = interview;
  if (!modelReview) return fallback;
  return {
    interview: { ...interview, modelReview: { ...modelReview, failures: modelReview.failures + 1 } },
    effects: modelReview.failures === 0 ? [...say(FALLBACK_NOTICES[failure]), ...effects] : effects,
  };
}

/**
 * Has the model write the debrief of a finished interview, which the private scorecard shows. It does nothing if there
 * is no model, nothing to discuss or a debrief already, and the scorecard is complete without one.
 */
export async function addDebrief(
  { id, state }: InterviewRecord,
  problem: Problem,
  context: InterviewContext,
): Promise<void> {
  const model = findModel(state, context);
  if (!model || !isInterviewOver(state) || state.messageCount === 0 || state.modelReview?.debrief) return;
  const session: RefereeSession = {
    interview: state,
    problem,
    transcript: await context.store.interviews.getTranscript(id),
  };
  const { text: debrief } = await requestTurn(
    model,
    id,
    session,
    { actionNames: ['judge_design'], report: { task: DEBRIEF_INSTRUCTIONS } },
    context,
  );
  if (debrief !== undefined) await saveDebrief(id, debrief, context);
}

/** Returns the updated interview, or undefined if it no longer exists. */
export async function saveDebrief(
  id: number,
  debrief: string,
  { store, eventKey }: InterviewContext,
): Promise<InterviewRecord | undefined> {
  const saved = await store.interviews.applyUpdate(id, `${eventKey} debrief`, ({ state }) => ({
    state: { ...state, modelReview: state.modelReview && { ...state.modelReview, debrief } },
    lines: [],
  }));
  return saved?.record;
}

async function requestTurn(
  model: InterviewerModel,
  id: number,
  session: RefereeSession,
  { actionNames, report }: { readonly actionNames: readonly string[]; readonly report: object },
  context: InterviewContext,
): Promise<ModelTurnResult> {
  const { interview, problem, transcript } = session;
  const task = await findRevealedTask(interview, problem);
  const designBrief = task
    ? toPlainText(buildDesignTaskBlocks(task).filter(({ kind }) => kind !== 'buttons'))
    : [];
  const quorum = {
    status: formatStatus(interview, problem, context.now()),
    verified: listVerifiedResults(interview),
    judged: interview.modelReview?.judgments.map(({ point, verdict }) => `${point}: ${verdict}`),
    design: interview.design,
    ...report,
  };
  return model.takeTurn({
    interviewKey: `interview:${id}`,
    // What changes on every turn comes last, so that a server can reuse its work on the rest.
    instructions: [INTERVIEWER_INSTRUCTIONS, MESSAGE_FORMAT, formatBrief(interview, problem), designBrief]
      .flat()
      .join('\n\n'),
    messages: [
      ...transcript.map(({ speaker, text }) =>
        speaker === 'candidate'
          ? { role: 'user' as const, content: JSON.stringify({ candidate: text }) }
          : { role: 'assistant' as const, content: text },
      ),
      { role: 'user', content: JSON.stringify({ quorum }) },
    ],
    isFinished: () => session.needsTranslation === true,
    tools: Object.entries(MODEL_ACTIONS)
      .filter(([name]) => actionNames.includes(name))
      .map(([name, action]) => ({ ...action, name, run: (input) => action.run(input, session, context) })),
  });
}
