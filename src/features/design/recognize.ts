/** Decides whether a chat message holds a design by parsing it. It runs in a worker. */

import type { FlowDesign } from '@quorum/judge/notation';
import { createBrief, parseFlowDesign, readFlowDesign } from '@quorum/judge/notation';
import { extractCodeBlock } from '@quorum/util';
import { listJudgedTitles, requireJudgedTarget } from '../../content/problems/judged-targets.ts';
import { describesComponents } from '../../design/text/import/plain-arrows.ts';
import { parseDesign } from '../../design/text/parse.ts';
import type { JobBudget } from '../../infra/workers/job.ts';
import type { ExtractedDesign, RecognizedDesign } from './jobs.ts';

/** The parser accepts any words around an arrow as names, so a sentence about `a -> b` has longer ones than this. */
const MAX_WORDS_IN_NAME = 3;

/** @param extract Finds the sandbox design or drawing in a text. */
export async function recognizeDesign(
  message: string,
  extract: (source: string) => ExtractedDesign,
  { readText }: JobBudget,
): Promise<RecognizedDesign | undefined> {
  const source = extractCodeBlock(message);
  const { design } = readText(() => parseFlowDesign(source));
  if (design.flows.some(({ statements }) => statements.length > 0))
    return { notation: 'judge', text: source, problems: await findProblems(source, design, readText) };
  return readText(() => recognizeSandboxDesign(extract(source)));
}

function recognizeSandboxDesign({ text, mapping }: ExtractedDesign): RecognizedDesign | undefined {
  if (mapping) return { notation: 'drawing', text, mapping };
  const { design, diagnostics } = parseDesign(text);
  if (!design) return undefined;
  const { components, calls } = design;
  const mistakeCount = diagnostics.filter(({ kind }) => kind === 'unrecognized').length;
  // A single arrow between two undeclared words is more often shorthand, as in `TCP -> UDP`.
  const hasEnoughCalls = calls.length >= (describesComponents(text) ? 1 : 2);
  const hasShortNames = components.every(({ name }) => name.split(' ').length <= MAX_WORDS_IN_NAME);
  return hasEnoughCalls && hasShortNames && mistakeCount < components.length
    ? { notation: 'sandbox', text, componentCount: components.length }
    : undefined;
}

/** Lists the problems that have every operation that the design handles, keeping those with the fewest mistakes. */
async function findProblems(source: string, { flows }: FlowDesign, readText: JobBudget['readText']) {
  const operations = flows.flatMap(({ trigger }) => (trigger.kind === 'operation' ? trigger.operation : []));
  const matches = [];
  for (const { id, title } of await listJudgedTitles()) {
    const { specification } = await requireJudgedTarget(id, false);
    if (operations.length === 0 || !operations.every((name) => Object.hasOwn(specification.operations, name)))
      continue;
    const { errors } = readText(() => readFlowDesign(createBrief(specification), source));
    matches.push({ id, title, errorCount: errors.length });
  }
  const fewest = Math.min(...matches.map(({ errorCount }) => errorCount));
  return matches.filter(({ errorCount }) => errorCount === fewest).map(({ id, title }) => ({ id, title }));
}
