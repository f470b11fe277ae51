/** Gets verdicts from the worker pool, and presents briefs and verdicts in chat. */

import { type Brief, type BriefSection, listBriefSections, summarizeBrief } from '@quorum/judge/notation';
import { formatReadback, type ReadbackSection } from '@quorum/judge/readback';
import { canAbridge, describeVerdict, type VerdictTextOptions } from '@quorum/judge/report';
import { createTimeoutVerdict, type Verdict } from '@quorum/judge/verdict';
import { footnote, heading, type MessageBlock, type Platform, text } from '../../../chat/index.ts';
import type { ImageWithAltText } from '../../../infra/render/index.ts';
import { encodeImage } from '../../../infra/render/index.ts';
import { buildSequenceView } from '../../../infra/render/judge/sequence.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import type { JobProgressListener } from '../../../infra/workers/job.ts';
import { fitSizesJob, judgeJob, sequenceRenderJob } from '../jobs.ts';
import { breakLinks } from '../own-problems/escape.ts';
import type { DesignViewServices } from '../services.ts';
import { type ResolvedTarget, toJobInput } from './targets.ts';

type WorkerViewServices = Pick<DesignViewServices, 'workers'>;

/**
 * Judges a design in the worker pool, without keeping it. A design that exhausts the pool's time or memory is not judged.
 *
 * @param onProgress Receives the names of the tests that have passed so far.
 * @throws InvalidInputError if the queue is full.
 */
export async function judgeInWorker(
  target: ResolvedTarget,
  designText: string,
  { workers }: WorkerViewServices,
  onProgress?: JobProgressListener,
): Promise<Verdict> {
  try {
    return await workers.run(judgeJob, toJobInput(target, designText), onProgress);
  } catch (error) {
    if (!(error instanceof JobTimeoutError)) throw error;
    return createTimeoutVerdict(target.summary.brief.notJudged);
  }
}

/**
 * Gives a design that failed under load the sizes that it omits, and judges it again. People who talk through a design
 * rarely name a machine, and a default that they never chose must not become their bug.
 *
 * @returns The text that was judged last, and its verdict.
 * @throws InvalidInputError if the queue is full.
 */
export async function fitRejectedDesign(
  target: ResolvedTarget,
  original: { readonly text: string; readonly verdict: Verdict },
  services: WorkerViewServices,
): Promise<typeof original> {
  const { verdict: outcome, test, monthlyCost, notJudged } = original.verdict;
  if (outcome !== 'rejected' || test === 'Races' || monthlyCost === null) return original;
  try {
    const fitted = await services.workers.run(fitSizesJob, toJobInput(target, original.text));
    if (fitted === original.text) return original;
    const verdict = await judgeInWorker(target, fitted, services);
    // The sizes can take a text past the notation's limits.
    if (verdict.errors.length > 0) return original;
    const lines = original.text.split('\n');
    const fittedLines = fitted.split('\n').flatMap((line, i) => (line === lines[i] ? [] : line.trim()));
    return { text: fitted, verdict: { ...verdict, fittedLines } };
  } catch (error) {
    if (!(error instanceof JobTimeoutError)) throw error;
    return { ...original, verdict: createTimeoutVerdict(notJudged) };
  }
}

/** Draws the counterexample in the theme of the current request. Only a race has a diagram. */
async function renderCounterexample(
  verdict: Verdict,
  { workers }: WorkerViewServices,
  { isAbridged = false } = {},
): Promise<ImageWithAltText | undefined> {
  const view = buildSequenceView(verdict, { isAbridged });
  return view && { picture: await workers.run(sequenceRenderJob, view), alt: view.alt };
}

export async function buildCounterexampleBlocks(
  verdict: Verdict,
  services: WorkerViewServices,
  { isAbridged = false } = {},
): Promise<MessageBlock[]> {
  const diagram = await renderCounterexample(verdict, services, { isAbridged });
  if (!diagram) return [];
  const { bytes, mime } = diagram.picture;
  return [{ kind: 'image', name: 'counterexample.png', bytes, mime, alt: diagram.alt }];
}

/** Returns the same diagram for the browser, as a data URL with its size in pixels. */
export async function encodeCounterexample(verdict: Verdict, context: WorkerViewServices) {
  const image = await renderCounterexample(verdict, context);
  return image && { ...encodeImage(image.picture), alt: image.alt };
}

/** Use this for whatever the judge has worded, because it quotes the problem and the design. */
export const buildJudgeText = (markdown: string): MessageBlock => text(breakLinks(markdown));

export const buildSectionBlock = ({ title, items }: BriefSection): MessageBlock =>
  buildJudgeText([`**${title}**`, ...items.map((item) => `- ${item}`)].join('\n'));

export const buildBriefBlocks = (brief: Brief): MessageBlock[] =>
  listBriefSections(brief).map(buildSectionBlock);

/** Presents what can be read in two minutes, together with the `introduction` above it. The caller adds a Details button. */
export function buildBriefSummaryBlocks(brief: Brief, introduction?: string): MessageBlock[] {
  const { sections, note } = summarizeBrief(brief, introduction);
  return [...sections.map(buildSectionBlock), footnote(note)];
}

/** Presents a verdict in chat, with its sequence diagram if it has one. The caller adds the buttons. */
export async function buildVerdictBlocks(
  verdict: Verdict,
  services: WorkerViewServices,
  options: VerdictTextOptions = {},
): Promise<MessageBlock[]> {
  const { title, paragraphs, note } = describeVerdict(verdict, { decisiveSteps: 'first', ...options });
  const blocks = [
    heading(title),
    ...paragraphs.map(buildJudgeText),
    ...(await buildCounterexampleBlocks(verdict, services, {
      isAbridged: options.decisiveSteps === 'only' && canAbridge(verdict),
    })),
  ];
  return note === undefined ? blocks : [...blocks, footnote(note)];
}

/** This many characters fit in one message on Slack, and take about four on Discord. */
export const MAX_INLINE_LENGTH = 7000;

/** Steps are not a Markdown list, because a chat client would renumber them, and has no way to write `2.1`. */
const formatSection = ({ title, sentences }: ReadbackSection): string =>
  [`**${title}**`, ...sentences.map((one) => `${one.step ? `**${one.step}.**` : '-'} ${one.text}`)].join(
    '\n',
  );

export function buildReadbackBlocks(
  sections: readonly ReadbackSection[],
  platform: Platform,
): MessageBlock[] {
  const paragraphs = sections.map(formatSection);
  const hasLengthLimit = platform === 'discord' || platform === 'slack';
  if (!hasLengthLimit || paragraphs.join('').length <= MAX_INLINE_LENGTH)
    return paragraphs.map(buildJudgeText);
  const bytes = new TextEncoder().encode(formatReadback(sections));
  return [
    text('It is too long for a message, so here it is as a file.'),
    { kind: 'file', name: 'design-in-english.txt', bytes },
  ];
}
