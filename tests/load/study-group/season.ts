/** A whole season with six members, a Thursday start, a holiday, a deleted channel, two short weeks, two crashes and an erasure. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DAY_MS, MINUTE_MS } from '@quorum/util';
import { countBy, mapValues, median, range } from 'es-toolkit';
import { listUnits } from '../../../src/content/syllabus.ts';
import { addDays, localTimeToEpochMs } from '../../../src/lib/time/index.ts';
import type { VisibleMessage } from '../../support/platforms/test-chat.ts';
import { formatMessage, Member } from './member.ts';
import { type Group, ORGANIZER, type Simulation, START, TIMEZONE } from './simulation.ts';

/** The names give nothing away, so that a reader of the reports has to work out who did what. */
const NAMES = {
  diligent: ORGANIZER,
  postsOnly: 'Ben',
  guesser: 'Chen',
  latecomer: 'Dara',
  hidden: 'Emeka',
  leaver: 'Farid',
};

const MAX_MEDIAN_WORDS = 134;
// Days count from 0 at `START`, which is a Monday.
const FIRST_DAY = 3;
const HOLIDAY = 17;
const CHANNEL_DELETED = 28;
/** By this Thursday, three posts have been lost and the schedule has stopped. */
const MOVE = 31;
/** This is the Monday of unit 7, because units 1 and 4 start on a Thursday and take two weeks. */
const LATE_ARRIVAL = 56;
/** The bot is killed as this day's post appears, and stays down for all of the next day. */
const CRASH = 65;
const DEPARTURE = 70;
/** From this Monday, two weeks have three posts each. */
const SHORT_WEEKS = 84;
/** The bot is killed between the next season's opening and its question, too. */
const ENDING = 105;
const SILENT_DAYS = [
  HOLIDAY,
  ...range(CHANNEL_DELETED, MOVE),
  CRASH + 1,
  ...[1, 3, 8, 10].map((days) => SHORT_WEEKS + days),
];
const POSTS_PER_UNIT = [7, 4, 5, 7, 5, 5, 5, 4, 5, 5, 3, 3, 5];
/** The units that get a report, by their last Friday. */
const REPORTED_UNITS: Readonly<Record<number, number>> = { 11: 1, 53: 6, 102: 13 };
const DAYS = range(FIRST_DAY, ENDING + 2);

const getDate = (day: number) => addDays(new Date(START).toISOString().slice(0, 10), day);
const SET_UP = `/daily post at=10:00 timezone=${TIMEZONE} off=${getDate(HOLIDAY)}`;

const createCast = (group: Group) => ({
  group,
  members: mapValues(NAMES, (name) => new Member(name, group)),
  /** The questions and announcements as they first appeared. */
  posts: [] as (VisibleMessage & { readonly day: number })[],
});
type Cast = ReturnType<typeof createCast>;

const isQuestion = ({ text }: VisibleMessage) => text.includes('Play privately');

const listNewPosts = ({ group, posts }: Cast) =>
  group.channel
    .listMessages(20)
    .filter(({ only, thread, text }) => !only && !thread && /Play privately|This unit’s interview/.test(text))
    .filter(({ id }) => !posts.some((post) => post.id === id));

const listPresent = ({ members }: Cast, day: number) =>
  Object.values(members).filter(
    (one) =>
      (one !== members.latecomer || day >= LATE_ARRIVAL) && (one !== members.leaver || day < DEPARTURE),
  );

/** @param folder Where to save the posts, and each member's progress and the board after units 1, 6 and 13. */
export async function playSeason(simulation: Simulation, folder?: string): Promise<void> {
  const casts = simulation.groups.map(createCast);
  const forEachCast = (play: (cast: Cast) => Promise<unknown>) => Promise.all(casts.map(play));
  for (const day of DAYS) {
    if (day % 7 === 0) console.log(`  Week ${day / 7 + 1}`);
    if (day === CRASH + 1) continue;
    if (day === CHANNEL_DELETED) for (const { group } of casts) group.replaceChannel();
    const at = localTimeToEpochMs(TIMEZONE, getDate(day), 10 * 60)!;
    if (day === CRASH || day === ENDING) {
      await simulation.killDuringTick(at, () => casts.every((cast) => listNewPosts(cast).length > 0));
      if (day === CRASH)
        for (const cast of casts) cast.posts.push(...listNewPosts(cast).map((post) => ({ ...post, day })));
      await simulation.restart(day === CRASH ? 2 * DAY_MS : 5 * MINUTE_MS);
      if (day === CRASH) continue;
    }
    await simulation.advanceTo(at);
    await forEachCast((cast) => playDay(cast, day));
    await simulation.advanceTo(at + 30 * MINUTE_MS);
    if (folder && day in REPORTED_UNITS) await forEachCast((cast) => saveReports(cast, day, folder));
  }
  for (const cast of casts) {
    if (folder) saveMessages(join(folder, cast.group.platform), 'posts', cast.posts);
    await audit(cast, simulation);
  }
}

async function playDay(cast: Cast, day: number): Promise<void> {
  const { diligent, postsOnly, guesser, latecomer, hidden, leaver } = cast.members;
  if (day === FIRST_DAY) {
    await diligent.run(SET_UP, /Schedule created/);
    await diligent.run('/daily now', /has been posted/);
    await hidden.run('/settings set public=false', /Daily reminder/);
  }
  if (day === MOVE) await diligent.press(await diligent.run(SET_UP, /\[Move/), /^Move/, /has moved/);
  if (day === LATE_ARRIVAL)
    await latecomer.run(
      `/settings set timezone=${TIMEZONE} interview=${getDate(ENDING + 7)}`,
      /Daily reminder/,
    );
  if (day === SHORT_WEEKS - 1) await diligent.run('/daily post days=mon,wed,fri', /Schedule updated/);
  if (day === SHORT_WEEKS + 13) await diligent.run('/daily post days=mon-fri', /Schedule updated/);
  if (day === DEPARTURE) cast.group.removeMember(leaver.name);
  for (const post of listNewPosts(cast)) {
    cast.posts.push({ ...post, day });
    if (!isQuestion(post)) continue;
    for (const [index, member] of listPresent(cast, day).entries()) {
      const verdict =
        member !== guesser && (await member.answer(post, member === diligent || (day + index) % 4 > 0));
      if (verdict && /^Say it/.test(verdict.buttons[0]!) && [diligent, postsOnly, hidden].includes(member))
        await member.write(verdict);
    }
    if (!post.buttons.includes('Sketch it')) continue;
    const findLatest = (label: string) => cast.posts.findLast(({ buttons }) => buttons.includes(label))!;
    await diligent.study(findLatest('Study this unit'), post);
    await diligent.interviewWith(hidden, findLatest('Interview each other'));
    await guesser.guess();
    if (day >= LATE_ARRIVAL) await latecomer.study(findLatest('Study this unit'), post);
  }
}

function saveMessages(folder: string, name: string, messages: readonly VisibleMessage[]): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${name}.txt`), messages.map(formatMessage).join('\n\n'));
  for (const [index, { bytes }] of messages.flatMap(({ images }) => images).entries())
    writeFileSync(join(folder, `${name}-${index + 1}.png`), bytes);
}

const readProgress = (member: Member) => member.run('/progress', /\d+%/);

async function saveReports(cast: Cast, day: number, root: string): Promise<void> {
  const folder = join(root, cast.group.platform, `unit-${REPORTED_UNITS[day]}`);
  for (const member of listPresent(cast, day))
    saveMessages(folder, member.name, [await readProgress(member)]);
  saveMessages(folder, 'board', [
    await cast.members.diligent.run('/leaderboard period=season', /Leaderboard.*Ben/is),
  ]);
}

async function audit({ group, members, posts }: Cast, simulation: Simulation): Promise<void> {
  const check = (name: string, actual: number | string, expected: number | string) =>
    simulation.check(`${group.platform}: ${name}`, actual, expected);
  const questions = posts.filter(isQuestion);
  const postsByDay = countBy(questions, ({ day }) => day);
  const wrongDays = DAYS.filter(
    (day) => (postsByDay[day] ?? 0) !== (day % 7 > 4 || SILENT_DAYS.includes(day) ? 0 : 1),
  );
  check('days with a missing or extra post', wrongDays.join() || 'none', 'none');
  const starts = posts.flatMap(({ text }, index) => (/Unit \d+ of/.test(text) ? index : []));
  const numbers = starts.map((index) => /Unit (\d+)/.exec(posts[index]!.text)![1]);
  check('openings', numbers.join(), [...range(1, listUnits().length + 1), 1].join());
  const units = listUnits().map((_unit, index) => posts.slice(starts[index], starts[index + 1]));
  check(
    'posts in each unit',
    units.map((own) => own.filter(isQuestion).length).join(),
    POSTS_PER_UNIT.join(),
  );
  const wholeUnits = units.filter(
    (own) =>
      own.filter(({ text, images }) => text.includes('What if') && images.length > 0).length === 1 &&
      own.some(({ buttons }) => buttons.includes('Sketch it')),
  );
  // The outage costs one unit its Thursday.
  check('units with a prediction and a design review', wholeUnits.length, listUnits().length - 1);
  const words = median(
    questions.map(({ text }) => text.split(/\s+/).filter((word) => /\w/.test(word)).length),
  );
  check('median words in a post', words, Math.min(words, MAX_MEDIAN_WORDS));
  const notices = group.channel.member(ORGANIZER).listDirectMessages();
  check(
    'notices that the schedule stopped',
    notices.filter(({ text }) => text.includes('I’ve stopped')).length,
    1,
  );

  const endings = posts.filter(({ buttons }) => buttons.includes('My season'));
  check('endings', endings.length, 1);
  const { diligent, postsOnly, latecomer, guesser } = members;
  const listNames = (text: string) =>
    text.match(new RegExp(Object.values(NAMES).join('|'), 'g'))?.join() ?? '';
  const winners = [diligent, postsOnly, latecomer].map(({ name }) => name).join();
  check('winners', listNames(/Winners.*/.exec(endings[0]!.text)![0]), winners);
  // The first board may still show the member who left.
  await diligent.press(endings[0]!, /^Season leaderboard$/, /Leaderboard.*Chen/is);
  const board = await postsOnly.press(endings[0]!, /^Season leaderboard$/, /Leaderboard.*Chen/is);
  check('the final leaderboard', listNames(board.text), `${winners},${guesser.name}`);
  check('progress after doing everything', /\d+%/.exec((await readProgress(diligent)).text)![0], '100%');
  await postsOnly.press(endings[0]!, /^My season$/, /\[Continue\]/);
  await postsOnly.press(endings[0]!, /^Take the exam$/, /exam/);

  // What came before the move went with the deleted channel.
  const countPublic = (pattern: RegExp) =>
    group.channel.listMessages().filter(({ only, text }) => !only && pattern.test(text)).length;
  const comparisons = group.channel
    .listMessages()
    .filter(
      ({ text }) => /Olga would.*Ben would|Ben would.*Olga would/s.test(text) && !text.includes(NAMES.hidden),
    );
  // The last post is still open.
  check('threads', countPublic(/2 of you wrote answers/), comparisons.length - 1);
  check('answers in threads', countPublic(/would add a cache/), 2 * (comparisons.length - 1));
  check(
    'public messages with the hidden member’s answer or marks',
    countPublic(/Emeka would|\d\*+ Emeka/),
    0,
  );
  await postsOnly.press(
    await postsOnly.run('/privacy erase', /\[Erase everything/),
    /^Erase everything$/,
    /erased|deleted/,
  );
  await simulation.advanceTo(Date.now() + 5 * MINUTE_MS);
  // A reply to `/leaderboard`, which `--reports` asks for, is never edited. One question has a Ben of its own.
  const naming = group.channel
    .listMessages()
    .filter(({ only, text }) => !only && /\bBen\b/.test(text) && !/Leaderboard: |Ben answers it/.test(text));
  check('public messages that name an erased member', naming.map(formatMessage).join('\n') || 'none', 'none');
}
