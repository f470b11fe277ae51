/** One week of a season with 300 members, of whom every fifth shares an answer. */
import { DAY_MS, HOUR_MS } from '@quorum/util';
import { chunk, range } from 'es-toolkit';
import type { VisibleMessage } from '../../support/platforms/test-chat.ts';
import { Member } from './member.ts';
import { type Group, ORGANIZER, type Simulation, START, TIMEZONE } from './simulation.ts';

const MEMBER_COUNT = 300;
const WRITER_INTERVAL = 5;
/** A member looks for their reply among the channel's latest messages, so only a few can act at once. */
const BATCH_SIZE = 4;
/** Everyone plays within about 15 minutes, while the scheduler keeps the post's counts up to date. */
const BATCH_INTERVAL_MS = 10_000;
const WEEKDAYS = range(5);

const listPublic = ({ channel }: Group, pattern: RegExp): VisibleMessage[] =>
  channel.listMessages().filter(({ only, text }) => !only && pattern.test(text));

export async function playCrowd(simulation: Simulation): Promise<void> {
  const { groups } = simulation;
  const getMember = (group: Group, index: number) => new Member(`Member${index}`, group);
  for (const group of groups)
    await new Member(ORGANIZER, group).run(`/daily post at=10:00 timezone=${TIMEZONE}`, /Schedule created/);
  for (const day of WEEKDAYS) {
    console.log(`  Day ${day + 1}`);
    await simulation.advanceTo(START + day * DAY_MS + HOUR_MS);
    const players = groups.map((group) => {
      const post = listPublic(group, /Play privately/).at(-1)!;
      return async (index: number) => {
        const member = getMember(group, index);
        const verdict = await member.answer(post, index % (day + 2) > 0);
        if (index % WRITER_INTERVAL === day) await member.write(verdict!);
      };
    });
    for (const batch of chunk(range(MEMBER_COUNT), BATCH_SIZE)) {
      await Promise.all(players.flatMap((play) => batch.map(play)));
      await simulation.advanceTo(Date.now() + BATCH_INTERVAL_MS);
    }
  }
  await simulation.advanceTo(START + 7 * DAY_MS + HOUR_MS);
  for (const group of groups) {
    const check = (name: string, actual: number, expected: number) =>
      simulation.check(`${group.platform}: ${name}`, actual, expected);
    const counts = new RegExp(`Closed · ${MEMBER_COUNT} played · ${MEMBER_COUNT / WRITER_INTERVAL} wrote`);
    check('posts that count every answer', listPublic(group, counts).length, WEEKDAYS.length);
    check('threads', listPublic(group, /Where do you disagree/).length, WEEKDAYS.length);
    // There are two openings, six questions and five threads, each with five answers.
    check('public messages', listPublic(group, /./).length, 13 + 25);
    const countRows = ({ text }: VisibleMessage) => text.match(/^(⭐|🟦){5}/gm)?.length ?? 0;
    const [opening] = listPublic(group, /Last week/);
    check('rows on the board', countRows(opening!), 10);
    check(
      'rows under My rank',
      countRows(await getMember(group, 6).press(opening!, /^My rank$/, /You’re/)),
      5,
    );
  }
}
