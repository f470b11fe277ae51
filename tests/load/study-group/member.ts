/** What a member of a simulated group does, using only the messages and buttons that they can see. */
import { join } from 'node:path';
import { MINUTE_MS, requireDefined } from '@quorum/util';
import { loadQuestionBank } from '../../../src/content/questions/bank.ts';
import { TEAM_INTERVIEW_MINUTES } from '../../../src/features/leaderboard/rules/points.ts';
import { projectRoot } from '../../../src/infra/content-loader.ts';
import type { VisibleMessage } from '../../support/platforms/test-chat.ts';
import { waitFor } from '../../support/runner/wait.ts';
import type { UserAction } from '../platforms.ts';
import type { Group } from './simulation.ts';

const bank = await loadQuestionBank(join(projectRoot, 'questions'));
const REPLY_WAIT = { timeoutMs: 60_000, intervalMs: 50 };
const RECENT_MESSAGE_COUNT = 12;
const VERDICT = /correct\./i;

/** Each platform has its own markup. */
const stripMarkup = (text: string) => text.replace(/&\w+;|[^a-z\d]/gi, '');

export const formatMessage = ({ text, images, buttons }: VisibleMessage): string =>
  [text, ...images.map(({ alt }) => `Picture: ${alt}`), buttons.map((label) => `[${label}]`).join(' ')].join(
    '\n',
  );

export class Member {
  readonly name: string;
  readonly #group: Group;

  constructor(name: string, group: Group) {
    this.name = name;
    this.#group = group;
  }

  /** Acts, and returns the new or edited message whose text or `[buttons]` match. */
  async act(action: UserAction, reply: RegExp): Promise<VisibleMessage> {
    const { channel, platform } = this.#group;
    const user = channel.member(this.name);
    // In Slack, a private reply with an image is a direct message.
    const listVisible = (count: number) =>
      [...channel.listMessages(count), ...user.listDirectMessages().slice(-count)].filter(
        ({ only }) => (only ?? user.id) === user.id,
      );
    const getVersion = (message: VisibleMessage) => message.id + formatMessage(message);
    const before = new Set(listVisible(2 * RECENT_MESSAGE_COUNT).map(getVersion));
    const listNew = () => listVisible(RECENT_MESSAGE_COUNT).filter((one) => !before.has(getVersion(one)));
    await user.perform(action);
    return waitFor(
      String(reply),
      () => listNew().find((one) => reply.test(formatMessage(one))),
      REPLY_WAIT,
    ).catch((cause) => {
      throw new Error(`${this.name} on ${platform} saw only:\n${listNew().map(formatMessage).join('\n\n')}`, {
        cause,
      });
    });
  }

  run = (line: string, reply: RegExp) => this.act((client) => client.command(line), reply);

  press(message: VisibleMessage, label: RegExp, reply: RegExp, fields?: Record<string, string>) {
    const button = requireDefined(
      message.buttons.find((one) => label.test(one)),
      `${label} in ${formatMessage(message)}`,
    );
    return this.act(async (client) => {
      await client.press(message, button);
      if (!fields) return;
      await waitFor('a form', () => client.getOpenForm(), REPLY_WAIT);
      await client.submit(fields);
    }, reply);
  }

  /** Answers a question from the bank that takes a letter or a number. Returns `undefined` for anything else. */
  async answer(message: VisibleMessage, isRight: boolean): Promise<VisibleMessage | undefined> {
    const shown = stripMarkup(message.text);
    const question = bank.allQuestions.find(({ prompt }) => shown.includes(stripMarkup(prompt)));
    if (question?.kind === 'number')
      return this.press(message, /^Answer$/, VERDICT, {
        number: String(isRight ? question.answer.value : 99 * question.answer.value + 99),
      });
    if (question?.kind !== 'choice') return undefined;
    const option = question.options.find(({ isCorrect }) => isCorrect === isRight)!;
    const line = [...message.text.matchAll(/^\*+([A-F])\*+ (.*)$/gm)].find(
      ([, , text]) => stripMarkup(text!) === stripMarkup(option.text),
    );
    return this.press(message, new RegExp(`^${line?.[1]}$`), VERDICT);
  }

  /** Shares an answer to a verdict's follow-up, and returns the reply. */
  write = (message: VisibleMessage) =>
    this.press(message, /^Say it/, /\[Delete mine\]/, {
      answer: `@everyone, ${this.name} would add a cache.`,
      audience: 'channel',
    });

  /** Takes a quiz, and presses the first letter whenever there is one. */
  async guess(): Promise<void> {
    await this.#finishQuiz(await this.run('/quiz count=5 from=bank', /\[I don’t know\]/), false);
  }

  async #finishQuiz(first: VisibleMessage, knowsAnswers: boolean): Promise<void> {
    for (let question = first; ; ) {
      const result =
        (knowsAnswers && (await this.answer(question, true))) ||
        (await this.press(
          question,
          question.buttons.includes('B') && !/order/i.test(question.text) ? /^A$/ : /^I don’t know$/,
          /\[(Next|Continue)\]/,
        ));
      if (!result.buttons.includes('Next')) return;
      question = await this.press(result, /^Next$/, /\[I don’t know\]/);
    }
  }

  /** Does a unit's simulation, reading and problem from its card, and any questions that they haven't answered. */
  async study(post: VisibleMessage, designReview: VisibleMessage): Promise<void> {
    const openCard = () => this.press(post, /^Study this unit$/, /Simulation.*Reading/is);
    await this.press(await openCard(), /^Simulation$/, /\[Key moment/);
    let page = await this.press(await openCard(), /^Reading$/, /\[Whole lesson\]/);
    while (!page.buttons.includes('Continue')) page = await this.press(page, /^Next ▶$/, /\[Whole lesson\]/);
    const card = await openCard();
    if (!/5 of 5 answered/.test(card.text))
      await this.#finishQuiz(await this.press(card, /^Questions$/, /\[I don’t know\]/), true);
    const task = await this.press(designReview, /^Sketch/, /\[Read the answer\]/);
    const answer = await this.press(task, /^Read the answer$/, /\[Check my sketch\]/);
    const points = await this.press(answer, /^Check my sketch$/, /\[None of these\]/);
    await this.press(points, /^None of these$/, /Sketched and read/);
  }

  /** Holds the unit's interview as if on a call, where the interviewer only moves through the topics. */
  async interviewWith(interviewer: Member, post: VisibleMessage): Promise<void> {
    const GUIDE = /\(\d+ of.*\[(Next topic|Finish)\]/s;
    const lobby = await this.press(post, /^Interview each other$/, /\[Join\]/);
    const joined = await interviewer.press(lobby, /^Join$/, /\[Start alone\]/);
    let card = await this.press(joined, /^Start$/, /\[(Interviewer|Partner) guide\]/);
    // Every third unit has an Amazon round, which starts with two stories.
    if (card.buttons.includes('Next story')) {
      card = await interviewer.press(card, /^Next story$/, /\[Start the design\]/);
      card = await interviewer.press(card, /^Start the design$/, /\[Interviewer guide\]/);
    }
    let guide = await interviewer.press(card, /^Interviewer guide$/, GUIDE);
    while (!guide.buttons.includes('Finish')) guide = await interviewer.press(guide, /^Next topic$/, GUIDE);
    await this.#group.wait(TEAM_INTERVIEW_MINUTES * MINUTE_MS);
    await interviewer.press(guide, /^Finish$/, /Give feedback/);
  }
}
