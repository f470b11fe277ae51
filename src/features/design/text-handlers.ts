/** Implements the jobs that parse or judge a design. The main thread never parses a text that a user wrote. */

import { judgeDesign } from '@quorum/judge';
import { createBrief, outlineDesign, readFlowDesign } from '@quorum/judge/notation';
import { requireJudgedTarget } from '../../content/problems/judged-targets.ts';
import { applyDesignSettingOverrides, replaceDesignText } from '../../design/edit/variants.ts';
import { applySuggestedCorrections } from '../../design/text/corrections.ts';
import { describeDefaultedSettings, formatDesign } from '../../design/text/format.ts';
import { importDrawing } from '../../design/text/import/drawing.ts';
import { detectDrawingFormat } from '../../design/text/import/formats.ts';
import { describeProposal, formatProposalAsDesign } from '../../design/text/import/proposal-text.ts';
import { UnreadableDiagramError } from '../../design/text/import/sketch.ts';
import { formatInterpretedDesign, summarizeDesignInterpretation } from '../../design/text/interpretation.ts';
import { formatDesignAsMermaid } from '../../design/text/mermaid/write.ts';
import { checkDesignTextSize, extractDesignText } from '../../design/text/parse.ts';
import { parseAndCheckDesign, parseRunnableDesign } from '../../design/verdict/evaluate.ts';
import { parseDesignFault } from '../../design/verdict/fault-input.ts';
import { DesignTrialTimeoutError } from '../../design/verdict/trial.ts';
import { defineJobHandler, defineTextJobHandler, type JobHandler } from '../../infra/workers/job.ts';
import {
  assertRunnableJob,
  correctDesignJob,
  type DesignReview,
  type ExtractedDesign,
  extractDesignJob,
  judgeJob,
  outlineJob,
  parseFaultJob,
  recognizeDesignJob,
  replaceDesignJob,
  reviewDesignJob,
} from './jobs.ts';
import { recognizeDesign } from './recognize.ts';

export const designTextJobHandlers: readonly JobHandler[] = [
  defineTextJobHandler(reviewDesignJob, reviewDesign),
  defineTextJobHandler(assertRunnableJob, (text) => void parseRunnableDesign(text)),
  defineTextJobHandler(correctDesignJob, applySuggestedCorrections),
  defineTextJobHandler(extractDesignJob, extractDesign),
  defineJobHandler(recognizeDesignJob, (message, budget) => recognizeDesign(message, extractDesign, budget)),
  defineTextJobHandler(replaceDesignJob, ({ original, text, isChange }) =>
    replaceDesignText(original, isChange ? applyDesignSettingOverrides(original.text, text) : text),
  ),
  defineTextJobHandler(parseFaultJob, ({ text, fault, component, duration, at }) =>
    parseDesignFault(parseAndCheckDesign(text).design, fault, component, duration, at),
  ),
  defineJobHandler(judgeJob, async ({ problem, isFollowUp, text }, { readText, isExhausted }) => {
    const { specification } = await requireJudgedTarget(problem, isFollowUp);
    // The tests poll the budget, but the parser cannot, so the text first has to prove that it parses in time.
    readText(() => readFlowDesign(createBrief(specification), text));
    const verdict = judgeDesign(specification, text, { shouldStop: isExhausted });
    // An interrupted search must not be cached as a verdict. The pool retries it with a longer budget.
    if (verdict.verdict === 'not-judged' && isExhausted()) throw new DesignTrialTimeoutError();
    return verdict;
  }),
  defineJobHandler(outlineJob, async ({ problem, isFollowUp, text }, { readText }) => {
    const { specification } = await requireJudgedTarget(problem, isFollowUp);
    return readText(() =>
      outlineDesign(specification, readFlowDesign(createBrief(specification), text).design),
    );
  }),
];

function extractDesign(source: string): ExtractedDesign {
  try {
    const proposal = importDrawing(source);
    if (proposal) {
      const text = formatProposalAsDesign(proposal);
      checkDesignTextSize(text);
      return { text, mapping: describeProposal(proposal) };
    }
  } catch (error) {
    // The parser reports a mistake in typed text again, and that reply offers the text for editing.
    if (!(error instanceof UnreadableDiagramError) || detectDrawingFormat(source)) throw error;
  }
  return { text: extractDesignText(source).replace(/^\n+|(?<!\n)\n+$/g, '') };
}

function reviewDesign(text: string): DesignReview {
  const { design, ...issues } = parseAndCheckDesign(text);
  const { title, components, calls, targets } = design;
  return {
    ...issues,
    title,
    counts: { components: components.length, calls: calls.length, targets: targets.length },
    faultTargets: components.filter(({ kind }) => kind !== 'client').map(({ name }) => name),
    summary: summarizeDesignInterpretation(design),
    interpretedText: formatInterpretedDesign(design),
    notation: formatDesign(design),
    mermaid: formatDesignAsMermaid(design),
    defaults: describeDefaultedSettings(design),
    correctionCount: applySuggestedCorrections(text)?.count ?? 0,
  };
}
