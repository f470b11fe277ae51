/** Records that a learner has seen an answer, so that an interview can choose a problem that is new to them. */

import type { Verdict } from '@quorum/judge/verdict';
import { UserError } from '../../../bot/command.ts';
import { cacheFormText } from '../../../bot/form-drafts.ts';
import type { Button, MessageBlock } from '../../../chat/index.ts';
import { judgeActions } from '../actions.ts';
import type { ResolvedTarget } from '../rules/targets.ts';
import type { JudgeContext } from '../services.ts';
import { assertNotInterviewedOn, requireBuiltInTarget } from '../views/access.ts';
import { buildListedDesignBlocks, requireListedDesign } from '../views/answers.ts';
import { judgeInWorker } from '../views/judging.ts';

/** Returns a problem's listed right designs, and records that the learner has seen them. */
export async function revealAnswer(
  target: ResolvedTarget,
  { store, learner, now }: JudgeContext,
): Promise<readonly { title: string; text: string }[]> {
  if (!target.own) await store.designSubmissions.recordAnswerView(learner.id, target, now());
  return target.answers.map(({ title, text }) => ({ title, text }));
}

/**
 * Judges a design from a link, and records that the learner has seen it.
 *
 * @throws UserError if a user wrote the problem, or the judge can't read the design. Nothing is recorded then.
 */
export async function revealSharedDesign(
  target: ResolvedTarget,
  text: string,
  context: JudgeContext,
): Promise<Verdict> {
  if (target.own) throw new UserError('Links are only for built-in problems. Ask for this design as a file.');
  const verdict = await judgeInWorker(target, text, context);
  // The editor parses on the page's own thread, so it gets only a text that a worker has read without mistakes and within its limits.
  const refuse = (reason: string) => new UserError(`${reason}, so it wasn’t opened. Ask for it as a file.`);
  if (verdict.errors.length > 0) throw refuse('The text in this link isn’t a valid design for this problem');
  if (verdict.verdict === 'not-judged' && verdict.test === null)
    throw refuse('This design is beyond the judge’s limits');
  await context.store.designSubmissions.recordAnswerView(context.learner.id, target, context.now());
  return verdict;
}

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
  return {
    blocks: await buildListedDesignBlocks(designText, verdict, context),
    button: { action, label: 'Edit a copy' },
  };
}
