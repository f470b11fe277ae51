// @module-tag slow

/** Compares the older shapes of interview records, once migrated, with what version 6.0 showed for the same rows. */
import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import {
  COMMENT,
  type Fixture,
  LONG_AGO,
  readBooking,
  readFinishedRounds,
  readRunningRound,
} from '../../../support/database/old-interviews.ts';
import {
  isPrivatePostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../../support/database/postgres.ts';

const DATA_WORDING = 'What data or evidence did you base your approach on?';
const METRIC_WORDING = 'Can you put a number on that result? An honest estimate is fine.';

const readRecording = (fixture: Fixture) =>
  JSON.parse(readFileSync(`tests/fixtures/upgrade/old-interviews-${fixture}.json`, 'utf8'));

/** Returns what 6.0 showed, with every difference that the migration is meant to make. */
function predictFinishedRounds(fixture: Fixture) {
  const { finished } = readRecording(fixture);
  const { candidate, interviewer } = finished.exports;
  const [{ id, learner, state }] = candidate.interviews;

  // A comment is now advice, which the history quotes.
  for (const { feedback } of [candidate.interviewFeedbackReceived[0], interviewer.participants[0]]) {
    feedback.change = COMMENT;
    delete feedback.comment;
  }
  const screens = finished.candidate;
  screens[`mock:card:${id}`] = screens[`mock:card:${id}`].replace('*Comment*', '*What to change*');
  screens['/mock history'] = screens['/mock history'].replace('\nHire\n', `\nHire · “${COMMENT}”\n`);

  state.estimates = [state.estimates[1]];
  candidate.interviewDrawings = [
    {
      interview: id,
      learner,
      final: { boxes: [], arrows: [], notes: [] },
      imported: null,
      attachments: null,
    },
  ];

  const [, followedUp, amazon] = candidate.behavioralRounds;
  amazon.state.amazon.lastSeenAt = LONG_AGO + amazon.id;
  const [first, second] = followedUp.state.stories;
  first.askedFollowUps = ['model-8', 'result', 'model-9'];
  first.modelFollowUps = { 'model-8': DATA_WORDING, 'model-9': METRIC_WORDING };
  first.messages[1].followUp = 'model-8';
  first.messages[2].followUp = 'model-9';
  second.askedFollowUps = ['model-0', 'model-9'];
  second.modelFollowUps['model-9'] = METRIC_WORDING;
  second.messages[1].followUp = 'model-9';
  // A debrief has gained a button, and Continue is under Details.
  const buttons = [
    '[Set my focus] [Details] [Continue]',
    '[Test my design] [Set my focus] [Details]',
  ] as const;
  return JSON.parse(
    JSON.stringify(finished).replace(`[Practice now] ${buttons[0]}`, `[Practice now] ${buttons[1]}`),
  );
}

describe.each(['SQLite', 'Postgres'])('older interview records on %s', (engine) => {
  beforeEach(({ skip }) =>
    skip(engine === 'Postgres' && isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE),
  );

  describe.each(['played', 'played-6.0'] as const)('in %s', (fixture) => {
    it('give the same exports, points, marks, plans and screens, and keep a draft private', async () => {
      expect(await readFinishedRounds(engine, fixture)).toEqual(predictFinishedRounds(fixture));
    });

    it('call time in a running Amazon round, and report no outage', async () => {
      expect(await readRunningRound(engine, fixture)).toEqual(readRecording(fixture).running);
    });

    it('hold a booking that has no channel, and drop the notice that matching has ended', async () => {
      const { before, atItsTime } = readRecording(fixture).booking;
      const isKept = (message: string) => !message.includes('matching by availability has ended');
      expect(await readBooking(engine, fixture)).toEqual({
        before: before.filter(isKept),
        atItsTime: atItsTime.filter(isKept),
      });
    });
  });
});
