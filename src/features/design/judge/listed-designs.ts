/** The designs that a model answer shows as its options, each with a verdict from the judge. */

import { summarizeVerdict } from '@quorum/judge/report';
import { InvalidInputError } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { cacheFormText } from '../../../bot/form-drafts.ts';
import { type Button, code, type MessageBlock, text } from '../../../chat/index.ts';
import { findListedDesign, getDesignFile } from '../../../content/problems/judged.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import { readTextFile } from '../../../lib/text-file.ts';
import { judgeActions } from '../actions.ts';
import { judgeJob } from '../jobs.ts';
import type { JudgeContext, JudgeViewContext } from '../services.ts';
import { assertNotInterviewedOn } from './submissions.ts';
import { requireBuiltInTarget } from './targets.ts';
import { buildCounterexampleBlocks, judgeInWorker } from './verdicts.ts';

/** @throws UserError if the problem has no such design. */
export function requireListedDesign(problem: string, path: string): { title: string; text: string } {
  const design = findListedDesign(problem, path);
  if (!design) throw new UserError('That design no longer exists. Please open the model answer again.');
  // The comment that tells our tests what to expect would be wrong as soon as the learner fixed their copy.
  return { title: design.title, text: design.text.replace(/^# Fails .*\n/m, '') };
}

/**
 * Judges a listed design in a worker, and records nothing.
 *
 * @throws UserError if there is no such design, or InvalidInputError if the queue is full.
 */
export const judgeListedDesign = async (
  problem: string,
  path: string,
  services: Pick<JudgeViewContext, 'workers'>,
) =>
  judgeInWorker(
    await requireBuiltInTarget({ problem, followUp: 0 }),
    requireListedDesign(problem, path).text,
    services,
  );

/**
 * Returns a listed design, such as `rejected/1-no-cache`, and its verdict. It records that the learner has seen the problem.
 *
 * @throws UserError if there is no such design, or the learner is being interviewed on the problem.
 */
export async function revealListedDesign(problem: string, path: string, context: JudgeContext) {
  const design = requireListedDesign(problem, path);
  await assertNotInterviewedOn(problem, context);
  const target = await requireBuiltInTarget({ problem, followUp: 0 });
  await context.store.designSubmissions.recordAnswerView(context.learner.id, target, context.now());
  return { ...design, verdict: await judgeInWorker(target, design.text, context) };
}

/** Presents a listed design in chat, with a button that opens it in the form for submitting a design. */
export async function revealListedDesignInChat(
  problemId: string,
  path: string,
  context: JudgeContext & Parameters<typeof cacheFormText>[2],
): Promise<{ blocks: MessageBlock[]; button: Button }> {
  const { text: designText, verdict } = await revealListedDesign(problemId, path, context);
  const action = judgeActions.write.id({ problemId, listedPath: path });
  cacheFormText(action, designText, context);
  const { title, reason } = summarizeVerdict(verdict);
  return {
    blocks: [
      code(designText.trimEnd()),
      text(`The judge’s verdict: **${title}.** ${reason}`),
      ...(await buildCounterexampleBlocks(verdict, context)),
    ],
    button: { action, label: 'Edit a copy' },
  };
}

/** A verdict's own headline names components, sizes and test data that the member has never seen. */
const FIX_FINDINGS = {
  Paths: 'It can’t serve every kind of request',
  Races: 'It found a sequence of events that breaks a requirement',
  Capacity: 'The problem’s traffic needs more capacity than it has',
  Load: 'It misses its targets under the problem’s traffic',
  Faults: 'It misses its targets when a component fails',
};

/**
 * Says in Markdown what the judge finds for a fix in a design review. The pool caches the verdict for every member.
 * Nothing is recorded, and the design's text stays hidden.
 */
export async function describeFixVerdict(
  problem: string,
  path: string,
  { workers }: Pick<JudgeViewContext, 'workers'>,
): Promise<string> {
  const designText = readTextFile(getDesignFile(problem, path));
  try {
    const { verdict, test, requirement } = await workers.run(judgeJob, {
      problem,
      followUp: 0,
      text: designText,
    });
    if (verdict === 'accepted')
      return '**The judge accepted this design.** It found no way to break the requirements.';
    if (verdict === 'rejected' && test)
      return `**The judge rejected this design.** ${FIX_FINDINGS[test]}${test === 'Races' && requirement ? `: ${requirement.replace(/`(.+?)`/g, '“$1”')}` : '.'}`;
  } catch (error) {
    if (!(error instanceof JobTimeoutError || error instanceof InvalidInputError)) throw error;
  }
  return 'The judge couldn’t check this design just now.';
}
