import { describe, expect, it } from 'vitest';
import type { SectionId } from '../../../../src/features/interview/agenda.ts';
import { findClarifyingQuestions } from '../../../../src/features/interview/reading/clarifying-questions.ts';
import { getProblem } from '../../../support/interviews.ts';

const problem = getProblem('rate-limiter');

describe('findClarifyingQuestions', () => {
  const findFacts = (message: string, stage: SectionId) =>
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
