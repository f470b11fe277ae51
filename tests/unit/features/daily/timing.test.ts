import { describe, expect, it } from 'vitest';
import { toDiscordMarkdown } from '../../../../adapters/discord/text.ts';
import { parseMarkdown } from '../../../../adapters/slack/markdown.ts';
import { toMrkdwnChunks } from '../../../../adapters/slack/mrkdwn.ts';
import { parseMarkdownToRichText } from '../../../../adapters/web/rich-text.ts';
import { formatChannelTag, formatTimeTag, toPlainText } from '../../../../src/chat/index.ts';
import { loadInterviewWeights } from '../../../../src/content/interview-weights.ts';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { parseQuestion } from '../../../../src/content/questions/parse.ts';
import { rankQuestionsLeastUsedFirst } from '../../../../src/features/daily/rules/rotation.ts';
import {
  computePostClosingTime,
  findNextUnclaimedOccurrence,
  getQuestionLevelForDay,
  parseAnswerWindow,
  parseLevelRange,
} from '../../../../src/features/daily/rules/timing.ts';
import { formatWeekdays } from '../../../../src/lib/time/format.ts';
import { createDailySchedule } from '../../../support/app/daily.ts';
import { SAMPLE_QUESTION_SOURCES } from '../../../support/app/questions.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
/** The time is 12:00 UTC. */
const SUNDAY_NOON = Date.UTC(2026, 10, 22, 12);
const bank = createQuestionBank(
  Object.values(SAMPLE_QUESTION_SOURCES).map((source) => parseQuestion(source, 'q.md')),
);

describe('schedule input and formatting', () => {
  it.each([
    [parseLevelRange, '2-4', [2, 4]],
    [parseLevelRange, '3', [3, 3]],
    [parseAnswerWindow, '8h', { minutes: 480 }],
    [parseAnswerWindow, '1h30m', { minutes: 90 }],
    [parseAnswerWindow, 'half a day', { minutes: 720 }],
    [parseAnswerWindow, 'next', {}],
  ] as const)('%o parses %s', (parseInput, input, expected) => {
    expect((parseInput as (input: string) => unknown)(input)).toEqual(expected);
  });

  it.each([
    [parseLevelRange, '4-2', /not a valid level/],
    [parseAnswerWindow, '8:30', /could mean 8.5 hours or 8.5 minutes/],
    [parseAnswerWindow, '1m', /not a valid duration/],
  ] as const)('%o rejects %s', (parseInput, input, expectedError) => {
    expect((parseInput as (input: string) => unknown)(input)).toMatch(expectedError);
  });

  it('formats timestamps and channels in the native syntax of each platform', () => {
    const channelMention = formatChannelTag('123');
    expect([
      toDiscordMarkdown(channelMention),
      toMrkdwnChunks(parseMarkdown(formatChannelTag('C12')))[0],
      parseMarkdownToRichText(channelMention),
    ]).toEqual(['<#123>', '<#C12>', [{ tag: 'p', has: ['#123'] }]]);
    const markdown = `closes ${formatTimeTag(SUNDAY_NOON)}, *not* <t:1:R>`;
    expect(toDiscordMarkdown(markdown)).toBe('closes <t:1795348800:f> (<t:1795348800:R>), *not* \\<t:1:R>');
    expect(toMrkdwnChunks(parseMarkdown(markdown))).toEqual([
      'closes <!date^1795348800^{date_short_pretty} at {time}|2026-11-22 12:00 UTC>, _not_ &lt;t:1:R&gt;',
    ]);
    expect(parseMarkdownToRichText(markdown)[0]).toMatchObject({
      tag: 'p',
      has: ['closes ', { tag: 'time', at: SUNDAY_NOON }, ', ', {}, {}],
    });
    expect(toPlainText([{ kind: 'footnote', markdown }])).toContain('closes 2026-11-22 12:00 UTC');
  });
});

describe('daily scheduling', () => {
  const timing = createDailySchedule('c', 540, 'UTC', 0);
  const noDays = new Set<string>();
  const describeNextPost = (
    overrides: object,
    now = SUNDAY_NOON,
    postedDays: ReadonlySet<string> = noDays,
  ) => {
    const due = findNextUnclaimedOccurrence({ ...timing, ...overrides }, now, postedDays);
    return due && `${due.day} ${new Date(due.at).toISOString().slice(0, 16)}`;
  };

  it('catches up once on the post for today, but not if it was due before the schedule existed', () => {
    expect(describeNextPost({})).toBe('2026-11-22 2026-11-22T09:00');
    expect(describeNextPost({}, SUNDAY_NOON, new Set(['2026-11-22']))).toBe('2026-11-23 2026-11-23T09:00');
    expect(describeNextPost({ updatedAt: SUNDAY_NOON - HOUR_MS })).toBe('2026-11-23 2026-11-23T09:00');
  });
  it('respects weekdays, holidays and pauses', () => {
    expect(describeNextPost({ weekdays: [3] })).toBe('2026-11-25 2026-11-25T09:00');
    expect(describeNextPost({ holidays: ['11-22', '2026-11-23'] })).toBe('2026-11-24 2026-11-24T09:00');
    expect(describeNextPost({ pausedUntil: '2028-02-29' })).toBe('2028-02-29 2028-02-29T09:00');
    expect(describeNextPost({ weekdays: [] })).toBeUndefined();
  });
  it('still posts shortly after midnight if the post was due just before midnight', () => {
    const late = { minuteOfDay: 23 * 60 + 59 };
    const midnight = Date.UTC(2026, 10, 23);
    expect(describeNextPost(late, midnight + 5 * MINUTE_MS)).toBe('2026-11-22 2026-11-22T23:59');
    expect(describeNextPost(late, midnight + HOUR_MS)).toBe('2026-11-23 2026-11-23T23:59');
  });
  it('closes a question at the next post or after the configured time, and raises the level during the week', () => {
    expect(computePostClosingTime(SUNDAY_NOON, undefined, SUNDAY_NOON + DAY_MS)).toBe(SUNDAY_NOON + DAY_MS);
    expect(computePostClosingTime(SUNDAY_NOON, 60, SUNDAY_NOON + DAY_MS)).toBe(SUNDAY_NOON + HOUR_MS);
    expect(computePostClosingTime(SUNDAY_NOON, undefined, undefined)).toBe(SUNDAY_NOON + 7 * DAY_MS);
    const week = { weekdays: [1, 2, 3, 4, 5], minLevel: 1, maxLevel: 5 };
    const days = [23, 24, 25, 26, 27].map((d) => getQuestionLevelForDay(`2026-11-${d}`, week));
    expect(days).toEqual([1, 2, 3, 4, 5]);
    expect(formatWeekdays([1, 2, 3, 4, 5])).toBe('Mon–Fri');
    expect(formatWeekdays([1, 3])).toBe('Mon, Wed');
  });
  it('asks what the syllabus and common problems link to before anything else', async () => {
    const { questions, scenarios } = await loadInterviewWeights();
    const candidates = [...bank.questions, { id: 'cache-stampede', level: 3 }];
    const ranked = rankQuestionsLeastUsedFirst(candidates, [], undefined, 'seed', ({ id }) =>
      questions.get(id),
    );
    expect(ranked[0]?.id).toBe('cache-stampede');
    expect(scenarios.get('dynamodb')).toBeGreaterThan(scenarios.get('pbft') ?? 0);
  });
  it('does not repeat a question until the bank is exhausted', () => {
    const questions = bank.questions.map(({ id, level }) => ({ id, level }));
    const uses = new Map<string, number>();
    const order: string[] = [];
    for (let i = 0; i < 3 * questions.length; i++) {
      const list = [...uses].map(([question, count]) => ({ question, count, lastUsedOn: '' }));
      const { id } = rankQuestionsLeastUsedFirst(questions, list, (i % 5) + 1, `1 ${i}`)[0]!;
      uses.set(id, (uses.get(id) ?? 0) + 1);
      order.push(id);
    }
    for (let round = 0; round < 3; round++)
      expect(new Set(order.slice(round * questions.length, (round + 1) * questions.length)).size).toBe(
        questions.length,
      );
  });
});
