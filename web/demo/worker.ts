/** The Web Worker that runs the judge and draws its counterexamples. It answers each `WorkerRequest` in turn. */

import {
  addNextQuestion,
  addSizeSuggestion,
  auditProblem,
  judgeDesign,
  RaceCache,
  stressDesign,
} from '@quorum/judge';
import type { Specification } from '@quorum/judge/problem';
import { type Attack, openAttack, PuzzleGame } from '@quorum/judge/puzzle';
import { NEW_PLAY } from '@quorum/judge/puzzle-play';
import { buildSequenceView } from '../../src/infra/render/judge/sequence.ts';
import { reportLoaded, reportProgress } from '../lib/workers.ts';
import { loadSpecification } from './specification.ts';
import {
  TIME_LIMIT_MS,
  type WorkerJobs,
  type WorkerRequest,
  type WorkerResponse,
} from './worker-messages.ts';

addEventListener('message', async ({ data }: MessageEvent<WorkerRequest>) =>
  postMessage(await respond(data)),
);

async function respond({ job, input }: WorkerRequest): Promise<WorkerResponse> {
  try {
    if (job === 'draw') return { output: await draw(input) };
    if (job === 'puzzle') return { output: playPuzzle(input) };
    const specification = await loadSpecification(input);
    reportLoaded();
    if (job === 'judge') return { output: judge(specification, input) };
    if (job === 'stress') return { output: stressDesign(specification, input.text, input) };
    if (job === 'attack') return { output: playAttack(specification, input) };
    return { output: auditProblem(specification, input.text, { shouldStop: startTimeLimit() }) };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  }
}

/** Returns a function that ends optional work before the page gives up on the worker, so that what it has found isn't lost. */
function startTimeLimit(): () => boolean {
  const deadline = performance.now() + 0.8 * TIME_LIMIT_MS;
  return () => performance.now() > deadline;
}

const raceCache = new RaceCache();

function judge(
  specification: Specification,
  { text, answers, problem, followUp, problemText }: WorkerJobs['judge']['input'],
) {
  const shouldStop = startTimeLimit();
  const reuse = { cache: raceCache, problemKey: JSON.stringify([problem, followUp, problemText]) };
  const verdict = judgeDesign(specification, text, {
    reuse,
    onProgress: (passedTests) => reportProgress({ passedTests }),
  });
  return addNextQuestion(
    specification,
    addSizeSuggestion(specification, text, verdict, { reuse, shouldStop }),
    answers,
  );
}

// Opening either of these runs a search, and a visitor plays only one at a time.
let lastGame: { readonly key: string; readonly game: PuzzleGame } | undefined;
let lastAttack: { readonly key: string; readonly attack?: Attack } | undefined;

function playAttack(specification: Specification, { moves, ...design }: WorkerJobs['attack']['input']) {
  const key = JSON.stringify(design);
  if (lastAttack?.key !== key)
    lastAttack = { key, attack: openAttack(specification, design.text, design.scenario) };
  return lastAttack.attack?.play(moves);
}

function playPuzzle({ puzzle, play, action }: WorkerJobs['puzzle']['input']) {
  reportLoaded();
  if (lastGame?.key !== puzzle.id) lastGame = { key: puzzle.id, game: new PuzzleGame(puzzle) };
  const { game } = lastGame;
  if (action) return game.act(play, action);
  try {
    return { play, view: game.show(play) };
  } catch {
    // The saved moves were made in an earlier version of the puzzle.
    return { play: NEW_PLAY, view: game.show(NEW_PLAY) };
  }
}

async function draw({ verdict, theme }: WorkerJobs['draw']['input']) {
  const view = buildSequenceView(verdict);
  if (!view) return undefined;
  // Vega is large, and only a race needs it.
  const [{ layoutSequence }, { renderLayoutSvg }, { expressionInterpreter }] = await Promise.all([
    import('../../src/infra/render/judge/sequence-layout.ts'),
    import('../../src/infra/render/layout-svg.ts'),
    import('vega-interpreter'),
  ]);
  reportLoaded();
  const layout = layoutSequence(view);
  const url = await renderLayoutSvg(layout, theme, expressionInterpreter);
  return { url, width: layout.width, height: layout.height, alt: view.alt };
}
