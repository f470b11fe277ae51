/** Measures how well the interviewer recognizes the rubric points that labeled messages make. */
import * as z from 'zod';
import { UsageError, writeOutput } from '../../src/cli/command-line.ts';
import { INTERVIEW_STAGE_IDS, type RubricPoint } from '../../src/content/problems/index.ts';
import { createInterviewState } from '../../src/features/interview/interview.ts';
import {
  lookUpFact,
  type RefereeSession,
  recordAssessment,
} from '../../src/features/interview/interviewer/actions.ts';
import { formatBrief, INTERVIEWER_INSTRUCTIONS } from '../../src/features/interview/interviewer/brief.ts';
import {
  findClarifyingQuestions,
  listFactTexts,
} from '../../src/features/interview/reading/clarifying-questions.ts';
import { listRubricTexts, matchRubricPoints } from '../../src/features/interview/reading/rubric-matcher.ts';
import { embedTexts } from '../../src/features/interview/reading/similarity.ts';
import { INTERVIEW_STAGES } from '../../src/features/interview/stages.ts';
import type { EmbeddingModel } from '../../src/infra/embeddings/index.ts';
import type { LanguageModelEndpoint } from '../../src/infra/llm/index.ts';
import { createInterviewerModel } from '../../src/infra/llm/interviewer-model.ts';
import { UNLIMITED_BUDGET } from '../../src/infra/llm/token-budget.ts';
import { getLanguageModelEndpoint, readConfig } from '../../src/lib/config.ts';
import {
  type CaseLine,
  describeMatcher,
  formatRate,
  openMatcherEmbeddings,
  readCaseLines,
  requireCaseProblem,
} from './cases.ts';

export const RUBRIC_MATCHERS = ['language-model', 'local-model', 'keywords'] as const;

const FORMAT = `Expected one JSON object per line with problem, stage (${INTERVIEW_STAGE_IDS.join(', ')}), text, makes (a list of point IDs or positions) and optionally eitherWay.`;

const lineSchema = z.object({
  problem: z.string(),
  stage: z.enum(INTERVIEW_STAGE_IDS),
  text: z.string(),
  makes: z.array(z.string()),
  eitherWay: z.array(z.string()).default([]),
});

type RubricCase = ReturnType<typeof parseCase>;

function parseCase({ text, where }: CaseLine) {
  let line: z.output<typeof lineSchema>;
  try {
    line = lineSchema.parse(JSON.parse(text));
  } catch {
    throw new UsageError(`${where} is malformed. ${FORMAT}`);
  }
  return { ...line, where, problem: requireCaseProblem(line.problem, where) };
}

const isPosition = (label: string): boolean => /^[a-z]+\.\d+$/.test(label);

const hasLabel = (labels: readonly string[], { id, formerId = id }: RubricPoint): boolean =>
  labels.includes(id) || labels.includes(formerId);

interface Verdict {
  /** The ids of the points that were found outside the `clarify` stage. */
  readonly points: readonly string[];
  /** The ids of the facts that were asked for, which is how a point in the `clarify` stage is made. */
  readonly facts: readonly string[];
}

async function match({ text, problem, stage }: RubricCase, embeddings?: EmbeddingModel) {
  const { mentions, possiblyCoveredPoints } = matchRubricPoints(
    text,
    problem,
    { stage },
    await embedTexts(listRubricTexts(text, problem), embeddings),
  );
  const questions = findClarifyingQuestions(
    text,
    problem,
    { stage },
    await embedTexts(listFactTexts(text, problem, { stage }), embeddings),
  );
  return {
    points: mentions.map(({ point }) => point),
    facts: questions.flatMap(({ factIds }) => factIds),
    touched: possiblyCoveredPoints,
  };
}

/** Gives the model one turn as the interviewer, with the two tools that say what it found in a message. */
async function review(
  { text, problem, stage }: RubricCase,
  endpoint: LanguageModelEndpoint,
): Promise<Verdict | undefined> {
  // Each message gets a new client, so that the circuit breaker doesn't skip messages after a few failures.
  const model = createInterviewerModel(endpoint, UNLIMITED_BUDGET, Date.now, () => {});
  const session: RefereeSession = {
    interview: {
      ...createInterviewState({ problem: problem.id, level: 5, seed: 0 }, 0),
      stage,
      modelReview: { model: model.name, judgments: [], failures: 0 },
    },
    problem,
    transcript: [{ speaker: 'candidate', text, at: 0 }],
  };
  const facts: string[] = [];
  const { failure } = await model.takeTurn({
    interviewKey: 'evaluation',
    instructions: `${INTERVIEWER_INSTRUCTIONS}\n\n${formatBrief(session.interview, problem)}`,
    messages: [
      { role: 'assistant', content: INTERVIEW_STAGES[stage].openingPrompts[0] },
      { role: 'user', content: text },
    ],
    tools: [
      {
        ...recordAssessment,
        name: 'record_judgment',
        run: (input: z.infer<typeof recordAssessment.input>) => recordAssessment.run(input, session),
      },
      {
        ...lookUpFact,
        name: 'look_up_fact',
        run(input: z.infer<typeof lookUpFact.input>) {
          facts.push(...input.facts);
          return lookUpFact.run(input, session);
        },
      },
    ],
  });
  if (failure) return undefined;
  const judgments = session.interview.modelReview?.judgments ?? [];
  return { points: judgments.flatMap(({ point, verdict }) => (verdict === 'made' ? point : [])), facts };
}

function chooseEndpoint(matcher?: string): LanguageModelEndpoint | undefined {
  if (matcher !== undefined && matcher !== 'language-model') return undefined;
  const { MODEL_URL, MODEL_NAME, MODEL_KEY, MODEL_TURN_TIMEOUT_MS } = process.env;
  const endpoint = getLanguageModelEndpoint(
    readConfig({ MODEL_URL, MODEL_NAME, MODEL_KEY, MODEL_TIMEOUT_MS: MODEL_TURN_TIMEOUT_MS }),
  );
  if (matcher && !endpoint) throw new UsageError('Set MODEL_URL and MODEL_NAME to use a language model.');
  return endpoint;
}

/**
 * Prints each message that is judged wrongly, and then the figures on the last line. Misconceptions and the
 * points in `eitherWay` are ignored. In a file that labels by position, so are points without a `formerId`.
 *
 * @param matcher The default is the best one that is configured.
 * @throws UsageError if the file is malformed or the matcher is unavailable.
 */
export async function evaluateRubric(
  file: string,
  matcher?: (typeof RUBRIC_MATCHERS)[number],
): Promise<void> {
  const cases = readCaseLines(file, FORMAT).map(parseCase);
  const endpoint = chooseEndpoint(matcher);
  const embeddings = await openMatcherEmbeddings(matcher);
  const usesPositions = cases.some(({ makes, eitherWay }) => [...makes, ...eitherWay].some(isPosition));
  const results = [];
  let failures = 0;
  for (const one of cases) {
    const { points } = one.problem.rubric;
    const matched = await match(one, embeddings);
    const verdict = endpoint ? await review(one, endpoint) : matched;
    if (!verdict) failures++;
    const facts = one.stage === 'clarify' ? (verdict?.facts ?? []) : [];
    const scored = points
      .filter((point) => point.weight !== 'misconception' && !hasLabel(one.eitherWay, point))
      .filter(({ id, formerId }) => !usesPositions || formerId || one.makes.includes(id))
      .map((point) => ({
        point,
        isLabeled: hasLabel(one.makes, point),
        isFound: verdict?.points.includes(point.id) || point.facts.some((fact) => facts.includes(fact)),
        isTouched: matched.touched.includes(point.id),
      }));
    const mistakes = [
      ...scored
        .filter(({ isLabeled, isFound }) => isLabeled !== isFound)
        .map(({ point, isLabeled }) => `${isLabeled ? 'missed' : 'wrongly found'} ${point.id}`),
      ...one.makes
        .filter((label) => !points.some((point) => hasLabel([label], point)))
        .map((label) => `ignored the unknown label ${label}`),
    ];
    if (mistakes.length > 0) writeOutput(`${one.where} (${one.problem.id}): ${mistakes.join(', ')}`);
    results.push(...scored);
  }

  const labeled = results.filter(({ isLabeled }) => isLabeled);
  const found = results.filter(({ isFound }) => isFound);
  const correct = labeled.filter(({ isFound }) => isFound).length;
  const formatUntouched = (group: typeof labeled) => {
    const touchable = group.filter(({ point }) => point.stage !== 'clarify');
    return formatRate(touchable.filter(({ isTouched }) => !isTouched).length, touchable.length);
  };
  writeOutput(
    `Not touched, and so open to a follow-up question: ${formatUntouched(labeled)} of the labeled points and ${formatUntouched(results.filter(({ isLabeled }) => !isLabeled))} of the others, by ${describeMatcher(embeddings)}`,
  );
  const matcherName = endpoint
    ? `language model (${endpoint.modelName}), which failed on ${failures} of ${cases.length} messages`
    : describeMatcher(embeddings);
  writeOutput(
    `recall ${formatRate(correct, labeled.length)}, precision ${formatRate(correct, found.length)}, judge: ${matcherName}`,
  );
}
