/**
 * Plants the older shapes of interview records in a used database, and collects what their members then see. This file
 * also runs in a checkout of version 6.0 (776dc3681), whose results are `tests/fixtures/upgrade/old-interviews-*.json`.
 */
import { HOUR_MS, MINUTE_MS } from '@quorum/util';
import { openStore } from '../../../src/app/store/index.ts';
import { toPlainText } from '../../../src/chat/index.ts';
import type { ProgressOverview } from '../../../src/features/plan/api.ts';
import { type Member, TestGroup } from '../group/index.ts';
import { startInterview } from '../group/steps.ts';
import { createUsedDatabase, query } from './used-database.ts';

/** Each fixture has a finished interview of two members, whose problem asks for these estimates. */
const PAIRS = {
  played: {
    platform: 'slack',
    startsAt: '2026-12-21T17:11Z',
    interviewId: 4,
    candidate: { id: 11, name: 'Gus' },
    interviewer: 'Hal',
    estimates: ['total file storage', 'average changes per second', 'metadata size'],
  },
  'played-6.0': {
    platform: 'discord',
    startsAt: '2027-01-05T10:13Z',
    interviewId: 1,
    candidate: { id: 4, name: 'Cem' },
    interviewer: 'Dee',
    estimates: ['average write rate', 'average redirect rate', 'storage per year'],
  },
} as const;

export type Fixture = keyof typeof PAIRS;

export const COMMENT = 'You wrote "comment": twice. Depth: 3.';
/** When the planted rounds began. */
export const LONG_AGO = Date.parse('2026-12-01T12:00Z');

/** Quotes a value as JSON in SQL. */
const json = (value: unknown): string => `'${JSON.stringify(value)}'`;

const createStory = (questionId: string, number: number, changes: object = {}) => ({
  questionId,
  number,
  messages: [{ text: `Story ${number} is about a failed deployment.` }],
  askedFollowUps: [],
  phase: 'finished',
  ...changes,
});

function insertRound(fixture: Fixture, id: number, changes: object, activeAt?: number): string {
  const { platform, candidate } = PAIRS[fixture];
  const at = activeAt ?? LONG_AGO + id;
  const place = { platform, workspaceId: 'T1', channel: 'general', thread: `round ${id}` };
  const state = {
    level: 3,
    plan: [['customer-over-roadmap'], ['ownership-long-term']],
    stories: [createStory('customer-over-roadmap', 1)],
    step: 1,
    handledEvents: [],
    activeAt: at,
    isEnded: activeAt === undefined || undefined,
    ...changes,
  };
  return `insert into behavioral_rounds values (${id}, ${candidate.id}, ${json(place)}, ${json(state)}, ${activeAt ?? null}, ${at})`;
}

function listPlantings(fixture: Fixture): string[] {
  const { interviewId, candidate, estimates, startsAt } = PAIRS[fixture];
  const outcomes = ['undetermined', 'wrong', 'skipped'].map((outcome, i) => ({
    name: estimates[i],
    outcome,
  }));
  const whiteboard = {
    boxes: [{ id: 'a', name: 'Private box', shape: 'store', x: 0, y: 0 }],
    arrows: [],
    notes: [],
  };
  const stories = [
    createStory('customer-over-roadmap', 1, {
      // The second text looks like what the migration replaces, and the third has what Postgres refuses in JSON.
      messages: [
        { text: 'data' },
        { text: 'I read "followUp":"data" and "askedFollowUps":["metric"] in the logs.', followUp: 'data' },
        { text: 'Failures fell by half. \ud83d', followUp: 'metric' },
      ],
      askedFollowUps: ['data', 'result', 'metric'],
    }),
    createStory('ownership-long-term', 2, {
      messages: [{ text: 'I stayed on.' }, { text: 'Two weeks.', followUp: 'metric' }],
      askedFollowUps: ['model-0', 'metric'],
      modelFollowUps: { 'model-0': 'Who disagreed?' },
    }),
    createStory('customer-let-down', 3),
  ];
  return [
    // The first round practiced a story that has been deleted.
    insertRound(fixture, 91, { savedStoryId: 99 }),
    insertRound(fixture, 92, { stories }),
    insertRound(fixture, 93, { amazon: { problem: 'payments', storiesEndAt: LONG_AGO + HOUR_MS } }),
    `update participants set feedback = ${json({ hire: true, comment: COMMENT, at: Date.parse(startsAt) })}
      where interview = ${interviewId} and role = 'interviewer'`,
    `update interviews set state = replace(state, '"estimates":[]', '"estimates":${JSON.stringify(outcomes)}')
      where id = ${interviewId}`,
    `delete from interview_drawings where interview = ${interviewId}`,
    `insert into drafts values (${candidate.id}, 'whiteboard/interview/${interviewId}', 'v', ${LONG_AGO}, 1, null, ${json(whiteboard)})`,
    // This solo interview counted, but isn't in the answer log.
    `insert into interview_attendance (learner, round, role, "seenProblem", at, "countedAs", problem, "unitId")
      values (${candidate.id}, '90', 'candidate', 'web-crawler', ${LONG_AGO}, 'solo', 'web-crawler', 'rate-limits')`,
  ];
}

async function upgradeWith(
  engine: string,
  fixture: Fixture,
  plantings: readonly string[],
  startsAt?: string,
) {
  const { platform, candidate, interviewer, ...pair } = PAIRS[fixture];
  const { url } = await createUsedDatabase(engine, fixture);
  await query(url, ...plantings);
  const store = await openStore(url);
  const group = await TestGroup.open({ store, platform, startsAt: startsAt ?? pair.startsAt });
  return { group, candidate: group.join(candidate.name), interviewer: group.join(interviewer) };
}

async function readExport(member: Member): Promise<object> {
  await member.run('/privacy export');
  return JSON.parse(member.readFile('.json')).tables;
}

async function readCredit(member: Member) {
  const { points, streak, percent, units } = await member.callEndpoint<ProgressOverview>('progress/overview');
  const marks = units.map((unit) => unit.marks.map(({ share }) => share).join(' '));
  return { points, streak, percent, marks };
}

async function readScreens(member: Member, lines: readonly string[]): Promise<Record<string, string>> {
  const screens: Record<string, string> = {};
  for (const line of lines)
    screens[line] = await (line.startsWith('/') ? member.run(line) : member.forgePress(line));
  return screens;
}

/** Returns the exports, credit and screens of a pair whose finished rounds have every older shape. */
export async function readFinishedRounds(engine: string, fixture: Fixture) {
  const { group, candidate, interviewer } = await upgradeWith(engine, fixture, listPlantings(fixture));
  const { interviewId } = PAIRS[fixture];
  const shared = ['/mock history', `mock:whiteboard:${interviewId}`];
  const seen = {
    exports: { candidate: await readExport(candidate), interviewer: await readExport(interviewer) },
    credit: { candidate: await readCredit(candidate), interviewer: await readCredit(interviewer) },
    candidate: await readScreens(candidate, [...shared, `mock:card:${interviewId}`, '/mock stories']),
    interviewer: await readScreens(interviewer, shared),
    followUps: (
      await candidate.callEndpoint<{ rows: { exchanges: object }[] }>('mock/debrief', { roundId: 92 })
    ).rows.map(({ exchanges }) => exchanges),
  };

  await candidate.callEndpoint('plan/save', { interviewDate: 'in 3 weeks', level: 3, hoursPerWeek: 6 });
  const plans = await readScreens(candidate, ['/plan today', '/plan all']);

  await startInterview(candidate, 'problem=web-crawler');
  while (await group.store.interviews.findActive(PAIRS[fixture].candidate.id)) {
    await candidate.say('I would partition the frontier by host.');
    await candidate.press('More');
    await candidate.press(/^(Next topic|Finish)$/);
  }
  return { ...seen, plans, creditAfterRepeat: await readCredit(candidate) };
}

/** Returns what the bot says in an Amazon round that had 5 minutes left for its stories, and no latest tick. */
export async function readRunningRound(engine: string, fixture: Fixture): Promise<string[][]> {
  // The migration reads the database's clock, so this round runs in the present.
  const now = Date.now();
  const amazon = { problem: 'payments', storiesEndAt: now + 5 * MINUTE_MS };
  const planting = insertRound(fixture, 94, { amazon }, now - 20 * MINUTE_MS);
  const { group } = await upgradeWith(engine, fixture, [planting], new Date(now).toISOString());
  const said = [];
  for (const minutes of [2, 5]) {
    await group.advance({ minutes });
    const messages = group.chat.messages.filter(({ channelRef }) => channelRef.thread === 'round 94');
    said.push(messages.map(({ blocks }) => toPlainText(blocks)));
  }
  return said;
}

/** Returns the direct messages about a booking whose channel is unknown, before it and at its time. */
export async function readBooking(engine: string, fixture: Fixture): Promise<Record<string, string[]>> {
  const {
    platform,
    candidate: { id },
    startsAt,
  } = PAIRS[fixture];
  const at = Date.parse(startsAt) + 2 * HOUR_MS;
  const place = { platform, workspaceId: 'T1', channel: '', isDirect: true };
  const insertNotice = (kind: string) =>
    fixture === 'played'
      ? `insert into lobby_notices (id, lobby, learner, kind, "leaseExpiresAt") values (${kind.length}, 90, ${id}, '${kind}', 0)`
      : `insert into outbox (kind, subject, platform, "workspaceId", "dedupeKey", "dueAt", learner, details)
        values ('lobby-notice', '90', '${platform}', 'T1', '${kind}', 0, ${id}, '"${kind}"')`;
  const { group, candidate } = await upgradeWith(engine, fixture, [
    `insert into lobbies (id, learner, "channelRef", setup, "dedupeKey", "openEvent", at, "startsAt")
      values (90, ${id}, ${json(place)}, ${json({ round: 'design', level: 3, problem: 'payments' })}, 'slot', 'slot', ${at}, ${at})`,
    insertNotice('matching-ended'),
    insertNotice('agreed'),
  ]);
  const readAfter = async (minutes: number) => {
    await group.advance({ minutes });
    return candidate.openDirectMessages().read();
  };
  return { before: await readAfter(2), atItsTime: await readAfter(120) };
}
