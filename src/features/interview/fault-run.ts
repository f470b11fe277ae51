/**
 * Injects a fault into a protocol that the problem depends on. The run is shown up to the fault, the candidate
 * predicts what happens, and then the rest is shown.
 */

import { getElementOrThrow, InvalidInputError } from '@quorum/util';
import { crossFeatureActions } from '../../bot/links.ts';
import { buildTextIfNotEmpty, buttons, type MessageBlock } from '../../chat/index.ts';
import type { Problem } from '../../content/problems/index.ts';
import { questionGenerationJob } from '../../content/questions/index.ts';
import { renderFullQuestionRun, renderRunUpToQuestionMoment } from '../practice/index.ts';
import { formatChoiceQuestion, formatOpenQuestion } from './conversation/questions.ts';
import type { ChoiceQuestion, InterviewState } from './interview.ts';
import type { InterviewContext } from './services.ts';
import type { InterviewRecord } from './store/interviews.ts';
import { isFaultRunHidden } from './transitions.ts';

interface FaultRunPresentation {
  readonly picture?: readonly MessageBlock[];
  /** Describes the fault or its outcome. It is also added to the transcript. */
  readonly summary: string;
  /** What to ask about a run that was stopped at the fault. */
  readonly question?: ChoiceQuestion;
  readonly extraBlocks?: readonly MessageBlock[];
}

/**
 * Shows the run, or nothing if the interview has since moved past that part of it. The question depends on the run, so
 * it is stored here, and the updated record is returned.
 */
export async function showFaultRun(
  record: InterviewRecord,
  problem: Problem,
  stopAtFault: boolean,
  context: InterviewContext,
): Promise<{ readonly record: InterviewRecord; readonly blocks: readonly MessageBlock[] }> {
  const { id, state } = record;
  if (!state.faultRun || isFaultRunHidden(state) !== stopAtFault) return { record, blocks: [] };
  const simulation = simulateProtocol(id, problem, stopAtFault, context);
  const {
    picture = [],
    summary,
    question,
    extraBlocks = [],
  } = await simulation.catch((error: unknown): FaultRunPresentation => {
    if (!(error instanceof InvalidInputError)) throw error;
    return { summary: `I couldn’t run the simulation. ${error.message}` };
  });
  const words = [summary, stopAtFault ? formatPredictionRequest(state, problem, question) : '']
    .join('\n')
    .trim();
  const updated = await context.store.interviews.applyUpdate(
    id,
    // Each member of a team opens the run separately, but the transcript needs it only once.
    state.format ? `ran to the ${stopAtFault ? 'fault' : 'end'}` : `${context.eventKey} ran`,
    ({ state: latest }) => ({
      state: stopAtFault && isFaultRunHidden(latest) ? storeQuestion(latest, question) : latest,
      lines: [{ speaker: 'interviewer', text: `(Simulation) ${words}`, at: context.now() }],
    }),
  );
  return {
    record: updated?.record ?? record,
    blocks: [...picture, ...buildTextIfNotEmpty(words), ...extraBlocks],
  };
}

/** Without a question, there is nothing to predict, so the stage continues with its usual opening. */
const storeQuestion = (state: InterviewState, question: ChoiceQuestion | undefined): InterviewState =>
  question
    ? { ...state, faultRun: { isRevealed: false, question } }
    : { ...state, openQuestion: undefined, faultRun: undefined };

const formatPredictionRequest = (
  state: InterviewState,
  problem: Problem,
  question: ChoiceQuestion | undefined,
): string =>
  question ? formatChoiceQuestion(question) : formatOpenQuestion(storeQuestion(state, undefined), problem);

/** Not every run contains the situation that the question asks about. */
const MAX_SEED_ATTEMPTS = 24;

/** The interview id determines the seed, so that both images show the same run. */
async function simulateProtocol(
  id: number,
  { protocols }: Problem,
  stopAtFault: boolean,
  context: InterviewContext,
): Promise<FaultRunPresentation> {
  const [scenarioId = '', generatorId = ''] = getElementOrThrow(protocols, id % protocols.length).split('/');
  for (let seed = id; seed < id + MAX_SEED_ATTEMPTS; seed++) {
    const generated = await context.workers.run(questionGenerationJob, { scenarioId, generatorId, seed });
    const solution = generated?.choices.find(({ isCorrect }) => isCorrect)?.text;
    if (!generated?.moment || solution === undefined) continue;
    const { prompt, choices, explanation } = generated;
    if (stopAtFault) {
      const options = choices.map(({ text: option, isCorrect, explanation: why }) => ({
        text: option,
        isCorrect,
        explanation: why,
      }));
      return {
        picture: await renderRunUpToQuestionMoment(generated, context),
        summary: '',
        question: { prompt, options, solution, explanation },
      };
    }
    const openAction = crossFeatureActions.simulate.open.id({
      runId: await context.store.runs.save(generated.moment.runConfig, context.now()),
    });
    return {
      picture: await renderFullQuestionRun(generated, context),
      summary: `**${solution}**`,
      extraBlocks: [buttons({ action: openAction, label: 'Step through the run' })],
    };
  }
  throw new InvalidInputError('None of the runs produced the situation I wanted to ask about.');
}
