/** A problem's listed designs, each with a verdict from the judge. `flows/answers.ts` records who has seen one. */

import { summarizeVerdict } from '@quorum/judge/report';
import type { Verdict } from '@quorum/judge/verdict';
import { InvalidInputError } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import type { MessageBlock } from '../../../chat/index.ts';
import { buttons, code, heading, privateReply, type Reply, text } from '../../../chat/index.ts';
import { findListedDesign, getDesignFile } from '../../../content/problems/judged.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import { readTextFile } from '../../../lib/text-file.ts';
import { type ExposureViewServices, loadExposure } from '../../season/index.ts';
import { judgeJob } from '../jobs.ts';
import { formatTargetTitle, type ResolvedTarget } from '../rules/targets.ts';
import { OPEN_RESERVED_ANSWER_LABEL, RESERVED_ANSWER_QUESTION } from '../rules/wording.ts';
import type { DesignViewContext } from '../services.ts';
import { requireBuiltInTarget } from './access.ts';
import { createBriefButton } from './buttons.ts';
import { judgeInWorker, type WorkerViewServices } from './judging.ts';
import { buildCounterexampleBlocks } from './verdict.ts';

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
export const judgeListedDesign = async (problem: string, path: string, services: WorkerViewServices) =>
  judgeInWorker(
    await requireBuiltInTarget({ problem, followUp: 0 }),
    requireListedDesign(problem, path).text,
    services,
  );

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
  { workers }: WorkerViewServices,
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

export type ReservationViewContext = Pick<DesignViewContext, 'learner' | 'channelRef' | 'now'> &
  ExposureViewServices;

/**
 * An answer opens with one press, unless that would spoil an interview that the learner's group has yet to hold. Someone
 * who has already seen the problem is never asked.
 */
export async function isAnswerReserved(problemId: string, context: ReservationViewContext): Promise<boolean> {
  const { learner, channelRef, now } = context;
  const exposure = await loadExposure({ learner, scope: getWorkspaceScope(channelRef) }, context, now());
  return exposure.reservedProblemIds.has(problemId) && !(await exposure.listSeenProblems()).has(problemId);
}

/** @param action The action id that opens the answer without asking. */
export const askAboutReservedAnswer = (action: string): Reply =>
  privateReply(text(RESERVED_ANSWER_QUESTION), buttons({ action, label: OPEN_RESERVED_ANSWER_LABEL }));

export const buildAnswerReply = (target: ResolvedTarget): Reply =>
  privateReply(
    heading(`${formatTargetTitle(target)}: answer`),
    ...target.answers.flatMap((design) => [text(`**${design.title}**`), code(design.text)]),
    buttons(createBriefButton(target)),
  );

export async function buildListedDesignBlocks(
  designText: string,
  verdict: Verdict,
  services: WorkerViewServices,
): Promise<MessageBlock[]> {
  const { title, reason } = summarizeVerdict(verdict);
  return [
    code(designText.trimEnd()),
    text(`The judge’s verdict: **${title}.** ${reason}`),
    ...(await buildCounterexampleBlocks(verdict, services)),
  ];
}
