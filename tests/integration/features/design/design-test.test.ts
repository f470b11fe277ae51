/** The steps of Test my design: who may take them, what is sent and kept, and the way through a chatbot. */

import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { findInterviewProblem } from '../../../../src/content/problems/index.ts';
import type { DesignTest, PastedReplyResult } from '../../../../src/features/design/api.ts';
import { judgeJob } from '../../../../src/features/design/jobs.ts';
import { JobTimeoutError } from '../../../../src/infra/workers/errors.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { play } from '../../../support/group/steps.ts';
import {
  changeLines,
  connectReplayingModel,
  readRecordedTest,
} from '../../../support/models/design-tests.ts';
import { createFakeInterviewerModel } from '../../../support/models/llm-server.ts';

const { notes, translation, opinion, repair, repaired } = readRecordedTest('payments');
const PAYMENTS = { problem: 'payments', followUp: 0 };

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  ana = group.join('Ana');
});

async function describeDesign(words = notes): Promise<string> {
  await ana.run('/design submit payments');
  return ana.fill('Test my design', { words });
}
const showWeakSpots = () => ana.run('/progress weak');

it('opens its form with a description that was waiting for an answer in 6.0', async () => {
  const messages = ['I charge the card, and then save the payment.', 'A retry has the same key.'];
  await group.store.designTranslations.replace(await ana.getLearnerId(), PAYMENTS, { messages });
  await ana.forgePress('design:describe:payments::answer');
  await ana.press('Test my design');
  expect(ana.form.fields[0]).toMatchObject({ value: messages.join('\n\n') });
  await describeDesign('I save the payment first.');
  expect(await ana.callEndpoint('design/description', PAYMENTS)).toEqual({
    text: 'I save the payment first.',
  });
});

it('adds an answer from a form that 6.0 opened to its description', async () => {
  const messages = ['I charge the card, and then save the payment.'];
  const words = 'A retry has the same key.';
  await group.store.designTranslations.replace(await ana.getLearnerId(), PAYMENTS, { messages });
  await ana.forge({ kind: 'submit', action: 'design:describe:payments::answer', fields: { words } });
  const test = await group.store.designTests.findLatest(await ana.getLearnerId(), PAYMENTS);
  expect(test?.words.texts).toEqual([`${messages[0]}\n\n${words}`]);
});

describe('with a model', () => {
  let model: Awaited<ReturnType<typeof connectReplayingModel>>;
  beforeEach(async () => {
    model = await connectReplayingModel(group);
    model.replies.write_design = [translation];
    model.replies.give_opinion = [opinion];
  });

  it('asks for a prediction before anything gives the result away', async () => {
    const challenge = await describeDesign();
    expect(challenge).toContain('Before you see the result');
    expect(challenge).not.toMatch(/Proved|Opinion/);
    const skip = ana.findControl('Skip');
    expect(await ana.fill('Predict', { words: 'The charge goes through.' })).toMatch(
      /Proved by a run.*You wrote:\n> If it is declined or times out/s,
    );
    await ana.press(skip);
    expect(await ana.press('Show the run')).toMatch(/The charge goes through.*on timeout: update payments/s);
    expect(await ana.press('Details')).toMatch(/Opinion of scripted, not proved.*Not tested.*tap Buy again/s);
  });

  it('keeps a proved mistake until a repair passes, and accepts that only after its readback', async () => {
    await describeDesign();
    await ana.press('Skip');
    const fix = ana.findControl('Say how you’d fix it');
    expect(await showWeakSpots()).toContain('A run broke your design: Timeout treated as a failure.');
    const { problems } = await ana.callEndpoint<{ problems: unknown[] }>('progress/weak-spots');
    expect(JSON.stringify(problems)).toMatch(/the worker marks the payment FAILED.*"fix":"\w/);

    model.replies.write_design = [repaired];
    expect(await ana.fill(fix, { words: repair })).toContain('Nothing failed in what was tested');
    expect(model.listRequests('write_design')[1]).toMatch(/laterAnswers.*Only a decline.*previousDesign/);
    const readBack = ana.findControl('Read it back');
    expect(await showWeakSpots()).not.toContain('A run broke');
    const id = await ana.getLearnerId();
    expect(await group.store.designSubmissions.findLatest(id, PAYMENTS)).toBeUndefined();
    expect(await play(ana, readBack, 'Confirm')).toMatch(/Accepted, but not all.*tap Buy again/s);
  });

  it('says that the same notes come with their earlier answers', async () => {
    await describeDesign();
    await ana.press('Skip');
    model.replies.write_design = [repaired];
    await ana.fill('Say how you’d fix it', { words: repair });
    expect(await describeDesign()).toMatch(/Nothing failed.*With your 1 later answer/s);
    expect(await ana.press('Details')).toContain(repair);
  });

  it('leads back to the answers that changed notes leave behind', async () => {
    await describeDesign();
    await ana.press('Skip');
    model.replies.write_design = [repaired];
    await ana.fill('Say how you’d fix it', { words: repair });
    model.replies.write_design = [translation];
    for (const addition of ['OK.', 'Done.']) {
      await describeDesign(`${notes} ${addition}`);
      expect(await ana.press('Skip')).toContain('Without the 1 answer to your earlier notes');
    }
    expect(await play(ana, 'Details', 'Test of your earlier notes')).toMatch(
      /Nothing failed.*1 later answer/s,
    );
  });

  it('lets the judge go on once if it runs out of time, without another translation', async () => {
    const { workers } = group.services;
    const run = workers.run.bind(workers);
    let timeouts = 1;
    const spy = vi
      .spyOn(workers, 'run')
      .mockImplementation((job, ...rest) =>
        job === judgeJob && timeouts-- > 0 ? Promise.reject(new JobTimeoutError(10_000)) : run(job, ...rest),
      );
    onTestFinished(() => spy.mockRestore());
    expect(await describeDesign()).toContain('Before you see the result');
    expect(model.listRequests('write_design')).toHaveLength(1);
    timeouts = 2;
    expect(await describeDesign(`${notes} OK.`)).toContain('The judge ran out of time');
  });

  it('asks the model once if a test is run twice at the same time', async () => {
    const test = await ana.callEndpoint<DesignTest>('design/start-test', { ...PAYMENTS, text: notes });
    const results = await Promise.allSettled([1, 2].map(() => ana.callEndpoint('design/run-test', test)));
    expect(results.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected']);
    expect(model.server.requests).toHaveLength(2);
  });

  it('keeps a prediction that was written after another process saved the run', async () => {
    const test = await ana.callEndpoint<DesignTest>('design/start-test', { ...PAYMENTS, text: notes });
    const { designTests } = group.store;
    const stored = (await designTests.get(await ana.getLearnerId(), test.id))!;
    await designTests.saveOpinion(stored, { points: [] });
    const { saveRun } = designTests;
    vi.spyOn(designTests, 'saveRun').mockImplementationOnce(async (...args) => {
      await saveRun(...args);
      await designTests.savePrediction(stored, 'It charges twice.');
      return saveRun(...args);
    });
    await ana.callEndpoint('design/run-test', test);
    expect(await designTests.get(stored.learner, test.id)).toMatchObject({ prediction: 'It charges twice.' });
  });

  it('keeps the mistake, and says so, if a pass left out a sentence that its requirement depends on', async () => {
    await describeDesign();
    await ana.press('Skip');
    const untested = repaired.untested.map((one) => ({
      ...one,
      protects: ['A book that is paid for is unlocked.'],
    }));
    model.replies.write_design = [{ ...repaired, untested }];
    expect(await ana.fill('Say how you’d fix it', { words: repair })).toMatch(
      /If it is declined.*could still fail/s,
    );
    expect(await showWeakSpots()).toContain('A run broke your design');
  });

  it('reads remarks back, and adds a correction to the test that was read back', async () => {
    model.replies.write_design = [{ ...repaired, remarks: [9] }];
    await describeDesign(`${notes} ${repair} That is all it takes.`);
    const readBack = ana.findControl('Read it back');
    await describeDesign('I make sure that it works.');
    expect(await play(ana, readBack, 'Full readback')).toMatch(/Taken as remarks.*That is all it takes/s);
    await ana.press('Correct it');
    await ana.fill('Describe a change', { words: 'It has two standbys.' });
    expect(model.listRequests('write_design').at(-1)).toMatch(/That is all it takes.*two standbys/);
  });

  it('has the translator account for a lead-in and for the words on a whiteboard', async () => {
    const box = (id: string) => ({ id, name: id, shape: 'service', x: 0, y: 0 });
    const whiteboard = {
      positions: [],
      boxes: [box('API'), box('Worker')],
      arrows: [{ id: 'arrow', from: 'API', to: 'Worker', label: '' }],
      notes: [{ id: 'note', text: 'Reconcile every night', x: 0, y: 90 }],
    };
    const text = `${notes}\nAll in one serializable transaction:`;
    await ana.callEndpoint('settings/save-draft', {
      name: 'sketch/payments',
      version: 'one',
      replaces: [],
      text,
      whiteboard,
    });
    const { id } = await ana.callEndpoint<DesignTest>('mock/test-sketch', { problem: 'payments' });
    const { run } = await ana.callEndpoint<DesignTest>('design/run-test', { id });
    expect(run?.finding.kind).toBe('question');
    expect(run?.untested.slice(1).map(({ words }) => words)).toEqual([
      'Note 1: "Reconcile every night"',
      'All in one serializable transaction:',
    ]);
  });

  it('lets no vague notes clear a mistake', async () => {
    await describeDesign();
    await ana.press('Skip');
    const lines = repaired.lines.map(({ code }) => ({ code }));
    model.replies.write_design = [{ lines, assumptions: [], untested: [], remarks: [1] }];
    expect(await describeDesign('I make sure that it works.')).toContain('A question for you');
    expect(await showWeakSpots()).toContain('A run broke your design');
  });

  it('sends nothing to a model other than the one that the form named', async () => {
    await play(ana, '/design submit payments', 'Test my design');
    expect(ana.form.about).toContain('are sent to');
    const other = createFakeInterviewerModel(model.server);
    Object.assign(group.services, { translatorModel: { ...other, translationNotice: 'They go elsewhere.' } });
    expect(await ana.submit({ words: notes })).toContain('They go elsewhere.');
    expect(model.server.requests).toEqual([]);
    expect(await ana.press('Test my design')).toContain('Before you see the result');
  });

  it('keeps the words if the model fails, and asks nothing again for a finished test', async () => {
    model.replies.write_design = [400];
    expect(await describeDesign()).toContain('couldn’t write your design down. Your words are saved.');
    model.replies.write_design = [translation];
    // The opinion has been shown, so there is nothing left to predict.
    expect(await ana.press('Try again')).toContain('Proved by a run');
    await play(ana, '/design submit payments', 'Test my design');
    model.server.requests.length = 0;
    expect(await ana.submit()).toContain('Proved by a run');
    expect(model.server.requests).toEqual([]);
  });

  it('is refused to other members, and during an exam', async () => {
    await describeDesign();
    const skip = ana.findControl('Skip');
    expect(await group.join('Ben').forgePress(skip.action)).toContain('isn’t yours');
    vi.spyOn(group.store.exams, 'isTakingExam').mockResolvedValue(true);
    await expect(ana.press(skip)).rejects.toThrow('unavailable during an exam');
    await expect(ana.callEndpoint('design/start-test', { ...PAYMENTS, text: 'A table.' })).rejects.toThrow(
      'during an exam',
    );
  });

  it('exports and erases the words and the prediction', async () => {
    await describeDesign();
    await ana.fill('Predict', { words: 'The charge goes through.' });
    const id = await ana.getLearnerId();
    expect(JSON.stringify(await group.store.learners.exportData(id))).toMatch(
      /The charge goes through.*tap Buy again/,
    );
    await group.store.learners.erase(id);
    expect(await group.store.designTests.findLatest(id, PAYMENTS)).toBeUndefined();
  });
});

describe('without a model', () => {
  let id: number;
  const start = (text: string) => ana.callEndpoint<DesignTest>('design/start-test', { ...PAYMENTS, text });
  const paste = (reply: string | object) =>
    ana.callEndpoint<PastedReplyResult>('design/paste-reply', {
      id,
      reply: typeof reply === 'string' ? reply : `Sure!\n\`\`\`json\n${JSON.stringify(reply)}\n\`\`\``,
    });
  const REPLY = { ...translation, ...opinion };
  beforeEach(async () => {
    ({ id } = await start(notes));
  });

  it('gives a prompt with the notes and without the rubric, and refuses it as a reply', async () => {
    const { prompt } = await ana.callEndpoint<{ prompt: string }>('design/test-prompt', { id });
    expect(prompt).toContain("Receipts counts the reader's PAID rows.");
    for (const { text } of findInterviewProblem(PAYMENTS)!.rubric.points) expect(prompt).not.toContain(text);
    await expect(paste(prompt)).rejects.toThrow('That is the prompt');
  });

  it.each([
    ['is prose', 'Your design can charge twice.', 'has no JSON'],
    ['is cut off', JSON.stringify(REPLY).slice(0, 900), 'cut off'],
    ['has curly quotes', JSON.stringify(REPLY).replace(/"(.*?)"/g, '“$1”'), 'curly'],
    ['has no opinion', translation, 'doesn’t have the shape'],
    ['has a mistake', changeLines(REPLY, /call unlock/, () => ({ code: '  unlock it' })), 'in the notation'],
  ])('has a message for the chatbot if its reply %s, and takes the next', async (_, reply, cause) => {
    expect(await paste(reply)).toMatchObject({
      cause: expect.stringContaining(cause),
      correction: expect.stringContaining('again'),
    });
    expect(await paste(REPLY)).toMatchObject({ test: { words: [notes], challenge: expect.any(String) } });
  });

  it('refuses the reply from before an answer, and takes the new one', async () => {
    await paste(REPLY);
    ({ id } = await ana.callEndpoint<DesignTest>('design/answer-test', { id, text: repair }));
    await expect(paste(REPLY)).rejects.toThrow('nothing about your latest answer');
    expect(await paste({ ...repaired, ...opinion })).toMatchObject({ test: { run: { canReadBack: true } } });
  });

  it.each([
    ['is one word', 'Yes.'],
    ['repeats the notes', "Receipts counts the reader's PAID rows."],
  ])('takes the same reply after an answer that %s', async (_, text) => {
    await paste(REPLY);
    ({ id } = await ana.callEndpoint<DesignTest>('design/answer-test', { id, text }));
    expect(await paste(REPLY)).toMatchObject({ test: { answers: [text] } });
  });

  it('refuses a reply that quotes other notes', async () => {
    ({ id } = await start('I keep purchases in DynamoDB, and a queue feeds the workers.'));
    await expect(paste(REPLY)).rejects.toThrow('about another design');
  });

  it.each([
    [' \n', 'nothing to test'],
    ['A table. '.repeat(4000), '30,000 characters'],
  ])('refuses notes that are empty or too long (%#)', async (text, message) => {
    await expect(start(text)).rejects.toThrow(message);
  });
});
