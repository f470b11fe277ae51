import { createBrief, readFlowDesign } from '@quorum/judge/notation';
import { listDecisions } from '@quorum/judge/readback';
import { expect, it } from 'vitest';
import { listJudgedTitles, requireJudgedTarget } from '../../../../src/content/problems/judged-targets.ts';
import { reviewTranslation } from '../../../../src/features/design/rules/translation-review.ts';
import { PAYMENTS_CASE } from '../../../support/models/translations.ts';

const { asSaid, repaired, quotes, description } = PAYMENTS_CASE;
const brief = createBrief((await requireJudgedTarget('payments')).specification);
const review = (changes: Partial<Parameters<typeof reviewTranslation>[0]>) =>
  reviewTranslation({ brief, design: asSaid, quotes, messages: [description], ...changes });
const withRetryQuote = (quote: string) =>
  quotes.map((one) => (one.decision === 'buy.retry' ? { ...one, quote } : one));
const RETRY_QUESTION = 'If `buy` runs again with the same input, what does each step do the second time?';

it.each([
  ['a retry', 'fewer than 4 words'],
  ['On a retry, do whatever is correct.', 'to someone else'],
  [RETRY_QUESTION, 'repeats the brief or a question'],
  ['On a retry I send the message again.', 'none of the candidate’s'],
  ['rows in that table. On a retry', 'none of the candidate’s'],
])('asks instead of taking “%s”', (quote, reason) => {
  const result = review({
    quotes: withRetryQuote(quote),
    messages: [description, 'On a retry, do whatever is correct.', RETRY_QUESTION],
  });
  expect(result.review).toEqual({ kind: 'questions', questions: [RETRY_QUESTION] });
  expect(result.notes.join()).toContain(reason);
});

it('ignores case and punctuation in a quote', () => {
  expect(review({ quotes: withRetryQuote("IT'S a retry so I  just say ok") }).review.kind).toBe('readback');
});

it('takes one passage for every decision as no quote at all, and names no flow that the candidate didn’t', () => {
  const lazy = review({ quotes: quotes.map((one) => ({ ...one, quote: description })), messages: undefined });
  expect(lazy.review).toEqual(review({ quotes: [] }).review);
  expect(JSON.stringify(lazy.review)).not.toMatch(/jobs|queue|background/);
});

it('asks about the data and every operation if nothing was described', () => {
  expect(review({ design: '' }).review).toMatchObject({ questions: { length: 3 } });
});

it('needs quotes only for what changed, and new words for a repair', () => {
  const change = 'On a retry I send the message again.';
  const revision = {
    design: repaired,
    previousDesign: asSaid,
    judgedMessageCount: 1,
    messages: [description, change],
  };
  expect(review(revision).review).toMatchObject({
    questions: ['What exactly do you change in your design?'],
  });
  const buyQuotes = withRetryQuote(change).filter(({ decision }) => decision.startsWith('buy'));
  expect(review({ ...revision, quotes: buyQuotes }).review).toMatchObject({ decisions: { length: 2 } });
});

it('shows what differs from the readback that is being corrected, which settles no decision', () => {
  expect(review({ previousDesign: asSaid, shownDesign: repaired }).review).toMatchObject({
    summary: { scope: 'changes', sections: [{ title: expect.stringContaining('`buy`') }] },
  });
  expect(review({ shownDesign: asSaid, quotes: [] }).review.kind).toBe('questions');
});

it('can read back every listed answer', { tags: 'slow' }, async () => {
  for (const { id } of await listJudgedTitles()) {
    const { specification, answers } = await requireJudgedTarget(id);
    const brief = createBrief(specification);
    for (const { text: design } of answers) {
      const quotes = listDecisions(readFlowDesign(brief, design).design).map((one, i) => ({
        decision: one.id,
        quote: `This is my sentence ${i}.`,
      }));
      expect(reviewTranslation({ brief, design, quotes }).review, id).toMatchObject({ kind: 'readback' });
    }
  }
});
