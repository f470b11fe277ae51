/** What an author can do with their problems. Chat and the web app's endpoints both call these functions. */
import { hash } from 'node:crypto';
import { JUDGE_VERSION } from '@quorum/judge/verdict';
import { InvalidInputError, truncateAtWord } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { clearFormDrafts } from '../../../bot/form-drafts.ts';
import { loadJudgedProblem } from '../../../content/problems/judged.ts';
import { listJudgedTitles } from '../../../content/problems/judged-targets.ts';
import type { OwnProblem, OwnProblemSummary, ProblemTemplate } from '../api.ts';
import { auditJob, type ProblemReading, readProblemJob } from '../jobs.ts';
import type { DesignContext, JudgeContext, JudgeViewContext } from '../services.ts';
import type { StoredProblem } from '../store/own-problems.ts';
import { breakLinks } from './escape.ts';
import { removeSpoilers, UNTITLED_PROBLEM } from './rules.ts';

/** A title has to fit in a menu's option. */
const MAX_TITLE_LENGTH = 80;

/** Someone else's problem gets the same answer as one that doesn't exist. */
const NOT_FOUND_MESSAGE =
  'That problem isn’t yours or no longer exists. Use `/design problem` to list yours.';

export const EDIT_CONFLICT_MESSAGE =
  'The problem was changed somewhere else, so this text wasn’t saved. Copy it, and open the problem again.';

/** A text that the pool can't read gets an error like any other, so that it is still saved. */
async function readInWorker(text: string, { workers }: JudgeContext, lastTitle = UNTITLED_PROBLEM) {
  const reading = await workers.run(readProblemJob, text).catch((error: unknown): ProblemReading => {
    if (!(error instanceof InvalidInputError)) throw error;
    return { judgeVersion: 0, errors: [{ line: 1, column: 1, message: error.message }], warnings: [] };
  });
  const { problem } = reading;
  return {
    reading,
    isValid: problem !== undefined,
    title: problem ? breakLinks(truncateAtWord(problem.title, MAX_TITLE_LENGTH)) : lastTitle,
  };
}

/**
 * Returns one of the learner's problems.
 *
 * @throws UserError for any other id.
 */
export async function requireOwnProblem(id: string, context: JudgeContext): Promise<StoredProblem> {
  const { store, learner } = context;
  const stored = await store.ownProblems.get(id);
  if (stored?.learner !== learner.id) throw new UserError(NOT_FOUND_MESSAGE);
  if (stored.reading.judgeVersion >= JUDGE_VERSION) return stored;
  const changes = await readInWorker(stored.text, context, stored.title);
  await store.ownProblems.update(stored, changes);
  return { ...stored, ...changes };
}

/** Words one of the learner's problems as an interview question, given its ID or title. The title is the first line. */
export async function findOwnProblemStatement(
  name: string,
  { store, learner }: Pick<JudgeViewContext, 'store' | 'learner'>,
): Promise<string | undefined> {
  const match = (await store.ownProblems.list(learner.id)).find(({ id, title }) =>
    [id, title.toLowerCase()].includes(name.toLowerCase()),
  );
  if (!match) return undefined;
  const brief = (await store.ownProblems.get(match.id))?.reading.problem?.summaries[0]?.brief;
  const operations = Object.values(brief?.operations ?? {}).map(({ description }) => description);
  return [match.title, ...operations, ...(brief?.always ?? []), ...(brief?.load ?? [])]
    .filter(Boolean)
    .join('\n- ');
}

async function summarizeProblem(
  stored: Pick<StoredProblem, 'id' | 'learner' | 'version' | 'title' | 'isValid' | 'at'>,
  { store }: JudgeContext,
): Promise<OwnProblemSummary> {
  const { id, title, isValid, at } = stored;
  const isProven = (await store.ownProblems.findProof(stored)) !== undefined;
  return { id, title, state: !isValid ? 'invalid' : isProven ? 'proven' : 'unproven', updatedAt: at };
}

export async function describeOwnProblem(stored: StoredProblem, context: JudgeContext): Promise<OwnProblem> {
  const { errors, warnings } = stored.reading;
  return { ...(await summarizeProblem(stored, context)), text: stored.text, errors, warnings };
}

export async function listOwnProblems(context: JudgeContext): Promise<OwnProblemSummary[]> {
  const summaries = [];
  for (const stored of await context.store.ownProblems.list(context.learner.id))
    summaries.push(await summarizeProblem(stored, context));
  return summaries;
}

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
  const previous = id === undefined ? undefined : await requireOwnProblem(id, context);
  // A form may change line endings and outer whitespace, which must not make a problem unproven.
  const version = hash('sha256', text.replaceAll('\r\n', '\n').trim()).slice(0, 32);
  const content = { text, version, at: now(), ...(await readInWorker(text, context, previous?.title)) };
  const saved = previous
    ? await store.ownProblems.update(previous, content)
    : await store.ownProblems.create({
        ...content,
        learner: learner.id,
        idempotencyKey: eventKey,
      });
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

/** @throws UserError if the problem isn't the learner's or is unproven, or InvalidInputError if the pool is too busy. */
export async function auditOwnProblem(id: string, context: JudgeContext) {
  const stored = await requireOwnProblem(id, context);
  const designText = stored.isValid ? await context.store.ownProblems.findProof(stored) : undefined;
  if (designText === undefined)
    throw new UserError(
      `That problem is unproven. First get a design accepted for its current text with \`/design submit ${id}\`.`,
    );
  const input = { problem: id, followUp: 0, problemText: stored.text, text: designText };
  return { audit: await context.workers.run(auditJob, input), designText };
}

/** Lists the built-in text problems, except one that the learner is being interviewed on. */
export async function listProblemTemplates({ store, learner }: JudgeContext): Promise<ProblemTemplate[]> {
  const interview = await store.interviews.findActive(learner.id);
  const templates = [];
  for (const { id, title } of await listJudgedTitles()) {
    const text = (await loadJudgedProblem(id))?.text;
    if (text !== undefined && id !== interview?.state.problem)
      templates.push({ id, title, text: removeSpoilers(text) });
  }
  return templates;
}
