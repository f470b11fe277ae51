/** A team interview, from Join through its feedback. */
import { getProblem } from '../support/app/interviews.ts';
import { createMatcher, type UserFlow } from './episode.ts';
import { matchButton, pressButton, submitViaForm, typeCommand } from './flows.ts';
import type { LoadTestUser, UserAction } from './platforms.ts';

const PROBLEM = 'ticket-sales';
const ADVICE = 'Mention the waiting room sooner';
const MOVE_NOTE = /Everyone can see the update|on that topic|interview is over|don’t have an interview/;

export const teamInterview: UserFlow = async (episode) => {
  const [candidate, partner] = episode.people;
  const findPublic = (pattern: RegExp) =>
    episode.listMessages().findLast(({ only, text }) => !only && pattern.test(text));
  /** A card shows the result. Each try may also get a private receipt or refusal, which matches `note`. */
  async function advance(name: string, user: LoadTestUser, act: UserAction, result: RegExp, note: RegExp) {
    const { found, tries } = await episode.actUntilAnswered(name, user, act, () => findPublic(result));
    episode.expect({ ...createMatcher(`a note on ${name}`, note, user), isFollowUp: true }, 0, tries);
    return { ...found, tries };
  }
  // The audit counts a message for the first matcher that fits, so this one goes first.
  episode.expect(createMatcher('feedback in public', new RegExp(`${ADVICE}|No hire`)), 0);

  const lobby = await advance(
    'a lobby',
    candidate,
    typeCommand(`/mock start problem=${PROBLEM}`),
    /is setting up/,
    /posted your card/,
  );
  // A press that a crash interrupted can be answered after these users, who never pause, have finished the interview.
  const joined = await advance(
    'joining',
    partner,
    pressButton(lobby, 'Join'),
    /will interview/,
    /seat|already|This interview has ended/,
  );
  episode.expect(createMatcher('an earlier lobby', /is setting up/), 0, lobby.tries - 1);
  // News that is still unsent at the start is dropped, because it would tell the candidate to press Start.
  episode.expect(createMatcher('the news', /has joined/), 0, 1);
  await advance(
    'the start',
    candidate,
    pressButton(joined, 'Start'),
    /started a mock interview/,
    /already (?:have|started)|This interview has ended/,
  );
  // The delivery guarantees let a private copy stand in for a card that a full disk interrupted.
  episode.expect(createMatcher('a copy of the opening', /couldn’t post its opening/, candidate), 0, 1);
  const first = await episode.waitFor('the first card', () => findPublic(/This is question 1/));
  episode.expect(createMatcher('the channel’s card', /started a mock interview|\* interviewed \*/), 1);
  episode.expect(createMatcher('the first card', /interview takes/), 1);
  await episode.options.halfway();

  const menu = await episode.actAndAwaitReply(
    candidate,
    pressButton(first, 'More'),
    matchButton('the controls', 'Continue alone', candidate),
  );
  const central = Object.keys(getProblem(PROBLEM).rubric.agenda.deepDives).slice(0, 1);
  await advance('a move', candidate, (client) => client.choose(menu, central), /Deep dives/, MOVE_NOTE);
  episode.expect(createMatcher('the deep dive', /Deep dives/), 1);
  const closing = await advance(
    'a move',
    candidate,
    typeCommand('/mock end'),
    /waiting for feedback/,
    MOVE_NOTE,
  );

  const form = { label: 'Give feedback', title: /Your feedback/ };
  const send = submitViaForm(episode, partner, closing, { hire: 'no', change: ADVICE }, form);
  await advance('feedback', partner, send, /has arrived/, /Your feedback is in/);
  episode.expect(createMatcher('its arrival', /has arrived/), 1);
  episode.expect(createMatcher('the retired closing card', /end of the interview/), 1);
  episode.expectStored(
    candidate,
    'feedback',
    ({ interviewFeedbackReceived = [] }) =>
      interviewFeedbackReceived.filter((row) => JSON.stringify(row).includes(ADVICE)).length,
  );
  // The interview is too short to count, but its record must still have each of them once.
  for (const user of episode.people)
    episode.expectStored(user, 'attendance', ({ attendance = [] }) => attendance.length);
};
