/** Measures how much of each brief a learner sees at first. */
import {
  countBriefWords,
  createBrief,
  describeDeepDives,
  listBriefSections,
  summarizeBrief,
} from '@quorum/judge/notation';
import { median } from 'es-toolkit';
import { listJudgedTitles, requireJudgedTarget } from '../../src/content/problems/judged-targets.ts';
import { formatTargetTitle } from '../../src/features/design/browser.ts';

/** Covers every tutorial, problem and follow-up. The counts include the title, the statement and the headings. */
export async function measureBriefs() {
  const rows = [];
  for (const { id } of await listJudgedTitles()) {
    const { followUpNames } = await requireJudgedTarget(id);
    for (const followUp of [0, ...followUpNames]) {
      const target = await requireJudgedTarget(id, followUp);
      const { specification, statement } = target;
      const title = formatTargetTitle(target);
      const brief = createBrief(specification);
      const summary = summarizeBrief(brief, statement);
      const whole = listBriefSections(brief).concat(describeDeepDives(specification) ?? []);
      rows.push({
        title,
        brief,
        summary,
        wholeWords: countBriefWords(whole, title, statement),
        summaryWords: countBriefWords(summary.sections, title, statement, summary.note),
      });
    }
  }
  return rows;
}

export async function evaluateBriefs(): Promise<void> {
  const rows = await measureBriefs();
  for (const { title, wholeWords, summaryWords, summary } of rows)
    console.log(`${title}: ${summaryWords} of ${wholeWords} words. ${summary.note}`);
  const describe = (counts: number[]) => `median ${median(counts)}, maximum ${Math.max(...counts)}`;
  console.log(`\nWords in ${rows.length} whole briefs: ${describe(rows.map((row) => row.wholeWords))}`);
  console.log(`Words visible at first: ${describe(rows.map((row) => row.summaryWords))}`);
}
