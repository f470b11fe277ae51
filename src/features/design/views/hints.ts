/** A problem's hints, and those for a rejection. */
import { listProblemHints, listRejectionHints } from '@quorum/judge/hints';
import type { TestName } from '@quorum/judge/verdict';
import { UserError } from '../../../bot/command.ts';
import { type Button, buttons, privateReply, type Reply } from '../../../chat/index.ts';
import { judgeActions, toActionArgs } from '../actions.ts';
import type { ResolvedTarget } from '../rules/targets.ts';
import { buildJudgeText } from './judging.ts';

/** A hint's place among those for a rejection, or among all of the problem's if there is no `topic` or `test`. */
interface HintRequest {
  readonly index: number;
  readonly topic?: string;
  readonly test?: TestName;
}

const listHints = ({ summary }: ResolvedTarget, { topic, test }: HintRequest): string[] => [
  ...listRejectionHints(topic),
  ...listProblemHints(summary.hints, test),
];

/** @throws UserError if there are fewer hints. */
export function requireHint(target: ResolvedTarget, request: HintRequest): string {
  const hint = listHints(target, request)[request.index];
  if (hint === undefined) throw new UserError('This problem has no more hints.');
  return hint;
}

export function createHintButtons(target: ResolvedTarget, request: HintRequest = { index: 0 }): Button[] {
  if (request.index >= listHints(target, request).length) return [];
  const label = request.index === 0 ? 'Hint' : 'Next hint';
  return [{ action: judgeActions.hint.id({ ...toActionArgs(target), ...request }), label }];
}

export function buildHintReply(target: ResolvedTarget, request: HintRequest, editButton: Button): Reply {
  const { index, topic, test } = request;
  const place = `${index + 1} of ${listHints(target, request).length}${topic ? ' for this rejection' : ''}`;
  return privateReply(
    buildJudgeText(`**Hint ${place}:** ${requireHint(target, request)}`),
    buttons(editButton, ...createHintButtons(target, { index: index + 1, topic, test })),
  );
}
