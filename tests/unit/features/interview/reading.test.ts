import { describe, expect, it } from 'vitest';
import { findClarifyingQuestions } from '../../../../src/features/interview/parsing/clarifying-questions.ts';
import { createInterviewState } from '../../../../src/features/interview/rules/design.ts';
import { say } from '../../../../src/features/interview/rules/effects.ts';
import { answerQuestions } from '../../../../src/features/interview/rules/facts.ts';
import { getProblem } from '../../../support/app/interviews.ts';

const problem = getProblem('rate-limiter');

describe('findClarifyingQuestions', () => {
  const findFacts = (message: string) =>
    findClarifyingQuestions(message, problem).map(({ factIds }) => factIds.toSorted());

  it.each<[string, string[][]]>([
    ['What scale are we designing for?', [['traffic']]],
    ['What are the requirements?', [['features', 'priorities']]],
    ['What are the non-functional requirements?', [['latency', 'priorities']]],
    ['How many customers?', [['users']]],
    ['How many requests can a customer send?', [['limit-key']]],
    ['how many users, and what QPS?', [['users'], ['traffic']]],
    ['What is the expected QPS at the peak, and retention?', [['traffic'], ['retention']]],
    ['A few things:\n- peak QPS\n- do we fail open', [['traffic'], ['limiter-outage']]],
    ['1. How many users?\n2. How many gateways?', [['users'], ['gateways']]],
    ["I'll assume 50M DAU.", [['users']]],
    ["I'll assume that my cat approves.", []],
    ['What color is the logo?', [[]]],
    ['Could you tell me the solution?', [[]]],
    ['Thanks, that helps.', []],
  ])('answers "%s"', (message, facts) => {
    expect(findFacts(message)).toEqual(facts);
  });

  it.each([
    ['Do we need custom aliases?', 'custom-alias'],
    ['Should we support aliases?', 'custom-alias'],
    ['Do we need expiration?', 'link-expiration'],
    ['What about abuse?', 'abuse'],
    ['Do we recycle deleted aliases?', 'missing-link'],
  ])('answers "%s" by its topic, whatever its opening or number', (message, fact) => {
    const [question] = findClarifyingQuestions(message, getProblem('url-shortener'));
    expect(question?.factIds[0]).toBe(fact);
  });

  it.each([
    'Sorry, how many gateways are there?',
    'How many gateways are there? I need that for sizing.',
    'I would keep the counters in Redis. But how many gateways are there?',
  ])('finds the question in "%s"', (message) => {
    expect(findFacts(message)).toEqual([['gateways']]);
  });

  it.each([
    ['notifications', 'do we need to support different languages?', ['templates']],
    ['chat', 'When someone joins a group do they see the old messages?', []],
    ['chat', 'Do we need to support different wallpapers?', []],
    ['rate-limiter', 'How much overhead can the limiter add to each call?', ['latency']],
    ['hotel-booking', 'Can a guest change their dates?', []],
    ['hotel-booking', 'do guests ever change their dates', []],
    ['hotel-booking', 'Is it possible to change the dates?', []],
    ['payments', 'Can a customer leave a tip?', []],
    ['leaderboard', 'Can players buy extra lives?', []],
    ['hotel-booking', 'Can a guest get a refund?', ['cancellation']],
    ['hotel-booking', 'Are the same rooms also listed on Expedia?', ['inventory-owner']],
  ])('tells no unrelated fact of %s for "%s"', (id, message, factIds) => {
    expect(findClarifyingQuestions(message, getProblem(id))).toMatchObject([{ factIds }]);
  });

  it.each([
    ['if someone double clicks an ad do we charge twice', 'duplicates'],
    ['for the advertiser dashboards how fresh do the numbers need to be', 'freshness'],
    ['Do we charge twice for a double click? What about duplicates?', 'duplicates'],
    ['so the clicks go into kafka and then flink aggregates them per minute', 'nothing'],
    ['hmm give me a moment to think about the ads and clicks here', 'nothing'],
  ])('replies to "%s" with %s, at most once', (message, factId) => {
    const adClicks = getProblem('ad-clicks');
    const interview = createInterviewState(
      { problem: adClicks.id, level: 4, interviewer: { kind: 'quorum' }, deepDives: [] },
      0,
    );
    const { effects } = answerQuestions(interview, adClicks, findClarifyingQuestions(message, adClicks));
    const fact = adClicks.factSheet.facts.find(({ id }) => id === factId);
    expect(effects).toEqual(fact ? say(fact.answer) : []);
  });
});
