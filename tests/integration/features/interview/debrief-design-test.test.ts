/** Test my design in a debrief in chat. The tests of its result are in the design feature's folder. */

import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { listControls } from '../../../support/group/chat.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { play, startInterview } from '../../../support/group/steps.ts';
import { createFakeInterviewerModel, startScriptedModelServer } from '../../../support/models/llm-server.ts';

const WORDS = 'I keep every order in one Postgres table.';
const OPINION = { points: [{ kind: 'strength', quote: 'one Postgres table', text: 'That is simple.' }] };

let group: TestGroup;
let ana: Member;
let ben: Member;
let opinion: object;
let server: Awaited<ReturnType<typeof startScriptedModelServer>>;
beforeEach(async () => {
  group = await openSampleGroup();
  ana = group.join('Ana');
  ben = group.join('Ben');
  opinion = OPINION;
  server = await startScriptedModelServer(() => ({ give_opinion: opinion }));
  onTestFinished(server.close);
  const model = createFakeInterviewerModel(server);
  Object.assign(group.services, { translatorModel: model, interviewerModel: model });
});

it('offers the test with its notice among five controls, and sends only the candidate’s words', async () => {
  await startInterview(ana, 'past-project', ben);
  await ana.say(WORDS);
  await ben.say('My team had that outage.');
  expect(await play(ana, '/mock end', 'My debrief')).toContain('your words and drawing are sent to');
  const test = ana.findControl('Test my design');
  expect(listControls(test.message).length).toBeLessThanOrEqual(5);
  expect(await ana.press('Details')).toMatch(/\[Ask about this interview\].*\[Continue\]/s);
  expect(await ben.forgePress(test.action)).toContain('someone else’s');
  expect(server.requests).toEqual([]);

  expect(await ana.press(test)).toContain('That is simple.');
  expect(JSON.stringify(server.requests)).toContain(WORDS);
  expect(JSON.stringify(server.requests)).not.toContain('My team had');
});

it('leaves the rest of a long opinion to Details', async () => {
  const points = ['First', 'Second', 'Third'].map((missing) => ({
    kind: 'gap',
    missing,
    text: 'Say more. '.repeat(28),
  }));
  opinion = { points };
  await startInterview(ana, 'past-project', ben);
  await ana.say(WORDS);
  const result = await play(ana, '/mock end', 'My debrief', 'Test my design');
  expect(result).toMatch(/First.*Second.*1 more point of opinion/s);
  expect(result).not.toContain('Third');
  expect(await ana.press('Details')).toContain('Third');
});

it('asks a candidate who wrote and drew nothing for a description, and tests that', async () => {
  await startInterview(ana, 'past-project', ben);
  await play(ana, '/mock end', 'My debrief');
  const test = ana.findControl('Test my design');
  expect(await ana.press(test)).toContain('wrote and drew nothing');
  const describeIt = ana.findControl('Describe it');
  await ana.press(describeIt);
  expect(ana.form.about).toContain('are sent to a model server');
  expect(server.requests).toEqual([]);
  expect(await ana.fill(describeIt, { words: WORDS })).toContain('That is simple.');
  await play(ana, test, 'Describe it');
  expect(ana.form.fields[0]).toMatchObject({ value: WORDS });
});

it('asks for a description if the candidate wrote more than a test holds', async () => {
  await startInterview(ana, 'payments', ben);
  for (let i = 0; i < 16; i++) await ana.say(`${i} ${'I add a table. '.repeat(130)}`);
  expect(await play(ana, '/mock end', 'My debrief', 'Test my design')).toMatch(
    /30,000 characters.*\[Describe it\]/s,
  );
});
