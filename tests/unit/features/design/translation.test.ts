import { readFileSync } from 'node:fs';
import { judgeDesign } from '@quorum/judge';
import { createBrief, readFlowDesign } from '@quorum/judge/notation';
import { listDecisions } from '@quorum/judge/readback';
import { describe, expect, it } from 'vitest';
import { listJudgedTitles, requireJudgedTarget } from '../../../../src/content/problems/judged-targets.ts';
import {
  describeTranslation,
  getTranslatedWords,
} from '../../../../src/features/design/rules/translated-words.ts';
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

describe('what a translation doesn’t test', () => {
  const dropped = 'If the charge times out, I mark it as failed.';
  const messages = [
    'We have 100 million readers.',
    `The plan:\n${description} ${dropped} That keeps it simple.`,
  ];
  const claim = { kind: 'altered', quote: 'I mark it as failed', note: 'A timeout is retried.' } as const;
  function listUntested(changes: Parameters<typeof review>[0]) {
    const result = review({ messages, remarks: ['keeps it simple'], ...changes }).review;
    return result.kind === 'readback' ? result.untested?.map(({ words }) => words) : undefined;
  }

  it('has each sentence of a quoted message that is no quote, heading or remark', () => {
    expect(listUntested({})).toEqual([dropped]);
    expect(listUntested({ remarks: [] })).toEqual([dropped, 'That keeps it simple.']);
    expect(listUntested({ messages: [`${description} ${description}`] })).toEqual([]);
    const drawing = `Boxes:\n"API" (service)\n${description}\nNote 1: "Retry later"`;
    expect(listUntested({ messages: [drawing], startsWithDrawing: true })).toEqual(['Note 1: "Retry later"']);
  });

  it('has no words that the candidate never said, and tells the translator so', () => {
    const untested = [{ ...claim, quote: 'I never retry anything' }];
    expect(listUntested({ untested })).toEqual([dropped]);
    expect(review({ untested })).toMatchObject({
      canImprove: true,
      notes: [expect.stringContaining('never retry')],
    });
  });

  it('keeps an earlier sentence until it is quoted for the first time or replaced', () => {
    const first = review({ messages, remarks: ['keeps it simple'], untested: [claim] }).review;
    const later = { previousDesign: asSaid, previousWords: getTranslatedWords(first), remarks: [] };
    expect(listUntested({ ...later, quotes: quotes.slice(0, 1) })).toEqual([dropped]);
    expect(listUntested({ ...later, quotes: [{ decision: 'jobs.order', quote: dropped }] })).toEqual([]);
    expect(listUntested({ ...later, remarks: [claim.quote] })).toEqual([]);
  });
});

it('blames the words for the read that a seat’s sale trusted, even after the lines have moved', async () => {
  const { specification } = await requireJudgedTarget('ticket-sales');
  const design = readFileSync(
    new URL('../../../../content/problems/ticket-sales/rejected/1-check-then-write.design', import.meta.url),
    'utf8',
  );
  const seatBrief = createBrief(specification);
  const blamed = 'I check that it is free, and then I mark it.';
  const said = listDecisions(readFlowDesign(seatBrief, design).design).map(({ id }) => ({
    decision: id,
    quote: id === 'hold.atomicity' ? blamed : `This settles ${id} as follows.`,
  }));
  const words = getTranslatedWords(reviewTranslation({ brief: seatBrief, design, quotes: said }).review);
  const text = `# One more line\n\n\n\n\n${design}`;
  const judged = { text, verdict: judgeDesign(specification, text) };
  expect(describeTranslation(words, judged).blamedWords).toEqual([blamed]);
  expect(describeTranslation({}, judged).blamedWords).toEqual([]);
});
