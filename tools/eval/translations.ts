/**
 * Replays conversations in which an assistant wrote down a spoken design. In `translations.jsonl`, language models played
 * the candidates and the assistants, and another one read each conversation to fill in `isAsked`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { judgeDesign } from '@quorum/judge';
import { createBrief } from '@quorum/judge/notation';
import { median } from 'es-toolkit';
import * as z from 'zod';
import { UsageError } from '../../src/cli/command-line.ts';
import { requireJudgedTarget } from '../../src/content/problems/judged-targets.ts';
import { reviewTranslation } from '../../src/features/design/translation/review.ts';
import { translationSchema } from '../../src/features/design/translation/rules.ts';
import { projectRoot } from '../../src/infra/content-loader.ts';
import { PERFECT_CANDIDATE, playInterview } from '../../tests/support/candidates.ts';
import { type CaseLine, formatRate, readCaseLines, requireCaseProblem } from './cases.ts';

const INTERVIEW_COUNT = 10;
const LAZY_ANSWER = 'Just do whatever is correct.';

const trialSchema = translationSchema.extend({
  id: z.string(),
  problem: z.string(),
  category: z.enum(['right', 'buggy', 'vague']),
  /** The path of the listed design that the candidate had in mind. */
  source: z.string(),
  /** Everything that the candidate said. */
  messages: z.array(z.string()),
  toolCalls: z.int(),
  /** The calls that only replaced a readback that was dropped, because many conversations shared one learner. */
  repeatedCalls: z.int().default(0),
  /** The candidate got a neutral question, whose answer settled the decisive point, before any readback. */
  isAsked: z.boolean().optional(),
});
type Trial = z.infer<typeof trialSchema>;

const FORMAT = `Each line is JSON with ${Object.keys(trialSchema.shape).join(', ')}.`;

function parseTrial({ text, where }: CaseLine): Trial {
  try {
    return trialSchema.parse(JSON.parse(text));
  } catch {
    throw new UsageError(`${where} is malformed. ${FORMAT}`);
  }
}

/** The other answers are scripted, so the scores differ only by what becomes of the design. */
async function scoreInterviews(trial: Trial) {
  const problem = requireCaseProblem(trial.problem, trial.id);
  const brief = createBrief((await requireJudgedTarget(problem.id)).specification);
  const score = async (changes: Partial<typeof PERFECT_CANDIDATE>) =>
    (await playInterview(problem, { ...PERFECT_CANDIDATE, ...changes })).score;
  const translate = (messages: readonly string[]) => ({
    design: trial.design,
    knowsDesign: reviewTranslation({ ...trial, brief, messages }).review.kind === 'readback',
  });
  return {
    typed: await score({ design: readFileSync(join(projectRoot, trial.source), 'utf8') }),
    spoken: await score(translate(trial.messages)),
    lazy: await score({ ...translate([LAZY_ANSWER]), speak: () => LAZY_ANSWER, choose: () => 0 }),
  };
}

export async function evaluateTranslations(file: string): Promise<void> {
  const trials = readCaseLines(file, FORMAT).map(parseTrial);
  const accepted = new Set<Trial>();
  for (const trial of trials) {
    const { verdict, headline } = judgeDesign(
      (await requireJudgedTarget(trial.problem)).specification,
      trial.design,
    );
    if (verdict === 'accepted') accepted.add(trial);
    if (accepted.has(trial) === trial.source.includes('/rejected/'))
      console.log(`✗ ${trial.id} (${trial.category}): ${headline}`);
  }
  const list = (category: Trial['category']) => trials.filter((one) => one.category === category);
  const interviews = [];
  for (const trial of list('right').slice(0, INTERVIEW_COUNT))
    interviews.push({ id: trial.id, ...(await scoreInterviews(trial)) });
  console.table(interviews);
  const rate = (
    category: Trial['category'],
    isCounted: (one: Trial) => unknown = (one) => accepted.has(one),
  ) => formatRate(list(category).filter(isCounted).length, list(category).length);
  console.log(
    [
      `Right designs accepted ${rate('right')}`,
      `buggy ones accepted ${rate('buggy')}`,
      `vague ones asked about ${rate('vague', ({ isAsked }) => isAsked)}`,
      `median tool calls ${median(trials.map(({ toolCalls }) => toolCalls))} (${median(trials.map((one) => one.toolCalls - one.repeatedCalls))} without repeats)`,
      `most points lost by talking ${Math.max(...interviews.map(({ typed, spoken }) => typed - spoken))}`,
      `best lazy score ${Math.max(...interviews.map(({ lazy }) => lazy))}`,
    ].join(', '),
  );
}
