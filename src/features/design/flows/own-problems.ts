/** Saves and deletes the problems that users write, and caches the text that their form opens with. */

import { hash } from 'node:crypto';
import { UserError } from '../../../bot/command.ts';
import { cacheFormText, clearFormDrafts } from '../../../bot/form-drafts.ts';
import type { Reply } from '../../../chat/index.ts';
import { ownProblemActions } from '../actions.ts';
import type { OwnProblem } from '../api.ts';
import { isOwnProblemId } from '../rules/own-problems.ts';
import type { DesignContext, JudgeContext } from '../services.ts';
import { requireOwnProblem } from '../views/access.ts';
import { readProblemInWorker } from '../views/judging.ts';
import {
  buildFormatReply,
  buildOwnProblemListReply,
  buildOwnProblemReply,
  buildTemplateReply,
  describeOwnProblem,
  fitTemplateInForm,
  getEditableText,
  requireTemplate,
} from '../views/own-problems.ts';
import { refreshOwnProblem } from './targets.ts';

export const EDIT_CONFLICT_MESSAGE =
  'The problem was changed somewhere else, so this text wasn’t saved. Copy it, and open the problem again.';

/**
 * Creates a problem, or replaces the text of the problem `id`, even if the text has errors.
 *
 * @throws UserError if the problem isn't the learner's, or InvalidInputError if they have no room for another.
 */
export async function saveOwnProblem(
  id: string | undefined,
  text: string,
  context: JudgeContext,
): Promise<OwnProblem> {
  const { store, learner, eventKey, now } = context;
  const previous = id === undefined ? undefined : await refreshOwnProblem(id, context);
  // A form may change line endings and outer whitespace, which must not make a problem unproven.
  const version = hash('sha256', text.replaceAll('\r\n', '\n').trim()).slice(0, 32);
  const content = {
    text,
    version,
    at: now(),
    ...(await readProblemInWorker(text, context, previous?.title)),
  };
  const saved = previous
    ? await store.ownProblems.update(previous, content)
    : await store.ownProblems.create({ ...content, learner: learner.id, idempotencyKey: eventKey });
  if (!saved) throw new UserError(EDIT_CONFLICT_MESSAGE);
  return describeOwnProblem(saved, context);
}

/** @throws UserError if the problem isn't the learner's. */
export async function deleteOwnProblem(id: string, context: DesignContext): Promise<void> {
  const { store, learner } = context;
  await requireOwnProblem(id, context);
  await store.ownProblems.delete(learner.id, id);
  await clearFormDrafts(await store.learners.listIdentities(learner.id), context);
}

export function offerOwnProblem(problem: OwnProblem, context: DesignContext): Reply {
  cacheFormText(
    ownProblemActions.compose.id({ problemId: problem.id }),
    getEditableText(problem.text),
    context,
  );
  return buildOwnProblemReply(problem, context);
}

export async function offerTemplate(templateId: string, context: DesignContext): Promise<Reply> {
  const template = await requireTemplate(templateId, context);
  const formText = fitTemplateInForm(template, context) ?? template.text;
  cacheFormText(ownProblemActions.compose.id({ templateId }), formText, context);
  return buildTemplateReply(template, context);
}

export async function offerByName(name: string | undefined, context: DesignContext): Promise<Reply> {
  if (!name) return buildOwnProblemListReply(context);
  if (name.toLowerCase() === 'format') return buildFormatReply(context);
  if (!isOwnProblemId(name)) return offerTemplate(name, context);
  return offerOwnProblem(await describeOwnProblem(await refreshOwnProblem(name, context), context), context);
}
