/** The flows in which designs are judged. Each needs new users, so that their drafts and direct messages are its own. */
import { setTimeout as sleep } from 'node:timers/promises';
import { createUnlistedDesign, LOST_CHARGE_DESIGN } from '../support/judge/judged-designs.ts';
import type { TestDeployment } from './deployment.ts';
import { createMatcher, type Episode, type UserFlow } from './episode.ts';
import {
  allowDirectMessageReply,
  endInterview,
  type FormOpener,
  INTERVIEW_TURN,
  matchButton,
  openForm,
  pressButton,
  startInterview,
  submitViaForm,
  typeCommand,
} from './flows.ts';
import type { LoadTestUser, PostedBotMessage } from './platforms.ts';
import { signIn, type WebClient } from './web-client.ts';

/** These turn on sign-in links. The test never opens the address, and sends the link's token to any process. */
export const GUEST_SETTINGS = {
  PUBLIC_URL: 'https://quorum.example',
  WEB_TOKEN: 'the token of the chaos test',
};

/** Everyone whose form is open submits at the next multiple of this interval, so that the judge's queue fills. */
const RUSH_INTERVAL_MS = 10_000;
const DISPUTE_FORM: FormOpener = { label: 'Dispute', title: /Dispute/ };

/** Every text is different, so that no verdict comes from a cache. */
const createTableName = (rng: () => number) => `sales${Math.floor(rng() * 1e9)}`;
export const writeRightDesign = (rng: () => number) => createUnlistedDesign(4, createTableName(rng));
export const writeWrongDesign = (rng: () => number) =>
  LOST_CHARGE_DESIGN.replaceAll('payments', createTableName(rng));

export const expectSubmission = (
  episode: Episode,
  user: LoadTestUser,
  name: string,
  design: string,
  tries = 1,
) =>
  episode.expectStored(
    user,
    name,
    ({ designSubmissions = [] }) =>
      designSubmissions.filter(({ text }) => String(text).trim() === design.trim()).length,
    1,
    tries,
  );

/** Each save replaces the one before, so the only version must be one of the texts that can have been saved last. */
function expectDraft(episode: Episode, user: LoadTestUser, ...designs: string[]): void {
  episode.expectStored(user, 'versions of the draft', ({ drafts = [] }) => drafts.length);
  episode.expectStored(
    user,
    'the latest draft',
    ({ drafts = [] }) => drafts.filter(({ text }) => designs.includes(String(text))).length,
  );
}

const openProblem = (episode: Episode, user: LoadTestUser, problem: string): Promise<PostedBotMessage> =>
  episode.actAndAwaitReplyInChannel(
    user,
    typeCommand(`/design submit ${problem}`),
    matchButton('the problem', 'Submit as is', user),
  );

/** Submits a design through the form of the problem or of an earlier verdict, and returns its verdict. */
async function submitDesign(
  episode: Episode,
  user: LoadTestUser,
  from: PostedBotMessage,
  design: string,
  outcome: 'Accepted' | 'Rejected',
) {
  const verdict = await episode.actAndAwaitReply(
    user,
    async (client) => {
      await openForm(episode, user, from, { label: 'Edit design', title: /Submit a design/ });
      await sleep(RUSH_INTERVAL_MS - (Date.now() % RUSH_INTERVAL_MS));
      await client.submit({ design });
    },
    matchButton(`the verdict “${outcome}”`, 'Details', user, new RegExp(`^\\W*${outcome}`)),
  );
  allowDirectMessageReply(episode, user, verdict.tries);
  expectSubmission(episode, user, `designs with the verdict “${outcome}”`, design, verdict.tries);
  return verdict;
}

/** Both users have a design rejected, dispute the verdict and then repair the design. */
export const submission: UserFlow = async (episode, rng) => {
  const solve = async (user: LoadTestUser) => {
    const [wrong, right] = [writeWrongDesign(rng), writeRightDesign(rng)];
    const problem = await openProblem(episode, user, 'payments');
    const rejection = await submitDesign(episode, user, problem, wrong, 'Rejected');
    // The details repeat the verdict, so only their buttons tell the two apart.
    const details = await episode.actAndAwaitReply(
      user,
      pressButton(rejection, 'Details'),
      matchButton('the verdict’s details', 'Dispute', user),
    );
    allowDirectMessageReply(episode, user, details.tries);
    const note = 'The retry would send it.';
    await episode.actAndAwaitReply(
      user,
      submitViaForm(episode, user, details, { note }, DISPUTE_FORM),
      createMatcher('a dispute', /marked as disputed/, user),
    );
    episode.expectStored(
      user,
      'disputes',
      ({ designSubmissions = [] }) =>
        designSubmissions.filter(({ disputeNote }) => disputeNote === note).length,
    );
    await submitDesign(episode, user, rejection, right, 'Accepted');
    // If the first design was sent twice, one copy may still have been waiting when the other was answered.
    expectDraft(episode, user, right, ...(rejection.tries > 1 ? [wrong] : []));
  };
  await Promise.all(episode.people.map(solve));
};

/** Skips to the design, submits it, is asked about its bug and gets the verdict. */
export const judgedInterview: UserFlow = async (episode, rng) => {
  const [user] = episode.people;
  const verdict = createMatcher('the verdict', /Rejected by the \w+ test/);
  // Restarts can make this flow outlast a section.
  const timeLimit = createMatcher('a time limit', /^Time is up for/);
  episode.expect(timeLimit, 0, 3);
  const findLatestTurn = () =>
    episode
      .listMessages()
      .findLast((message) => INTERVIEW_TURN.matches(message) && !timeLimit.matches(message))!;
  const opening = await startInterview(episode, 'payments');
  const stale = createMatcher('a question that was left', /already moved on/, user);
  const moveOn = (turn: PostedBotMessage, label: string) =>
    episode.actAndAwaitReply(user, pressButton(turn, label), INTERVIEW_TURN, stale);
  for (let turn = opening; !/Design ·/.test(turn.text); turn = findLatestTurn())
    await moveOn(turn, turn.text.includes('Which of these') ? 'Next topic' : 'Done');

  const design = writeWrongDesign(rng);
  const form = { label: 'Write it down', title: /Your design/ };
  const question = await episode.actAndAwaitReply(
    user,
    submitViaForm(episode, user, findLatestTurn(), { text: design }, form),
    INTERVIEW_TURN,
  );
  await moveOn(question, 'Done');
  await episode.waitFor(verdict.name, () => episode.listMessages().find(verdict.matches));
  // Discord splits a long turn, and only its last part has the clock.
  episode.expect(verdict, 0, question.tries);
  expectSubmission(episode, user, 'designs of the interview', design, question.tries);
  await endInterview(episode);
};

export const hasSubmission = async (client: WebClient, problem: string): Promise<boolean> =>
  (await client.call('design/problem', { problem, followUp: 0 })).submissions.length > 0;

/** Submits a user's first, right design for a problem, and closes the tab as soon as the problem lists it. */
export async function submitInBrowser(
  episode: Episode,
  user: LoadTestUser,
  client: WebClient,
  problem: string,
  text: string,
): Promise<void> {
  const request = client.prepareCall('design/submit', { problem, followUp: 0, text });
  await client.actAndDisconnect('a submission', request, () => hasSubmission(client, problem));
  expectSubmission(episode, user, 'designs from the browser', text);
  const [{ verdict }] = (await client.call('design/problem', { problem, followUp: 0 })).submissions;
  if (verdict.verdict !== 'accepted') throw new Error(`an accepted design, but got: ${verdict.headline}`);
}

/** Signs in with a link, and then saves drafts and submits a design in the web app, on any process. */
export function createGuestFlow(deployment: TestDeployment): UserFlow {
  return async function guest(episode, rng) {
    const [user] = episode.people;
    const client = await signIn(deployment, episode, user, rng);
    let design = '';
    for (let i = 1; i <= 5; i++) {
      design = writeRightDesign(rng);
      await episode.options.beforeAct();
      await client.call('settings/save-draft', {
        name: 'judge/payments',
        version: `v${i}`,
        replaces: [`v${i - 1}`],
        text: design,
      });
    }
    expectDraft(episode, user, design);
    await submitInBrowser(episode, user, client, 'payments', design);
    const { status } = await client.call('design/problem', { problem: 'payments', followUp: 0 });
    if (status !== 'solved') throw new Error(`a solved problem, but it is ${status}`);
  };
}
