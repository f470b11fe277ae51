/** Gathers what a member may see of a test, for chat and the web app alike. */
import type { DesignTest } from '../../api.ts';
import { formatChallenge } from '../../rules/challenge.ts';
import type { WrittenDesign } from '../../rules/design-test/attribution.ts';
import { canReadBack, findFinding } from '../../rules/design-test/finding.ts';
import type { TestSubject } from '../../rules/design-test/prompts.ts';
import { listTexts } from '../../rules/design-test/words.ts';
import { formatTargetTitle } from '../../rules/targets.ts';
import type { DesignTestViewContext } from '../../services.ts';
import type { StoredTest } from '../../store/design-tests.ts';

const markAssumedLines = ({ text, sources }: WrittenDesign): string =>
  text
    .split('\n')
    .map((code, i) => {
      const source = sources.find(({ line }) => line === i + 1);
      if (source?.assumption !== undefined) return `${code}  # assumed`;
      return source?.alteration === undefined ? code : `${code}  # altered`;
    })
    .join('\n');

/** @param failure Says why the request that has just ended left the test incomplete. */
export function describeTest(
  { stored, subject }: { readonly stored: StoredTest; readonly subject: TestSubject },
  failure: string | undefined,
  { translatorModel }: DesignTestViewContext,
): DesignTest {
  const { id, problem, followUp, words, run, opinion, outcome, prediction } = stored;
  const test = {
    id,
    problem,
    followUp,
    title: formatTargetTitle({ title: subject.title, followUp }),
    words: listTexts(words),
    answers: words.answers.map(({ text }) => text),
    isJudged: subject.brief !== undefined,
    isComplete: opinion !== null && (run !== null || !subject.brief),
    notice: translatorModel?.translationNotice,
    failure,
  };
  // Even the opinion could give the answer away.
  if (run && outcome?.kind === 'proved' && prediction === null)
    return { ...test, challenge: formatChallenge(run.verdict, '') };
  if (!run) return { ...test, opinion: opinion ?? undefined };
  const { written, verdict } = run;
  return {
    ...test,
    opinion: opinion ?? undefined,
    prediction: prediction || undefined,
    run: {
      finding: findFinding(run),
      untested: written.untested,
      assumptions: written.assumptions,
      remarks: written.remarks,
      notJudged: verdict.notJudged,
      design: markAssumedLines(written),
      // Only a confirmed readback may be called accepted.
      failedVerdict: verdict.verdict === 'rejected' ? verdict : undefined,
      canReadBack: canReadBack(run),
    },
  };
}
