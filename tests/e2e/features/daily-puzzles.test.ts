// @module-tag slow

import { expect, it, onTestFinished } from 'vitest';
import { listPuzzles } from '../../../src/content/puzzles.ts';
import { openSampleGroup } from '../../support/group/index.ts';
import { getMoveButton, getPuzzleSolution } from '../../support/judge/daily-puzzles.ts';
import { listMessages, press, waitForChange } from '../../support/platforms/guest-bot.ts';
import { platformStarters } from '../../support/platforms/platforms.ts';
import type { TestChat } from '../../support/platforms/test-chat.ts';

it.each(['Discord', 'Slack'])(
  'runs a group’s week on %s, with a restart during an attack',
  async (platform) => {
    const group = await openSampleGroup({
      platform: platform === 'Discord' ? 'discord' : 'slack',
      startsAt: '2027-01-04T08:00Z',
      isOnDisk: true,
      messenger: () => chat.adapter,
    });
    let restartCount = 0;
    // The connection outlives the restart, but the bot, its services and its database handle don't.
    const chat: TestChat = await platformStarters[platform]!({
      commands: group.bot.commands,
      getAckMode: (event) => group.bot.getAckMode(event),
      isListening: (thread) => group.bot.isListening(thread),
      callEndpoint: (request) => group.bot.callEndpoint(request),
      complete: (request) => group.bot.complete(request),
      handle: (event) =>
        group.bot.handle({ ...event, user: { ...event.user, isManager: event.user.name === 'Ana' } }),
    });
    onTestFinished(() => chat.close());
    const [ana, ben] = [chat.person('Ana'), chat.person('Ben')];
    await waitForChange(ana, /alternating puzzles and questions/, () =>
      ana.command('/daily post at=09:00 timezone=UTC level=2 runs=0 close=8h content=alternate'),
    );

    const titles = new Set<string>();
    for (let day = 0; day < 7; day++) {
      const post = await waitForChange(ana, /Play privately · closes/, () =>
        group.advance({ hours: day === 0 ? 1 : 16 }),
      );
      const close = () => waitForChange(ben, /Closed · \d played/, () => group.advance({ hours: 8 }));
      if (day % 2 === 1) {
        expect(post.text).not.toContain('Ana');
        await press(ana, post, 'A', /streak is/);
        expect((await close()).text).toContain('Question of the day');
        continue;
      }
      const puzzle = listPuzzles().find(({ title }) => post.text.includes(`*${title}*`))!;
      titles.add(puzzle.title);
      const { call, wrongCall, moves, fix } = getPuzzleSolution(puzzle);
      const opened = await press(ana, post, 'Play', /Call it/);
      let turn = await press(ana, opened, call, /Break it/);
      for (const [count, move] of moves.entries()) {
        if (count === 1) {
          restartCount++;
          await group.restart();
        }
        turn = await press(ana, turn, getMoveButton(turn, move), /Break it/);
      }
      turn = await press(ana, turn, 'Fix it', /Which change fixes it/);
      expect(await press(ana, turn, fix, /You earned 10 points/)).toMatchObject({
        id: opened.id,
        private: true,
      });
      if (day === 0) {
        turn = await press(ben, post, 'Play', /Call it/);
        for (const label of [wrongCall, 'Give up', 'Fix it', fix])
          turn = await press(ben, turn, label, / it/);
        expect(turn.text).toContain('You earned 10 points');
      }
      const result = await press(ben, await close(), 'See the answer', /shortest attack/);
      expect(result.text).toContain(`takes ${puzzle.answer.par} move`);
      expect(result.text).toContain(puzzle.kind.name);
    }

    expect(restartCount).toBeGreaterThan(0);
    expect(titles.size).toBe(4);
    expect((await listMessages(ben)).filter((message) => !message.private && !message.thread)).toHaveLength(
      7,
    );
    await waitForChange(ben, /puzzle is due/, () => ben.command('/review'));
    const board = await waitForChange(ana, /points/, () => ana.command('/leaderboard all'));
    expect(board.text).toMatch(/1\W*Ana\W*70\W*7 days.*2 learners with/s);
  },
);
