import { judgeDesign } from '@quorum/judge';
import { createBrief, readFlowDesign } from '@quorum/judge/notation';
import { listDecisions } from '@quorum/judge/readback';
import { median } from 'es-toolkit';
import * as z from 'zod';
import { UsageError } from '../../src/cli/command-line.ts';
import { requireJudgedTarget } from '../../src/content/problems/judged-targets.ts';
import { translationSchema } from '../../src/features/design/rules/translation.ts';
import { type CaseLine, formatRate, readCaseLines } from './cases.ts';

const trialSchema = translationSchema.extend({
  id: z.string(),
  problem: z.string(),
  category: z.enum(['right', 'buggy', 'vague']),
  /** The path of the listed design that the candidate had in mind. */
  source: z.string(),
  /** Everything that the candidate said. */
  messages: z.array(z.string()),
  toolCalls: z.int(),
  /** The calls that only replaced a readback that was dropped, because many conversations shared one learner. */
  repeatedCalls: z.int().default(0),
  /** The candidate got a neutral question, whose answer settled the decisive point, before any readback. */
  isAsked: z.boolean().optional(),
});
type Trial = z.infer<typeof trialSchema>;

const FORMAT = `Each line is JSON with ${Object.keys(trialSchema.shape).join(', ')}.`;

function parseTrial({ text, where }: CaseLine): Trial {
  try {
    return trialSchema.parse(JSON.parse(text));
  } catch {
    throw new UsageError(`${where} is malformed. ${FORMAT}`);
  }
}

export async function evaluateTranslations(file: string): Promise<void> {
  const trials = readCaseLines(file, FORMAT).map(parseTrial);
  const accepted = new Set<Trial>();
  for (const trial of trials) {
    const { specification } = await requireJudgedTarget(trial.problem);
    const { verdict, headline, errors } = judgeDesign(specification, trial.design);
    // A recording can be older than a question. Its candidate never answered that, so no quote can be added.
    const { design } = readFlowDesign(createBrief(specification), trial.design);
    for (const { id } of errors.length > 0 ? [] : listDecisions(design))
      if (!trial.quotes?.some(({ decision }) => decision === id))
        console.log(
          `? ${trial.id} (${trial.category}): ${id} has no quote, so the candidate would be asked.`,
        );
    if (verdict === 'accepted') accepted.add(trial);
    if (accepted.has(trial) === trial.source.includes('/rejected/'))
      console.log(`✗ ${trial.id} (${trial.category}): ${headline}`);
  }
  const list = (category: Trial['category']) => trials.filter((one) => one.category === category);
  const rate = (
    category: Trial['category'],
    isCounted: (one: Trial) => unknown = (one) => accepted.has(one),
  ) => formatRate(list(category).filter(isCounted).length, list(category).length);
  console.log(
    [
      `Right designs accepted ${rate('right')}`,
      `buggy ones accepted ${rate('buggy')}`,
      `vague ones asked about ${rate('vague', ({ isAsked }) => isAsked)}`,
      `median tool calls ${median(trials.map(({ toolCalls }) => toolCalls))} (${median(trials.map((one) => one.toolCalls - one.repeatedCalls))} without repeats)`,
    ].join(', '),
  );
}
