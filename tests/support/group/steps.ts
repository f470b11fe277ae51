/** What members do in many tests, made of their own actions. */
import { requireDefined } from '@quorum/util';
import { toPlainText } from '../../../src/chat/index.ts';
import { VAGUE_ANSWER } from '../app/interviews.ts';
import { type ChatMessage, listControls } from './chat.ts';
import type { Member } from './member.ts';

/** Runs each step that starts with a slash, presses the others, and returns what the last one showed. */
export async function play(member: Member, ...steps: (string | RegExp)[]): Promise<string> {
  let shown = '';
  for (const step of steps)
    shown = await (typeof step === 'string' && step.startsWith('/') ? member.run(step) : member.press(step));
  return shown;
}

/** Answers the multiple-choice or numeric question in a message, which by default is the one that changed last. */
export function answerQuestion(
  member: Member,
  isRight = true,
  message = member.findControl(/^([A-E]|Answer)$/).message,
): Promise<string> {
  const { bank } = member.group.services.learning;
  const shown = toPlainText(message.blocks);
  const question = bank.allQuestions.find((one) => shown.includes(one.prompt.split('\n')[0]!));
  const find = (label?: string) =>
    requireDefined(
      listControls(message).find((one) => one.label === label),
      `an answer in ${shown}`,
    );
  if (question?.kind === 'number')
    return member.fill(find('Answer'), { number: `${isRight ? question.answer.value : 987654321}` });
  const option =
    question?.kind === 'choice'
      ? question.options.find((one) => Boolean(one.isCorrect) === isRight)
      : undefined;
  return member.press(find(shown.split('\n').find((line) => line.slice(6) === option?.text)?.[2]));
}

const isPost = ({ onlyFor, blocks }: ChatMessage) =>
  !onlyFor && toPlainText(blocks).includes('Play privately');

/** Answers the channel's open daily question. */
export const answerPost = (member: Member, isRight = true): Promise<string> =>
  answerQuestion(member, isRight, requireDefined(member.messages.findLast(isPost), 'an open post'));

/** Earns the two points of a right answer, in a group with the sample questions. */
export const earnPoints = (member: Member): Promise<string> =>
  member.run('/quiz level=2').then(() => answerQuestion(member));

/** Runs `/mock start` with these options, and presses Start once the interviewers have joined. */
export async function startInterview(candidate: Member, options: string, ...interviewers: Member[]) {
  await candidate.run(`/mock start ${options}`);
  for (const interviewer of interviewers) await interviewer.press('Join');
  return candidate.press('Start');
}

/** Returns the same account inside the newest thread, where they can mention the bot. */
export const visitThread = (member: Member): Member =>
  member.visit({ thread: member.messages.findLast(({ threadTitle }) => threadTitle)?.messageId });

/** Plays the shortest interview that counts for both. */
export async function holdInterview(candidate: Member, options: string, interviewer: Member): Promise<void> {
  await startInterview(candidate, options, interviewer);
  await candidate.group.advance({ minutes: 10 });
  await interviewer.say('Thanks, that’s all.');
  await candidate.run('/mock end');
}

export const linkAccounts = async (first: Member, second: Member): Promise<string> =>
  play(second, `/settings link ${/\w{4}-\w{4}/.exec(await first.run('/settings link'))}`, 'Link accounts');

export const eraseData = (member: Member): Promise<string> =>
  play(member, '/privacy erase', 'Erase everything');

/** Chooses this value in the newest menu that has it, for a list that is spread over several menus. */
export function chooseOption(member: Member, value: string): Promise<string> {
  const menu = member.controls.find(({ options }) => options?.some((option) => option.value === value));
  return member.choose(requireDefined(menu, `a menu with ${value}`), value);
}

export const openUnit = (member: Member, unitId: string): Promise<string> =>
  member.run('/season').then(() => member.choose('Go to a unit', unitId));

export const giveFeedback = (interviewer: Member, worked: string): Promise<string> =>
  interviewer.fill('Give feedback', { hire: 'yes', worked });

export const loadOwnInterview = async (member: Member) =>
  requireDefined(
    (await member.group.store.interviews.listByLearner(await member.getLearnerId(), 1))[0],
    'an interview',
  );

/** Gives Quorum a whole answer, and returns what pressing Done shows. */
export const answerAndFinish = (candidate: Member, answer = VAGUE_ANSWER): Promise<string> =>
  candidate.say(answer).then(() => candidate.press('Done'));

/** Presses Next topic until a topic such as `design` is open, and returns what opening it showed. */
export async function skipToTopic(member: Member, topic: string): Promise<string> {
  let shown = '';
  while ((await loadOwnInterview(member)).state.topic !== topic) {
    if ((await loadOwnInterview(member)).state.clock.status === 'over')
      throw new Error(`The interview ended without asking ${topic}.`);
    // The button on an older message is for a topic that the interview has left.
    if (!listControls(member.controls[0]!.message).some(({ label }) => label === 'Next topic'))
      await member.press('More');
    shown = await member.press('Next topic');
  }
  return shown;
}
