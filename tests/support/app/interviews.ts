/** Reads what interview tests expect from the catalog, so that rewording a problem does not break them. */

import { requireDefined } from '@quorum/util';
import type { Button, Reply } from '../../../src/chat/index.ts';
import { getProblemCatalog, type Problem } from '../../../src/content/problems/index.ts';
import { type ListedDesign, loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { getTopic } from '../../../src/features/interview/preparation/agenda.ts';
import type { TestChatUser, VisibleMessage } from '../../contracts/adapter.ts';
import type { FakePlatform } from '../group/chat.ts';
import { TestUser } from './test-app.ts';

export const getProblem = (id: string): Problem =>
  requireDefined(getProblemCatalog().find(id), `the problem ${id}`);

/** Returns the text of the last design in one of a problem's folders. */
export async function getListedDesign(problemId: string, folder: ListedDesign['folder']): Promise<string> {
  const design = (await loadJudgedProblem(problemId))?.designs.findLast((one) => one.folder === folder);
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

/** Starts an interview and opens its thread, as a platform with threads would. */
export async function startMockInterview(user: TestUser, args: string): Promise<void> {
  await user.runCommand(`/mock start ${args}`);
  await (user.reply?.thread ? openThread(user) : joinAndStart(user, []));
}

/** Gathers people in a lobby and starts the interview. They all end up in its thread, looking at its first card. */
export async function startTeamInterview(
  candidate: TestUser,
  problemId: string,
  ...interviewers: TestUser[]
): Promise<void> {
  await candidate.sendEvent({ kind: 'press', action: `mock:book:${problemId}` });
  await joinAndStart(candidate, interviewers);
}

/** Without a platform, the lobby's card and the opening are replies. With one, the bot posts them. */
async function joinAndStart(candidate: TestUser, interviewers: TestUser[]): Promise<void> {
  const card = getLiveCard(candidate, /^lobby-/) ?? candidate.reply;
  for (const user of interviewers) await Object.assign(user, { reply: card }).press('Join');
  await Object.assign(candidate, { reply: card }).press('Start');
  const opening = listPosts(candidate).at(-1);
  if (candidate.reply?.thread || !opening) await openThread(candidate);
  else Object.assign(candidate, { reply: opening.reply, thread: opening.channelRef.thread });
  for (const user of interviewers) Object.assign(user, { reply: candidate.reply, thread: candidate.thread });
}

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

async function openThread(user: TestUser): Promise<void> {
  const thread = user.reply?.thread;
  if (!thread) throw new Error(`No thread was opened: ${user.replyText}`);
  const { platform, space, channel, direct, name } = user;
  user.thread = `of ${name}`;
  await thread.onOpened?.({
    platform,
    workspaceId: space,
    channel,
    ...(direct && { isDirect: direct }),
    thread: user.thread,
  });
  user.reply = thread.firstMessage.length > 0 ? { blocks: thread.firstMessage } : getLiveCard(user);
}

const listPosts = ({ site, platform }: TestUser) =>
  (site().services.messenger(platform) as FakePlatform | undefined)?.posts ?? [];

/** Returns the latest card on the app's `FakePlatform`, as it looks now. */
export function getLiveCard(user: TestUser, dedupeKey = /^(card|round)-/): Reply | undefined {
  const card = listPosts(user).findLast(({ reply }) => dedupeKey.test(reply.dedupeKey ?? ''));
  return card && (card.edits.at(-1) ?? card.reply);
}

/** A user who can also press the live card's buttons, and who looks at the card if a press gets no reply. */
export class TeamMember extends TestUser {
  override async sendEvent(fields: object): Promise<string> {
    await super.sendEvent(fields);
    if (this.reply?.blocks.length === 0 && this.lastEvent?.kind !== 'message') this.reply = getLiveCard(this);
    return this.replyText;
  }

  override button(label: string): Button {
    if (!this.buttons.some((button) => button.label === label)) this.reply = getLiveCard(this);
    return super.button(label);
  }
}

export const writeInThread = (user: TestUser, text: string): Promise<string> =>
  user.sendEvent({ kind: 'message', text, overheard: true });

/** Sends a whole answer to Quorum and presses Done. Returns the reply to that. */
export async function answerAndFinish(user: TestUser, text = VAGUE_ANSWER): Promise<string> {
  await writeInThread(user, text);
  return user.press('Done');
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

/** Loads the user's latest interview. */
export const loadOwnInterview = async (user: TestUser) =>
  (await user.site().store.interviews.listByLearner((await user.learner()).id, 1))[0]!;

/** Presses Next topic until a topic such as `design` is open, and returns the reply that opens it. */
export async function skipToTopic(user: TestUser, topic: string): Promise<string> {
  while ((await loadOwnInterview(user)).state.topic !== topic) {
    const labels = user.buttons.map(({ label }) => label);
    if (labels.includes('More') && !labels.includes('Next topic')) await user.press('More');
    await user.press('Next topic');
  }
  return user.replyText;
}
