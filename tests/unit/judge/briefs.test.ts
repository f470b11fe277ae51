import { type BriefSection, listBriefSections } from '@quorum/judge/notation';
import { expect, it } from 'vitest';
import { measureBriefs } from '../../../tools/eval/briefs.ts';

const briefs = await measureBriefs();
const joinItems = (sections: readonly BriefSection[]) => sections.flatMap(({ items }) => items).join('\n');
const listMarks = (text: string) => text.match(/^\*\*(?:New|Changed):\*\* `?\w*/gm) ?? [];

it.each(briefs)('shows the essentials of $title in at most 400 words', ({ brief, summary, summaryWords }) => {
  const text = joinItems(summary.sections);
  expect(summaryWords).toBeLessThanOrEqual(400);
  expect(listMarks(text)).toEqual(listMarks(joinItems(listBriefSections(brief))));
  if (brief.original && summary.note.includes('unchanged requirements still apply')) return;
  const essentials = [
    ...Object.values(brief.operations).flatMap(({ description, refusals = [] }) => [
      description,
      ...refusals,
    ]),
    ...Object.keys(brief.calls).map((name) => `\`call ${name}\``),
    ...brief.always,
    ...brief.withoutFaults,
    ...brief.normally,
    ...brief.load,
  ];
  expect(essentials.filter((one) => !text.includes(one))).toEqual([]);
});

it('says what average load the storage of payments assumes', () => {
  const payments = briefs.find(({ brief }) => brief.operations.receipts && !brief.original);
  expect(joinItems(payments?.summary.sections ?? [])).toContain('The peak is 5 times the average.');
});

it('marks a reworded rule as changed, and an added one as new', () => {
  const text = joinItems(briefs.flatMap(({ summary }) => summary.sections));
  expect(text).toContain('**Changed:** Searches affect the ranking within ten seconds.');
  expect(text).toContain('**New:** A large package gets a large compartment.');
});
