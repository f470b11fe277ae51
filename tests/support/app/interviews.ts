/** Reads what interview tests expect from the catalog, so that rewording a problem does not break them. */

import { requireDefined } from '@quorum/util';
import { getProblemCatalog, type Problem } from '../../../src/content/problems/index.ts';
import { type ListedDesign, loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { getTopic } from '../../../src/features/interview/rules/agenda.ts';
import type { TestChatUser, VisibleMessage } from '../platforms/test-chat.ts';

export const getProblem = (id: string): Problem =>
  requireDefined(getProblemCatalog().find(id), `the problem ${id}`);

/** Returns the text of the last design in one of a problem's folders whose name has this ending. */
export async function getListedDesign(
  problemId: string,
  folder: ListedDesign['folder'],
  name = '',
): Promise<string> {
  const design = (await loadJudgedProblem(problemId))?.designs.findLast(
    (one) => one.folder === folder && one.name.endsWith(name),
  );
  return requireDefined(design, `a design in content/problems/${problemId}/${folder}`).text;
}

/** Returns a requirement that a candidate should ask about, with a question that asks for it and the answer. */
export function getRequirement(problemId: string, index = 0) {
  const problem = getProblem(problemId);
  const point = getTopic(problem, 'clarify').points[index]!;
  const { id, questions, answer } = problem.factSheet.facts.find((fact) => fact.id === point.facts[0])!;
  return { point, factId: id, question: questions.find((one) => one.endsWith('?'))!, answer };
}

/** An answer that makes no rubric point. */
export const VAGUE_ANSWER = 'Well, I suppose that I would go about it in the most ordinary way imaginable.';

/** Waits for a candidate's lobby on a real adapter, and presses Start once the interviewers have joined. */
export async function startFromLobby(
  candidate: TestChatUser,
  name: string,
  ...interviewers: TestChatUser[]
): Promise<void> {
  // Only a longer list of interviewers shows that a join was handled.
  const measureSeating = (text: string) => /.*will interview/.exec(text)?.[0].length ?? 0;
  const findLobby = async (user: TestChatUser, previous?: VisibleMessage) => {
    const isLobby = ({ text }: VisibleMessage) =>
      new RegExp(`${name}\\W* is setting up`).test(text) &&
      (!previous || measureSeating(text) > measureSeating(previous.text));
    return requireDefined(
      (await user.waitForMessages((all) => all.some(isLobby))).findLast(isLobby),
      'the lobby',
    );
  };
  let pressed: VisibleMessage | undefined;
  for (const user of interviewers) {
    pressed = await findLobby(user, pressed);
    await user.press(pressed, 'Join');
  }
  await candidate.press(await findLobby(candidate, pressed), 'Start');
}

/** Presses End now, in a dialog on the web and in a message elsewhere. */
export async function confirmEnd(user: TestChatUser, question = 'End the interview now?'): Promise<void> {
  if (user.confirm) return user.confirm(question, 'End now');
  const isQuestion = ({ text }: { text: string }) => text.includes(question);
  await user.press(
    (await user.waitForMessages((all) => all.some(isQuestion))).findLast(isQuestion)!,
    'End now',
  );
}
