import { expect, it, vi } from 'vitest';
import type { WebVenue } from '../../../../src/features/interview/api.ts';
import { getTopic } from '../../../../src/features/interview/rules/agenda.ts';
import { getProblem, getRequirement } from '../../../support/app/interviews.ts';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { type Member, openSampleGroup } from '../../../support/group/index.ts';
import { play, skipToTopic, startInterview, visitThread } from '../../../support/group/steps.ts';

/** Ben interviews Ana, and Ina looks on. */
async function startPair(problemId: string) {
  const group = await openSampleGroup({ platform: 'discord' });
  const [ana, ben, ina] = [group.join('Ana'), group.join('Ben'), group.join('Ina')];
  return { group, ana, ben, ina, opening: await startInterview(ana, problemId, ben) };
}

const forgeJoinAsInterviewer = (member: Member) =>
  member.forge({ kind: 'press', action: 'mock:join:1:interviewer' });

it('tells a finished room when the next interview took over its thread', async () => {
  const group = await openSampleGroup({ platform: 'page' });
  const [ana, ben, ina] = [group.join('Ana'), group.join('Ben'), group.join('Ina')];
  const loadVenue = async (interviewId: number) =>
    (await ana.callEndpoint<{ venue: WebVenue }>('mock/room', { interviewId })).venue;
  await startInterview(ana, 'chat @Ben');
  await ana.run('/mock end');
  await group.advance({ minutes: 1 });
  await ina.run('/mock start chat');
  expect((await loadVenue(1)).until, 'the other interview has its own thread').toBeUndefined();
  await group.advance({ minutes: 1 });
  await play(ben, 'Swap roles', 'Start');
  const [first, second] = [await loadVenue(1), await loadVenue(3)];
  expect([first.until, second.since, second.thread]).toEqual([group.now, group.now, first.thread]);
});

it('keeps an answer that is still being read when the interviewer ends the interview', async () => {
  const { group, ana, ben } = await startPair('ticket-sales');
  const run = group.workers.run.bind(group.workers);
  vi.spyOn(group.workers, 'run').mockImplementationOnce(async (...args) => {
    await ben.callEndpoint('mock/move', { interviewId: 1, type: 'end' });
    return run(...args);
  });
  await ana.say('How many seats does a venue have?');
  const debrief = JSON.stringify(await ana.callEndpoint('mock/debrief', { interviewId: 1 }));
  expect(debrief).toContain('How many seats does a venue have?');
});

it("gives a pair's interviewer a guide that the candidate cannot see, while the bot stays silent", async () => {
  const { ana, ben, ina, opening } = await startPair('ticket-sales');
  expect(opening).toMatch(
    inOrder('Requirements', '@Ana @Ben', 'Ben', 'interviewing', 'Ana', '2026-12-17 18:05 UTC', 'what to ask'),
  );
  expectRejection(await forgeJoinAsInterviewer(ana), 'candidate');
  expectRejection(await forgeJoinAsInterviewer(ina), 'full');
  await expect(ana.press('Interviewer guide')).rejects.toThrow(inOrder('interviewers', 'observers'));

  const benInThread = visitThread(ben);
  await benInThread.mentionBot('What would you like to know?');
  expect(benInThread.replyText).toMatch(/^Got it\. Everything you send/);
  const [asked, missed] = [getRequirement('ticket-sales'), getRequirement('ticket-sales', 1)];
  expect(await ana.say(`Let me clarify first. ${asked.question}`)).toBe('');
  await benInThread.mentionBot('Take your time.');
  expect(benInThread.replyText).toBe('');
  const guide = await ben.press('Interviewer guide');
  expect(ben.reply?.private).toBe(true);
  for (const line of [asked.point.text, missed.point.text, missed.answer]) expect(guide).toContain(line);
  expect(await ben.press('Facts')).toContain(getProblem('ticket-sales').factSheet.facts[0]!.answer);

  await ben.press('Next topic');
  expect(ana.read().at(-1)).toMatch(/^\*\*Estimation\*\*.*18:04 UTC/s);
  await play(ben, 'End interview', 'End now');
  await expect(ben.press('My debrief')).rejects.toThrow('private to the candidate');
  expect(await ana.press('My debrief')).toContain('Practice next');
});

it('lets candidates rate the interview', async () => {
  const { group, ana, ben } = await startPair('payments');
  await play(ana, 'End interview', 'End now', 'More');
  await expect(ben.press(ana.findControl('4'))).rejects.toThrow('someone else');
  expect(await ana.press('4')).toContain('4 out of 5');
  expect(JSON.stringify(await group.store.learners.exportData(await ana.getLearnerId()))).toContain(
    '"stars":4',
  );
});

it('gives a partner each question in private, and shows their ticks only in the candidate’s debrief', async () => {
  const { group, ana, ben, ina } = await startPair('url-shortener');
  const { question, pushback, answer, points } = getTopic(getProblem('url-shortener'), 'codes');
  const secrets = [pushback!, answer!, ...points.map(({ text }) => text)];
  await play(ina, 'More', 'Join as observer');
  await skipToTopic(ana, 'hardest');
  const guide = await play(ben, 'Next topic', 'Full guide');
  for (const part of [question, ...secrets]) expect(guide).toContain(part);

  const readPublic = () => JSON.stringify(group.chat.messages.filter(({ onlyFor }) => !onlyFor));
  const publicBefore = readPublic();
  const tick = ben.findControl(/^○/);
  for (const member of [ana, ina]) await expect(member.press(tick)).rejects.toThrow('interviewers');
  for (let press = 0; press < 2; press++) expect(await ben.press(tick)).toContain('[✓ 1.');
  expect(readPublic()).toBe(publicBefore);

  expect(await play(ana, '/mock end', 'My debrief')).not.toContain('You missed');
  await ana.choose('Review an answer', 'codes');
  expect(await play(ana, 'None of these', 'Details')).toMatch(
    inOrder('by your interviewer and you', `✓ Made: ${points[0]!.term}`, `✗ Missed: ${points[1]!.term}`),
  );
  await play(ben, 'More', 'Download transcript');
  const transcript = ben.readFile('.txt');
  expect(transcript).toContain(question);
  for (const secret of [...secrets, 'Assessed by']) expect(readPublic() + transcript).not.toContain(secret);
});

it('lets a late observer neither end the interview nor change roles', async () => {
  const { ina } = await startPair('payments');
  await play(ina, 'More', 'Join as observer');
  expectRejection(await forgeJoinAsInterviewer(ina), 'observer');
  await expect(ina.press('End interview')).rejects.toThrow('timer');
});
