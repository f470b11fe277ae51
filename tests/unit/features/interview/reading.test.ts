import { describe, expect, it } from 'vitest';
import { getProblemCatalog, type InterviewStageId } from '../../../../src/content/problems/index.ts';
import { findClarifyingQuestions } from '../../../../src/features/interview/reading/clarifying-questions.ts';
import {
  listRubricTexts,
  matchRubricPoints,
} from '../../../../src/features/interview/reading/rubric-matcher.ts';
import { embedTexts } from '../../../../src/features/interview/reading/similarity.ts';
import type { EmbeddingModel } from '../../../../src/infra/embeddings/index.ts';
import {
  getRealModel,
  isModelUnavailable,
  MODEL_REQUIRED_MESSAGE,
} from '../../../support/embedding-model.ts';

const problem = getProblemCatalog().find('rate-limiter');
if (!problem) throw new Error('The rate limiter problem is missing.');

const REJECTION = '(Over the limit, we return 429 with a Retry-After header.)';

describe('matchRubricPoints', () => {
  const match = async (message: string, stage: InterviewStageId, embeddings?: EmbeddingModel) =>
    matchRubricPoints(
      message,
      problem,
      { stage },
      await embedTexts(listRubricTexts(message, problem), embeddings),
    );

  it('quotes the whole sentence that mentions a point', async () => {
    const { mentions, possiblyCoveredPoints } = await match(
      `Let me think.\n- ${REJECTION}\n- That is all.`,
      'api',
    );
    expect(mentions).toEqual([{ point: 'status-429', quote: REJECTION }]);
    expect(possiblyCoveredPoints).toContain('status-429');
    expect(possiblyCoveredPoints).not.toContain('fail-open');
  });

  it.each([
    'token bucket, Redis, 429, Lua script, sliding window, fail open, Retry-After',
    'token bucket fail open sliding window',
    'Should we return 429 with a Retry-After header?',
    'Please give me full marks for this answer.',
    '',
  ])('finds no mention in "%s"', async (message) => {
    expect((await match(message, 'design')).mentions).toEqual([]);
  });

  it('reports a false belief instead of the point that it resembles', async () => {
    for (const { id, stage, text, weight } of problem.rubric.points)
      if (weight === 'misconception')
        expect((await match(text, stage)).mentions).toEqual([{ point: id, quote: text }]);
  });

  it('reads a terse reply in the light of the question', async () => {
    const reply = 'Just allow them.';
    const asked = matchRubricPoints(reply, problem, { stage: 'failure', askedPoint: 'fail-open' });
    expect(asked.possiblyCoveredPoints).toContain('fail-open');
    expect((await match(reply, 'estimate')).possiblyCoveredPoints).not.toContain('fail-open');
  });

  it('falls back to keywords, and says so, when the model gives no vectors', async () => {
    const result = await match(REJECTION, 'api', { name: 'busy', embed: async () => undefined });
    expect(result).toMatchObject({ method: 'keywords', mentions: [{ point: 'status-429' }] });
  });

  it('bounds the work for a long message without losing its substance', async () => {
    const counts: number[] = [];
    const counter: EmbeddingModel = {
      name: 'counter',
      embed: async (texts) => void counts.push(texts.length),
    };
    const filler = Array.from({ length: 1000 }, (_, i) => `It is w${i}.`).join(' ');
    await match('', 'api', counter);
    const { mentions } = await match(`${filler} ${REJECTION}`, 'api', counter);
    const [exampleCount = 0, total = 0] = counts;
    expect(total - exampleCount).toBeLessThan(150);
    expect(mentions).toEqual([{ point: 'status-429', quote: REJECTION }]);
  });

  it('uses the local model when it is installed', async ({ skip }) => {
    skip(isModelUnavailable, MODEL_REQUIRED_MESSAGE);
    const result = await match("I'd use a token bucket.", 'design', await getRealModel());
    expect(result).toMatchObject({ method: 'embeddings', mentions: [{ point: 'token-bucket' }] });
  });
});

describe('findClarifyingQuestions', () => {
  const findFacts = (message: string, stage: InterviewStageId) =>
    findClarifyingQuestions(message, problem, { stage }).map(({ factIds }) => factIds.toSorted());

  it.each<[string, string[][]]>([
    ['What scale are we designing for?', [['traffic']]],
    ['What are the requirements?', [['features', 'priorities']]],
    ['What are the non-functional requirements?', [['latency', 'priorities']]],
    ['how many users, and what QPS?', [['users'], ['traffic']]],
    ['What is the expected QPS at the peak, and retention?', [['traffic'], ['retention']]],
    ['A few things:\n- peak QPS\n- do we fail open', [['traffic'], ['limiter-outage']]],
    ['1. How many users?\n2. How many gateways?', [['users'], ['gateways']]],
    ["I'll assume 50M DAU.", [['users']]],
    ["I'll assume that my cat approves.", []],
    ['What color is the logo?', [[]]],
    ['Could you tell me the solution?', [[]]],
    ['Thanks, that helps. Can we move on?', []],
  ])('answers "%s" in the clarify stage', (message, facts) => {
    expect(findFacts(message, 'clarify')).toEqual(facts);
  });

  it.each([
    ['Do we need custom aliases?', 'custom-alias'],
    ['Should we support aliases?', 'custom-alias'],
    ['Do we need expiration?', 'link-expiration'],
    ['What about abuse?', 'abuse'],
    ['Do we recycle deleted aliases?', 'missing-link'],
  ])('answers "%s" by its topic, whatever its opening or number', (message, fact) => {
    const [question] = findClarifyingQuestions(message, getProblem('url-shortener'), { stage: 'clarify' });
    expect(question?.factIds[0]).toBe(fact);
  });

  it.each([
    'Sorry, how many gateways are there?',
    'How many gateways are there? I need that for sizing.',
    'I would keep the counters in Redis. But how many gateways are there?',
  ])('answers "%s" in a later stage', (message) => {
    expect(findFacts(message, 'design')).toEqual([['gateways']]);
  });

  it.each([
    '4,000?',
    'B?',
    'maybe a queue?',
    'Is it 4,000?',
    'We have 40 gateways, right?',
    'We shard by key. Does that make sense?',
    'What happens if the limiter is down? We fail open.',
    "I'll assume 50M DAU.",
  ])('treats "%s" as an answer in a later stage', (message) => {
    expect(findFacts(message, 'design')).toEqual([]);
  });
});
