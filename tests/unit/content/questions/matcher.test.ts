import { describe, expect, it } from 'vitest';
import { createRubricPhraseMatcher } from '../../../../src/content/questions/matching/index.ts';
import { computePrecisionAndRecall, matchLabeledAnswers } from './labeled-answers.ts';

/**
 * Returns the quote that matches a single rubric point with these wordings, or undefined if the text does not
 * make the point.
 */
function findMatchingQuote(wordings: string[], text: string, prompt = ''): string | undefined {
  const { matchPoint, read } = createRubricPhraseMatcher([wordings], prompt);
  const verdict = matchPoint(0, [read(text)]);
  return verdict.isMatch ? text.slice(verdict.quote.from, verdict.quote.to) : undefined;
}

describe('the rubric matcher', () => {
  it('quotes the whole sentence verbatim, including typos', () => {
    const text = 'Hmm. The **old** primary was isolatd, and it went on answring! So what?';
    expect(findMatchingQuote(['leader cut-off still/on answering'], text)).toBe(
      'The **old** primary was isolatd, and it went on answring',
    );
  });

  it.each([
    ['need fencing token', 'We need a fencing token.', 'We do not need a fencing token.'],
    ['store linearizable', 'The store is linearizable.', 'The store isn’t linearizable.'],
    [
      'use fencing token',
      'I would use a fencing token.',
      'I don’t think that we should use a fencing token.',
    ],
    ['cache helps', 'A cache helps.', 'Adding a cache would be pointless, whatever helps.'],
    ['replica not caught-up', 'The replica had not caught up.', 'The replica had caught up.'],
  ])('distinguishes %s from its negation', (wording, affirmation, negation) => {
    expect(findMatchingQuote([wording], affirmation)).toBeDefined();
    expect(findMatchingQuote([wording], negation)).toBeUndefined();
  });

  it('does not credit keyword lists, questions or restatements of the prompt', () => {
    const wordings = ['retry budget', 'fencing token', 'leader serves stale read'];
    expect(findMatchingQuote(wordings, 'Use fencing tokens.')).toBeDefined();
    for (const list of [', ', '\n- ', ' / ', '. '])
      expect(
        findMatchingQuote(
          wordings,
          ['Retry budget', 'jitter', 'fencing token', 'lease', 'quorum'].join(list),
        ),
      ).toBeUndefined();
    expect(findMatchingQuote(wordings, 'Would a fencing token help?')).toBeUndefined();
    const prompt = 'A leader of a Raft group serves reads from memory. Can it serve a stale read?';
    expect(
      findMatchingQuote(
        wordings,
        'So a leader of a Raft group serves reads from memory and can serve a stale read.',
        prompt,
      ),
    ).toBeUndefined();
  });

  it('matches numbers by their approximate value', () => {
    for (const text of ['Some 40 writes per second.', 'forty writes a second', 'about 0.04k writes/second'])
      expect(findMatchingQuote(['~38 writes second'], text)).toBeDefined();
    for (const text of ['40,000 writes a second', '4 writes a second'])
      expect(findMatchingQuote(['~38 writes second'], text)).toBeUndefined();
    expect(findMatchingQuote(['~38 writes second'], 'Backups at 3\n40 writes a second')).toBeDefined();
  });

  it('reaches 90 percent precision and 70 percent recall, including on held-out answers', {
    tags: 'slow',
  }, () => {
    for (const split of ['open', 'apart'] as const) {
      const { precision, recall } = computePrecisionAndRecall(matchLabeledAnswers(split));
      expect(precision).toBeGreaterThanOrEqual(0.9);
      expect(recall).toBeGreaterThanOrEqual(0.7);
    }
  });
});
