/** The flows that simulated users perform. The function names appear in the chaos and parity reports. */
import { hash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { MINUTE_MS, WEEK_MS } from '@quorum/util';
import { POSSIBLE_DUPLICATE_NOTICE } from '../../adapters/slack/answer.ts';
import {
  createMatcher,
  type Episode,
  type ExportedTables,
  type MessageMatcher,
  type UserFlow,
} from './episode.ts';
import type { LoadTestUser, PostedBotMessage, UserAction } from './platforms.ts';
import { choiceQuestions } from './seed-history.ts';

export const typeCommand =
  (line: string): UserAction =>
  (client) =>
    client.command(line);
export const pressButton =
  (message: PostedBotMessage, label: string): UserAction =>
  (client) =>
    client.press(message, label);

/** Matches a private message by one of its buttons. */
export const matchButton = (
  name: string,
  label: string,
  to: LoadTestUser,
  pattern = /(?:)/,
): MessageMatcher => {
  const matcher = createMatcher(name, pattern, to);
  return { ...matcher, matches: (message) => message.buttons.includes(label) && matcher.matches(message) };
};

/**
 * Slack can't show an image privately in a channel, so such a reply is a direct message and a link to it.
 */
export function allowDirectMessageReply(episode: Episode, user: LoadTestUser, tries: number): void {
  if (episode.platform.name !== 'Slack') return;
  episode.expect(createMatcher('a link to a direct message', /I sent you a direct message/, user), 0, tries);
}

export const QUESTION_PATTERN = /· level \d/;
export const GRADE_PATTERN = /\*(?:Correct|Partially correct|Incorrect)\.\*/;
/**
 * Matches the end of a verdict that Discord needs two messages for: a footnote, the notice that a repeated answer gets,
 * or a part of the quiz's summary.
 */
const RESULT_ENDING_PATTERN =
  /^-# (?!.*· level \d)|^\*\*You already answered|You’re on a|Upcoming reviews|send you a daily reminder/;
const keepLetters = (content: string) => content.replace(/[^a-z]/gi, '');

/** Returns the label of the button to press, which is the correct choice if the question has one. */
export function chooseAnswerButton({ text, buttons }: PostedBotMessage): string {
  const lines = [...text.matchAll(/^\*+([A-F])\*+ (.*)$/gm)];
  const right = lines.find((line) => CORRECT_CHOICES.has(keepLetters(line[2]!)))?.[1];
  return [right, 'A', 'I don’t know', 'Show answer'].find((label) => label && buttons.includes(label))!;
}
const CORRECT_CHOICES = new Set(
  choiceQuestions.flatMap(({ options }) =>
    options.filter((o) => o.isCorrect).map((o) => keepLetters(o.text)),
  ),
);

/**
 * Formats a message without the parts that depend on randomness or time: the order and letters of choices,
 * and durations.
 */
const normalizeMessage = ({ text, buttons, images }: PostedBotMessage): string =>
  [
    ...text
      .replace(/\*+[A-F]\*+/g, '')
      .replace(/Graded .*|Upcoming reviews.*|\d+ minutes? left here, \d+/g, '…')
      .split('\n')
      .sort(),
    ...buttons,
    ...images.map(({ alt, bytes }) => `${alt} ${hash('sha256', bytes)}`),
  ].join('\n');

/**
 * Returns a number that grows as a quiz advances, so that a message that reverts is not mistaken for a reply.
 */
const getQuizProgress = ({ text }: PostedBotMessage) =>
  2 * Number(/· (\d) of \d/.exec(text)?.[1] ?? 1) + Number(GRADE_PATTERN.test(text));

/** Plays a quiz or review and returns every state that its message went through. */
async function runQuizSession(episode: Episode, line: string): Promise<PostedBotMessage[]> {
  const [user] = episode.people;
  const question = createMatcher('a question', /· level \d|No reviews are due|done for today/, user);
  const first = await episode.actAndAwaitReply(user, typeCommand(line), question);
  const seen: PostedBotMessage[] = [first];
  const getChannelReviews = ({ reviews = [] }: ExportedTables) =>
    reviews.filter(({ channel, mode }) => channel === episode.channel.id && mode !== 'streak');
  for (let message: PostedBotMessage = first; QUESTION_PATTERN.test(message.text); seen.push(message)) {
    if (seen.length === 3) await episode.options.halfway();
    const hasVerdict = GRADE_PATTERN.test(message.text);
    const label = hasVerdict ? message.buttons.find((item) => item === 'Next') : chooseAnswerButton(message);
    if (label === undefined || label === 'Show answer') break;
    const before = getQuizProgress(message);
    const { tries } = await episode.actUntilAnswered(
      hasVerdict ? 'the next question' : 'a verdict',
      user,
      pressButton(first, label),
      () => getQuizProgress(episode.refresh(first)) > before,
    );
    // After a crash, Discord can replay a press that was turned away, and its reply then replaces the refusal.
    if (episode.platform.name === 'Discord') episode.expect(question, 0, tries - 1);
    message = episode.refresh(first);
    if (hasVerdict) continue;
    const ending = createMatcher('the rest of a long result', RESULT_ENDING_PATTERN, user);
    episode.expect({ ...ending, isFollowUp: true }, 0, tries);
    const points = Number(/\+(\d+) points/.exec(message.text)?.[1] ?? 0);
    episode.expectStored(user, `answers in ${episode.name}`, (tables) => getChannelReviews(tables).length);
    episode.expectStored(
      user,
      `points in ${episode.name}`,
      (tables) => sumColumn(getChannelReviews(tables), 'points'),
      points,
    );
  }
  return seen;
}

export const sumColumn = (rows: ExportedTables[string], column: string): number =>
  (rows ?? []).reduce((sum, row) => sum + Number(row[column]), 0);

export const quiz: UserFlow = async (episode) => {
  const seen = await runQuizSession(episode, '/quiz count=4 from=bank');
  episode.transcript.push(
    ...seen.map(({ text }) => `${/· \d of \d/.exec(text)} ${GRADE_PATTERN.test(text)}`),
  );
};

export const review: UserFlow = async (episode) => {
  episode.transcript.push(...(await runQuizSession(episode, '/review count=3')).map(normalizeMessage));
};

export const simulation: UserFlow = async (episode, rng) => {
  const [user] = episode.people;
  const line = `/simulate raft preset=leader-crash seed=${Math.floor(rng() * 1e6)}`;
  const run = await episode.actAndAwaitReply(user, typeCommand(line), {
    name: 'a run',
    matches: ({ images, buttons }) => images.length > 0 && buttons[0] === 'Key moment ⏭',
  });
  // Slack sends the private copy as a direct message, where a regular user also has those of earlier runs.
  const privateCopy = matchButton('a private copy', 'Step ▶', user);
  const listCopies = () =>
    [...episode.listMessages(), ...user.listDirectMessages()].filter(privateCopy.matches);
  const earlierIds = listCopies().map(({ id }) => id);
  const { found: copy, tries } = await episode.actUntilAnswered(
    privateCopy.name,
    user,
    pressButton(run, 'Key moment ⏭'),
    () => listCopies().find(({ id }) => !earlierIds.includes(id)),
  );
  episode.expect(privateCopy, 0, tries);
  allowDirectMessageReply(episode, user, tries);
  await episode.options.halfway();
  const { found: step } = await episode.actUntilAnswered('a step', user, pressButton(copy, 'Step ▶'), () =>
    listCopies().find(({ id, text }) => !earlierIds.includes(id) && text !== copy.text),
  );
  episode.transcript.push(normalizeMessage(run), normalizeMessage(step));
};

/** The button that opens a form, and the form's title. */
export interface FormOpener {
  readonly label: string;
  readonly title: RegExp;
}

const ANSWER_FORM: FormOpener = { label: 'Answer', title: /./ };

/** Presses a button until its form opens. */
export async function openForm(
  episode: Episode,
  user: LoadTestUser,
  message: PostedBotMessage,
  { label, title }: FormOpener,
): Promise<void> {
  // A design's form can't open after a restart, until the first click has reloaded or shown its text.
  const excuse = createMatcher(
    'a form that did not open',
    /Please click the button again|The design has been reloaded|One more step:|^```/,
    user,
  );
  let isOpen = false;
  for (let tries = 0; !isOpen && tries < 50; tries++) {
    await episode.options.beforeAct();
    if (await user.perform(pressButton(message, label)))
      await user.perform(async (client) => {
        isOpen = title.test((await client.getOpenForm())?.title ?? '');
      });
    // The open form may be left over from an earlier click, so any click can still get this reply.
    episode.expect(excuse, 0, 1);
    // A form doesn't open while an earlier request of the user is waiting, and each click would wait behind it.
    if (!isOpen) await sleep(tries * 500);
  }
}

/** Returns an action that reopens the form on each attempt and submits it. */
export const submitViaForm =
  (
    episode: Episode,
    user: LoadTestUser,
    message: PostedBotMessage,
    fields: Record<string, string>,
    opener = ANSWER_FORM,
  ): UserAction =>
  async (client) => {
    await openForm(episode, user, message, opener);
    await client.submit(fields);
  };

export const INTERVIEW_TURN = createMatcher(
  'a turn of the interviewer',
  /^(?!.*interview takes).*(?:left in this section|Time is up)/s,
);

/** Returns the first message in the interview's thread. */
export async function startInterview(episode: Episode, problem: string): Promise<PostedBotMessage> {
  const [user] = episode.people;
  const lobby = createMatcher('a lobby', /is setting up a mock interview/);
  const started = createMatcher('an interview', /(?:started|had) a mock interview:/);
  const refusal = createMatcher(
    'one at a time',
    /already have an interview in progress|interview has already started/,
    user,
  );
  const opening = createMatcher('its problem', /interview takes/);
  const receipt = { ...createMatcher('a card’s receipt', /posted your card/, user), isFollowUp: true };
  const findOpening = () => episode.listMessages().find(opening.matches);
  do {
    const earlierIds = episode.listMessages().map(({ id }) => id);
    const { found: card, tries: openTries } = await episode.actUntilAnswered(
      lobby.name,
      user,
      typeCommand(`/mock start problem=${problem}`),
      () =>
        episode.listMessages().find((message) => lobby.matches(message) && !earlierIds.includes(message.id)),
    );
    episode.expect(lobby, 0, openTries);
    episode.expect(receipt, 0, openTries);
    const since = Date.now();
    const { tries } = await episode.actUntilAnswered(
      opening.name,
      user,
      pressButton(card, 'Start'),
      () => findOpening() || episode.wasAbandoned(refusal, since),
    );
    episode.expect(refusal, 0, tries - 1);
    episode.expectStored(user, 'interviews', ({ interviews = [] }) => interviews.length);
    // A command that was abandoned may have started an interview that has no opening.
    if (!findOpening()) await endInterview(episode);
    episode.expect(started, findOpening() ? 1 : 0, 1);
  } while (!findOpening());
  return episode.awaitBotPost(opening);
}

export async function endInterview(episode: Episode, [user] = episode.people): Promise<PostedBotMessage> {
  const end = createMatcher('its end', /end of the interview/);
  const receipt = { ...createMatcher('its receipt', /Everyone can see the update/, user), isFollowUp: true };
  // Discord gets the late reply to an unacknowledged command as a direct message, and a retry is then refused.
  const listReceipts = () =>
    [...episode.listMessages(), ...user.listDirectMessages()].filter(receipt.matches);
  const earlierIds = listReceipts().map(({ id }) => id);
  const { found, tries } = await episode.actUntilAnswered(receipt.name, user, typeCommand('/mock end'), () =>
    listReceipts().find(({ id }) => !earlierIds.includes(id)),
  );
  episode.expect(receipt, 0, tries);
  episode.expect(createMatcher('it is over', /don’t have an interview in progress/, user), 0, tries - 1);
  // The delivery guarantees let a move stand without its post in the thread.
  episode.expect(end, 0, 1);
  return found;
}

export const interview: UserFlow = async (episode, rng) => {
  const [user] = episode.people;
  // A repeated action can be answered twice, and its second reply must not pass for that of the next action.
  const matchTurn = (name: string, pattern: RegExp): MessageMatcher => ({
    name,
    // On Discord, the late reply to an unacknowledged action starts with a line that names its user.
    matches: (message) =>
      INTERVIEW_TURN.matches(message) && pattern.test(message.text.replace(/^-# <@\d+>\n/, '')),
  });
  const turn = matchTurn('a reply to messages', /^(?!>|\W*Hint:|That’s all I can tell you)/);
  const countUtterances = ({ transcriptLines = [] }: ExportedTables, content: string) =>
    transcriptLines.filter((line) => line.text === content).length;
  const expectUtterance = (content: string, min: number, max: number) =>
    episode.expectStored(user, `“${content}”`, (tables) => countUtterances(tables, content), min, max);
  const generateSentence = () => `Should I plan for ${Math.floor(rng() * 1e9)} fans?`;

  const opening = await startInterview(episode, 'ticket-sales');
  const written = generateSentence();
  const first = await episode.actAndAwaitReply(
    user,
    submitViaForm(episode, user, opening, { words: written }),
    matchTurn('a reply to a form', /^>/),
  );
  expectUtterance(written, 1, first.tries);
  await episode.options.halfway();
  const hint = await episode.actAndAwaitReply(
    user,
    (client) => client.mention('hint', opening.thread),
    matchTurn('a hint', /Hint:|That’s all I can tell you/),
  );
  const burst = [generateSentence(), generateSentence()];
  const sendBurst: UserAction = async (client) => {
    for (const content of burst) await client.mention(content, opening.thread);
  };
  const burstAt = Date.now();
  const second = await episode.actAndAwaitReply(user, sendBurst, turn);
  for (const content of burst) expectUtterance(content, 0, second.tries);
  // The command that ends the interview comes from the channel, so it can overtake a message in the thread.
  const tooLatePattern = /This interview is over|I’m not sure what you mean/;
  const tooLate: MessageMatcher = {
    name: 'a reply to a message after the end',
    matches: ({ text }) => tooLatePattern.test(text),
  };
  // Every request for a hint but the one that was answered can arrive that late too.
  episode.expect(tooLate, 0, burst.length * second.tries - 1 + (hint.tries - 1));
  // One message can be refused while the other is answered.
  episode.expectStored(
    user,
    `messages of the burst in ${episode.name} that were stored or refused`,
    (tables) =>
      burst.filter((content) => countUtterances(tables, content) > 0).length +
      episode.listRefusals().filter(({ at }) => at >= burstAt).length +
      episode.listRefusals(tooLatePattern).length,
    burst.length,
    Number.POSITIVE_INFINITY,
  );
  // The bot answers each question separately.
  episode.expect(turn, 0, second.tries);
  const end = await endInterview(episode);
  episode.transcript.push(...[opening, first, hint, second, end].map(normalizeMessage));
};

async function answerDaily(episode: Episode): Promise<void> {
  const post = await episode.awaitBotPost(createMatcher('the question of the day', /Play privately/));
  for (const user of episode.people) {
    if (user !== episode.people[0]) await episode.options.halfway();
    const act = post.buttons.includes('A')
      ? pressButton(post, 'A')
      : submitViaForm(episode, user, post, { number: '3' });
    const { text } = await episode.actAndAwaitReply(
      user,
      act,
      // Only a member's first post of the day is sure to earn points.
      createMatcher('an answer is kept', /correct\./i, user),
    );
    episode.expectStored(
      user,
      'answers to questions of the day',
      ({ dailyAnswers = [] }) => dailyAnswers.length,
    );
    episode.transcript.push(/streak is \d+ days/.exec(text)?.[0] ?? 'no streak yet');
  }
}

/** Schedules a daily question from a set whose answers are choices or numbers. */
const scheduleDailyPost = (episode: Episode, at: string, [manager] = episode.people) =>
  episode.actAndAwaitReply(
    manager,
    typeCommand(`/daily post at=${at} timezone=UTC topic=consensus level=1 runs=0`),
    createMatcher('a schedule', new RegExp(`${at}.*UTC`), manager),
  );

/**
 * Matches the replies to `/daily now`. If the command is interrupted after posting, it reports the current
 * status instead.
 */
const POSTED_PATTERN = /has been posted|on its way|Play privately|I’ll keep trying/;

export const daily: UserFlow = async (episode) => {
  const [manager] = episode.people;
  await scheduleDailyPost(episode, '23:59');
  await episode.actAndAwaitReply(
    manager,
    typeCommand('/daily now'),
    createMatcher('it is posted', POSTED_PATTERN, manager),
  );
  await answerDaily(episode);
};

/** Answers a daily question that the scheduler posts 30 to 90 seconds from now. */
export const scheduled: UserFlow = async (episode) => {
  await scheduleDailyPost(episode, new Date(Date.now() + 90_000).toISOString().slice(11, 16));
  await answerDaily(episode);
};

/** On a full disk, a reply is shown without the button that needs a saved copy of it, so the user asks twice more. */
async function askUntilSaved(label: string, ask: () => Promise<PostedBotMessage>): Promise<PostedBotMessage> {
  for (let tries = 1; ; tries++) {
    const reply = await ask();
    if (reply.buttons.includes(label) || tries === 3) return reply;
    await sleep(4000);
  }
}

/** Opens the details of someone else's run, compares it in private and shares the comparison. */
export const sharing: UserFlow = async (episode, rng) => {
  const [author, reader] = episode.people;
  const line = `/simulate raft preset=partition seed=${Math.floor(rng() * 1e6)}`;
  const run = await askUntilSaved('Details', () =>
    episode.actAndAwaitReply(author, typeCommand(line), {
      name: 'a public run',
      matches: ({ only, text, buttons }) =>
        !only && !/Shared by/.test(text) && buttons.includes('Key moment ⏭'),
    }),
  );
  const details = await episode.actAndAwaitReplyInChannel(
    reader,
    pressButton(run, 'Details'),
    matchButton('its details', 'Compare', reader, /^(?!.*uses the buggy variant)/s),
  );
  const menu = await episode.actAndAwaitReplyInChannel(
    reader,
    pressButton(details, 'Compare'),
    createMatcher('a menu', /What do you want to compare it with/, reader),
  );
  // Slack shows the menu's last row as a second message, which has no text of its own.
  const noText = new RegExp(`^(?:${POSSIBLE_DUPLICATE_NOTICE})?$`);
  episode.expect(createMatcher('the rest of the menu', noText, reader), 0, menu.tries);
  const comparison = await askUntilSaved('Share with channel', async () => {
    const reply = await episode.actAndAwaitReply(
      reader,
      (client) => client.choose(menu, ['half-is-enough']),
      matchButton('a comparison', 'Open top run', reader),
    );
    allowDirectMessageReply(episode, reader, reply.tries);
    return reply;
  });
  // However often the button is pressed, the channel gets one copy.
  const shared = createMatcher('the shared comparison', /Shared by/);
  const { tries } = await episode.actUntilAnswered(
    shared.name,
    reader,
    pressButton(comparison, 'Share with channel'),
    () => episode.listMessages().find(shared.matches),
  );
  episode.expect(shared, 1);
  const receipt = createMatcher('a receipt', /This is now shared/, reader);
  episode.expect(receipt, 0, 1);
  const refusal = {
    ...createMatcher('it was shared before', /already been shared/, reader),
    isFollowUp: true,
  };
  episode.expect(refusal, 1, tries - 1);
  const wasSent = ({ matches }: MessageMatcher) => episode.listMessages().some(matches);
  // A full disk can leave a share unfinished. The next press then gets the receipt, and the one after it is refused.
  while (!wasSent(refusal)) {
    const hadReceipt = wasSent(receipt);
    const again = await episode.actUntilAnswered(
      refusal.name,
      reader,
      pressButton(comparison, 'Share with channel'),
      () => wasSent(refusal) || wasSent(receipt) !== hadReceipt,
    );
    episode.expect(refusal, 0, again.tries);
  }
};

/** Sets up a study plan, and waits for a reminder that is due 30 to 90 seconds later. */
export const reminder: UserFlow = async (episode) => {
  const [user] = episode.people;
  const interviewDate = new Date(Date.now() + 4 * WEEK_MS).toISOString().slice(0, 10);
  // A time that passed while the command was waiting for a restart means tomorrow.
  for (let dueAt = 0; dueAt <= Date.now(); ) {
    dueAt = Math.floor((Date.now() + 90_000) / MINUTE_MS) * MINUTE_MS;
    const time = new Date(dueAt).toISOString().slice(11, 16);
    await episode.actAndAwaitReply(
      user,
      typeCommand(`/settings set timezone=UTC interview=${interviewDate} remind=${time}`),
      createMatcher('the settings', /Daily reminder/, user),
    );
  }
  const greeting = createMatcher('a first direct message', /I’ll send your reminder here/, user);
  episode.expect(greeting, 1, 1 + episode.acts.unacknowledged);
  episode.expectStored(
    user,
    'the interview date',
    ({ learners = [] }) => learners.filter((row) => row.interviewDate === interviewDate).length,
  );
  await episode.awaitBotPost(
    createMatcher('a reminder', /Today’s plan(: \d+ days until your interview| has \d+ tasks? left)/, user),
  );
  episode.expectStored(user, 'reminders', ({ dailyPosts = [] }) => dailyPosts.length);
  await episode.actAndAwaitReply(
    user,
    typeCommand('/plan today'),
    matchButton('the plan', 'Whole plan', user),
  );
};

/** Exports the personal data of both users. */
export const exporting: UserFlow = async (episode) => {
  for (const user of episode.people) {
    await episode.actAndAwaitReply(
      user,
      typeCommand('/privacy export'),
      createMatcher('an export', /all of your data|direct message/, user),
    );
    await episode.waitFor('its file', () => findUserExport(episode, user.id));
  }
};

export function findUserExport({ platform }: Episode, person: string): ExportedTables | undefined {
  const file = platform.listJsonFiles().findLast((content) => content.includes(`"userId":"${person}"`));
  return file && JSON.parse(file).tables;
}
