import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import mock from '../../src/features/interview/commands/index.ts';
import { getTopic } from '../../src/features/interview/rules/agenda.ts';
import {
  confirmEnd,
  getListedDesign,
  getProblem,
  getRequirement,
  startFromLobby,
  VAGUE_ANSWER,
} from '../support/app/interviews.ts';
import { createSampleCore, type TestCore } from '../support/app/test-app.ts';
import type { TestChat, VisibleMessage } from '../support/platforms/test-chat.ts';
import type { AdapterUnderTest } from './adapter.ts';

/** Defines the adapter tests for a complete mock interview, conducted through messages, buttons and forms. */
export function describeInterviewContract({ name, start }: Pick<AdapterUnderTest, 'name' | 'start'>): void {
  describe(`a mock interview: ${name}`, () => {
    let site: TestCore;
    let chat: TestChat;
    beforeAll(async () => {
      site = await createSampleCore({ commands: [mock], messenger: () => chat.adapter });
      chat = await start(site.bot);
    }, 60_000);
    afterAll(async () => {
      await chat?.close();
      await site?.close();
    });

    it('asks questions, takes answers, and shows the debrief only to the candidate', async () => {
      const [ana, ben] = [chat.person('Ana'), chat.person('Ben')];
      const waitForText = async (content: string): Promise<VisibleMessage> => {
        const matches = (m: VisibleMessage) => m.text.includes(content);
        return (await ana.waitForMessages((all) => all.some(matches))).findLast(matches)!;
      };
      // In the web chat, a lone member would skip the lobby.
      await ben.waitForMessages(() => true);
      await ana.command('/mock start problem=ticket-sales');
      await startFromLobby(ana, 'Ana');
      const { thread = '' } = await waitForText('like to know');
      expect(thread).not.toBe('');

      const [first, second] = [getRequirement('ticket-sales'), getRequirement('ticket-sales', 1)];
      await (ana.writeInThread?.(first.question, thread) ?? ana.mention(first.question, thread));
      const answer = await waitForText(first.answer);
      expect([answer.thread, answer.private]).toEqual([thread, false]);

      await ana.press(answer, 'Answer');
      expect((await ana.getOpenForm())?.about).toContain('like to know');
      await ana.submit({ words: second.question });
      const next = await waitForText(second.answer);
      expect(next.text).toContain(second.question);

      // A long reply can take several messages, so this looks for the last one with the button.
      const pressAfter = async (content: string, label: string) => {
        const findMessage = (all: readonly VisibleMessage[]) =>
          all
            .slice(
              Math.max(
                0,
                all.findLastIndex((m) => m.text.includes(content)),
              ),
            )
            .findLast((m) => m.buttons.includes(label));
        await waitForText(content);
        await ana.press(
          findMessage(await ana.waitForMessages((all) => findMessage(all) !== undefined))!,
          label,
        );
      };
      const problem = getProblem('ticket-sales');
      const api = getTopic(problem, 'api');
      await ana.press(next, 'Done');
      await pressAfter('Estimation ·', 'Done');
      for (const [index, question] of [api.question, api.pushback!].entries()) {
        await pressAfter(question, 'Answer');
        await ana.getOpenForm();
        await ana.submit({ words: `Part ${index}: ${VAGUE_ANSWER}` });
        await pressAfter(`Part ${index}:`, 'Done');
      }
      await ana.choose(await waitForText('Which of these'), ['0', '1']);
      await pressAfter('Design ·', 'Write it down');
      await ana.getOpenForm();
      await ana.submit({ text: await getListedDesign(problem.id, 'rejected') });
      await pressAfter('I have your design', 'Done');
      await pressAfter('Rejected', 'More');
      await pressAfter('interview started', 'End interview');
      await confirmEnd(ana);
      await ana.press(await waitForText('That’s the end of the interview'), 'My debrief');
      const verified = 'Verified by Quorum';
      const debrief = await waitForText(verified);
      expect(debrief.private).toBe(true);
      expect(debrief.text).toContain('was rejected');
      await ana.press(debrief, 'Details');
      expect((await waitForText('✓ Made')).text).toMatch(
        new RegExp(`✓[^✗]*${api.points[0]!.term}, ${api.points[1]!.term}`),
      );
      expect((await ben.waitForMessages(() => true)).some((m) => m.text.includes(verified))).toBe(false);
      expect(site.errors).toEqual([]);
    }, 120_000);
  });
}
