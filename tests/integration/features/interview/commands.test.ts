import { MINUTE_MS } from '@quorum/util';
import { expect, it } from 'vitest';
import { evaluateFormula } from '../../../../src/content/problems/index.ts';
import { listEstimates } from '../../../../src/features/interview/rules/agenda.ts';
import { getProblem, getRequirement } from '../../../support/app/interviews.ts';
import { type GroupOptions, openSampleGroup } from '../../../support/group/index.ts';
import { eraseData, play, startInterview } from '../../../support/group/steps.ts';

const problem = getProblem('ticket-sales');
const requirement = getRequirement(problem.id);

async function startAlone(options?: GroupOptions) {
  const group = await openSampleGroup(options);
  const ana = group.join('Ana');
  return { group, ana, opening: await startInterview(ana, problem.id) };
}

it('runs an interview from the first question to a debrief and a transcript', async () => {
  const { group, ana, opening } = await startAlone();
  expect(opening).toContain(problem.prompt);
  expect(opening).toContain('5 minutes left in this section, 45 min overall');

  expect(await ana.say(requirement.question)).toContain(requirement.answer);
  expect(await ana.say('continue')).toMatch(/Estimation.*figures/s);

  await group.advance({ minutes: 3 });
  expect(await ana.say('Hint?')).toMatch(/Hint:.*1 minute left in this section, 42 min overall/s);
  const { calculation, name, formula } = listEstimates(problem)[0]!;
  await ana.press('More');
  expect(await ana.fill('Answer', { words: 'I would like to go one number at a time.' })).toMatch(
    /^> I would like to go one number at a time/,
  );
  const figure0 = evaluateFormula(formula, problem.factSheet.figures).toFixed(0);
  expect(await ana.fill('Enter my figures', { figure0 })).toContain(`${calculation} ✓`);

  const debrief = await play(ana, 'More', 'End interview', 'End now', 'My debrief');
  expect(debrief).toContain(`✓ Estimated correctly: ${name}`);
  expect(ana.reply?.private).toBe(true);

  await play(ana, 'Details', 'Download transcript');
  expect(ana.readFile('.txt')).toContain(`Ana, message 1\n${requirement.question}`);
  expect(await ana.run('/mock history')).toContain('didn’t count');
  // The thread is now an ordinary thread again.
  expect(await ana.say('Who wants a coffee?')).toBe('');
});

it('resumes after a restart with the remaining time and offers to deduct the downtime', async () => {
  const { group, ana } = await startAlone({ isOnDisk: true });
  await ana.say(requirement.question);
  const before = ana.read();
  await group.advance({ minutes: 2 });
  expect(ana.read()).toEqual(before);

  group.now += 10 * MINUTE_MS;
  await group.restart();
  await group.tick();
  expect(ana.read().at(-1)).toContain('I was offline for 10 minutes');
  expect(await ana.press('Restore lost time')).toContain('3 minutes left in this section, 43 min overall');
});

it('survives a long outage and refunds the time even if the candidate speaks first', async () => {
  const { group, ana } = await startAlone();
  await group.advance({ minutes: 1 });
  group.now += 100 * MINUTE_MS;
  await ana.say(requirement.question);
  await play(ana, 'More', 'Next topic');
  await group.tick();
  await group.advance({ minutes: 3 });
  // One minute passed before the outage and three after it, all three in the new section.
  expect(await ana.press('Restore lost time')).toMatch(
    /Estimation · 1 minute left in this section, 41 min overall/,
  );
});

it('reads and stores a 4,000-character answer in full', async () => {
  const { group, ana } = await startAlone();
  const longAnswer = `${'Let me think about that. '.repeat(158)}${requirement.question}`;
  expect(await ana.say(longAnswer)).toContain(requirement.answer);
  expect((await group.store.interviews.getTranscript(1))[1]?.text).toBe(longAnswer);
});

it('announces when time is up and ends an abandoned interview', async () => {
  const { group, ana } = await startAlone();
  const readAfter = async (minutes: number) => {
    const { length } = ana.messages;
    await group.advance({ minutes });
    return ana.read().slice(length);
  };
  expect(await readAfter(6)).toEqual([expect.stringContaining('Time is up for **Requirements**')]);
  expect(await ana.press('Add 5 minutes', 'Time is up')).toContain(
    '5 minutes left in this section, 44 min overall',
  );
  await play(ana, 'More', 'Pause');
  expect(await readAfter(60)).toEqual([]);
  await ana.press('Resume');
  await group.advance({ minutes: 70 });
  await ana.press('More');
  expect((await readAfter(30)).join()).not.toContain('[My debrief]');
  expect((await readAfter(1)).join()).toContain('[My debrief]');
});

it('responds to invalid requests with helpful messages', async () => {
  const { group, ana } = await startAlone();
  const ben = group.join('Ben');
  await expect(ben.run('/mock problems tiket-sales')).rejects.toThrow('Did you mean `ticket-sales`?');
  await expect(ben.run('/mock end')).rejects.toThrow('in progress');
  await ana.press('More');
  const hint = ana.findControl('Hint');
  expect(await ana.run('/mock start payments')).toContain(`interview in progress: *${problem.title}*`);
  expect(await ana.run('/mock status')).toContain('45 min overall');

  await expect(ben.press(hint)).rejects.toThrow('someone else’s interview');
  expect(await ben.forgePress('mock:card:1')).toContain('someone else’s');

  await ana.run('/mock end');
  await expect(ana.press(hint)).rejects.toThrow('over');
});

it('includes the interview in `/privacy` exports and erases it with the learner', async () => {
  const { group, ana } = await startAlone();
  await ana.say(requirement.question);
  await ana.run('/privacy export');
  expect(ana.readFile('.json')).toContain(requirement.question);
  await eraseData(ana);
  expect(await group.store.interviews.get(1)).toBeUndefined();
  expect(await group.store.interviews.getTranscript(1)).toEqual([]);
});
