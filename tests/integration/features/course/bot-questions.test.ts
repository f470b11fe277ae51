import { createScenarioRegistry } from '@quorum/sim';
import { expect, it } from 'vitest';
import { getCurriculum } from '../../../../src/features/course/rules/curriculum.ts';
import {
  isSeparateRequest,
  matchRequest,
  recognizeRequest,
} from '../../../../src/features/course/rules/requests.ts';
import { openSampleGroup } from '../../../support/group/index.ts';

const QUESTIONS_BY_COMMAND = {
  setup: [
    'can you post in a different channel?',
    'make it stop posting in this channel',
    'what time do questions get posted?',
  ],
  privacy: ['who can see my answers?', 'do you read my messages?', 'I want my account gone'],
  settings: ['the reminders come too early', 'please don’t DM me', 'the timezone is wrong'],
  assess: ['how long is the exam?', 'what happens if I fail the exam?'],
  mock: ['how long does a mock interview take?'],
  progress: ['does a missed day break a streak?', 'what are my weakest topics?'],
  leaderboard: ['when does the leaderboard reset?', 'why did I get no points?'],
  daily: ['I missed yesterday’s question'],
  quiz: ['can I get harder questions?'],
  review: ['where are the ones I got wrong?'],
  exercise: ['what language are the exercises in?'],
  learn: ['how many lessons are there?'],
  help: ['do you work in Teams?', 'how do I report a bug?', 'why are you so slow?', 'the bot is down'],
  none: [
    'remind me what half open means',
    'how do I shard the leaderboard?',
    'how would you send reminders to users?',
    'is Paxos on the exam?',
    'are there any points of failure?',
    'who signs the certificate in TLS?',
  ],
};

it('tells questions about the bot from questions about the course', async () => {
  const { services } = await openSampleGroup();
  // A course that was built for the same questions without the scenarios must not be reused.
  getCurriculum({ ...services, scenarios: createScenarioRegistry([]) });
  for (const [command, questions] of Object.entries(QUESTIONS_BY_COMMAND))
    for (const question of questions)
      expect
        .soft(await recognizeRequest(question, services), question)
        .toEqual(command === 'none' ? undefined : expect.objectContaining({ kind: 'feature', command }));
});

it.each([
  [
    'leaderboard',
    [
      'Who’s in the lead?',
      'who has the most points so far',
      'what are the standings?',
      'show me the leaderboard',
    ],
  ],
  [
    'season',
    [
      'which week is it?',
      'what’s the next unit?',
      'what are we studying this week?',
      'when does the season end?',
    ],
  ],
  [
    undefined,
    [
      'What is a capacity unit?',
      'who wins a Raft election?',
      'who is leading after a partition?',
      'what unit is latency in?',
    ],
  ],
])('recognizes questions about the group: %s', (kind, questions) => {
  for (const question of questions) {
    expect.soft(matchRequest(question)?.kind, question).toBe(kind);
    expect.soft(isSeparateRequest(question), question).toBe(kind !== undefined);
  }
});
