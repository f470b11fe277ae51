/** What a confirmed translation doesn't test, and the mistakes that go back to its translator. The judge is real. */

import { readFileSync } from 'node:fs';
import type { CallToolResult } from '@modelcontextprotocol/client';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { SubmissionDetails } from '../../../../src/features/design/api.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { play, skipToTopic } from '../../../support/group/steps.ts';
import { createFakeInterviewerModel } from '../../../support/models/llm-server.ts';
import { PAYMENTS_CASE, startStrictModelServer } from '../../../support/models/translations.ts';
import { connectMcpClient, getResultMessages, getResultText } from '../../../support/platforms/mcp-client.ts';

let group: TestGroup;
let ana: Member;
let server: Awaited<ReturnType<typeof startStrictModelServer>>;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'page' });
  server = await startStrictModelServer();
  onTestFinished(server.close);
  const model = createFakeInterviewerModel(server);
  Object.assign(group.services, { translatorModel: model, interviewerModel: model });
  ana = group.join('Ana');
});

const { asSaid, repaired, quotes, description } = PAYMENTS_CASE;
const PAYMENTS = { problem: 'payments', followUp: 0 };
const TIMEOUT_SENTENCE =
  'If it is declined or times out, the worker marks the payment FAILED and the app asks the reader to tap Buy again.';
const WITH_TIMEOUT = readFileSync(
  new URL('../../../fixtures/translations/payments-timeout.design', import.meta.url),
  'utf8',
);
const REPLICA_OF_CACHE = `${repaired.replace(/from purchases (.*)/, 'from recent $1 on replica')}mem: redis\ncache recent of purchases in mem, ttl 1 s`;
const LEFT_OUT = {
  kind: 'left-out',
  quote: 'the worker marks the payment FAILED',
  note: 'What follows a timeout isn’t tested.',
  protects: ['A purchase is charged at most once'],
};
const NOT_TESTED = `“${TIMEOUT_SENTENCE}”`;
const PARTLY_TESTED = 'Accepted, but not all of it was tested';

const findSubmission = () => group.store.designSubmissions.findLatest(1, PAYMENTS);
const getLastToolResult = () =>
  server.requests.at(-1)!.messages.findLast(({ role }) => role === 'tool')?.content;

describe('in an interview with the operator’s model', () => {
  beforeEach(async () => {
    await ana.run('/mock start payments');
    await skipToTopic(ana, 'design');
  });
  const describeDesign = () => ana.say(`${description} ${TIMEOUT_SENTENCE}`);
  const openDebrief = () => play(ana, '/mock end', 'My debrief');

  it('proves that a timeout is no failure, and keeps the blamed words back until the prediction', async () => {
    server.willWrite(WITH_TIMEOUT, [...quotes, { decision: 'jobs.order', quote: TIMEOUT_SENTENCE }]);
    expect(await describeDesign()).not.toContain('Not tested');
    expect(await ana.press('Confirm')).toContain('Can you still promise');
    expect(JSON.stringify(await group.store.learners.exportData(1))).not.toContain('blamedWords');
    expect(await ana.press('Show result')).toContain('Rejected');
    expect((await findSubmission())?.translation).toMatchObject({
      untested: [],
      blamedWords: [TIMEOUT_SENTENCE],
    });
    expect(await openDebrief()).toMatch(/✗ Your design.*Timeout treated as a failure/);
  });

  it('names a sentence that the translator dropped in silence, and gives the design no check mark', async () => {
    server.willWrite(repaired, quotes);
    server.willWrite(repaired, quotes);
    expect(await describeDesign()).toContain(NOT_TESTED);
    expect(getLastToolResult()).toContain(TIMEOUT_SENTENCE);
    const verdict = await ana.press('Confirm');
    for (const shown of [verdict, await ana.press('Design and verdict')])
      for (const part of [PARTLY_TESTED, NOT_TESTED, 'could still fail']) expect(shown).toContain(part);
    const debrief = await openDebrief();
    expect(debrief).toContain(
      '? Your design, as it was read back, was accepted, but that doesn’t verify it.',
    );
    expect(debrief).toContain(`Not tested: ${NOT_TESTED}`);
    expect(debrief).not.toContain('✓');
  });

  it('qualifies the check mark if no requirement depends on the sentence', async () => {
    const sentence = 'Every charge also goes to a dashboard.';
    server.willWrite(repaired, quotes, { untested: [{ ...LEFT_OUT, quote: sentence, protects: [] }] });
    await ana.say(`${description} ${sentence}`);
    expect(await ana.press('Confirm')).not.toContain('could still fail');
    expect(await openDebrief()).toMatch(
      /✓ Your design.*Not tested: “Every charge also goes to a dashboard.”/,
    );
  });

  it('still names the sentence after a repair of something else, in words or by hand', async () => {
    server.willWrite(asSaid, quotes, { untested: [LEFT_OUT] });
    expect(await describeDesign()).toContain('It protects this: A purchase is charged at most once.');
    expect(await play(ana, 'Confirm', 'Show result')).toContain(NOT_TESTED);
    const quote = 'On a retry I send the message again.';
    const decisions = ['buy.order', 'buy.atomicity', 'buy.retry'];
    server.willWrite(
      repaired,
      decisions.map((decision) => ({ decision, quote })),
    );
    expect(await ana.say(quote)).toContain(NOT_TESTED);
    expect(await ana.press('Confirm')).toContain(PARTLY_TESTED);
    expect(await ana.say(repaired.replace('16 vCPUs', '32 vCPUs'))).toContain(PARTLY_TESTED);
    expect((await findSubmission())?.translation?.untested).toMatchObject([{ words: TIMEOUT_SENTENCE }]);
  });

  it('has the translator fix its own line, and never gives it a verdict', async () => {
    server.willWrite(REPLICA_OF_CACHE, quotes);
    server.willWrite(asSaid, quotes);
    expect(await ana.say(description)).toContain('Is this your design?');
    expect(getLastToolResult()).toContain('no replicas to choose from');
    expect(JSON.stringify(server.requests)).not.toMatch(/Rejected(?: by|:)/);
    await ana.press('Confirm');
    expect(await findSubmission()).toMatchObject({ text: asSaid, verdict: { test: 'Races' } });
  });

  it('reads a design back if the translator says that the mistake is the candidate’s', async () => {
    const neverUnlocks = repaired.replace('  call unlock\n', '');
    server.willWrite(neverUnlocks, quotes);
    server.willWrite(neverUnlocks, quotes);
    await ana.say(description);
    expect(await play(ana, 'Confirm', 'Show result')).toContain('No flow ever calls');
  });
});

describe('over MCP', () => {
  async function connect() {
    const { adapter, call, follow } = await connectMcpClient(group.bot);
    onTestFinished(adapter.close);
    return {
      call,
      translate: (design: string, rest = {}) =>
        call('design_translate', { problem: 'payments', design, quotes, ...rest }),
      press: (result: CallToolResult, label: string) => follow(getResultMessages(result), label),
    };
  }

  it('sends a design that can’t run back, but only once every decision has its quote', async () => {
    const { translate } = await connect();
    expect(getResultText(await translate(REPLICA_OF_CACHE, { quotes: [] }))).toContain('tell me more');
    const refusal = await translate(REPLICA_OF_CACHE);
    expect(refusal.isError).toBe(true);
    expect(getResultText(refusal)).toContain('no replicas to choose from');
  });

  it('keeps a readback short, and names the sentences in the verdict', async () => {
    const { translate, press } = await connect();
    const harmless = ['graphs', 'alarms', 'audits'].map((one) => ({
      ...LEFT_OUT,
      quote: `I also keep ${one}`,
      protects: null,
    }));
    const readback = await translate(repaired, { untested: [...harmless, LEFT_OUT] });
    expect(getResultText(readback)).toMatch(
      /Not tested.*marks the payment FAILED.*graphs.*2 more sentences/s,
    );
    expect(getResultText(readback)).not.toContain('audits');
    expect(getResultText(await press(readback, 'Full readback'))).toContain('audits');
    expect(getResultText(await press(readback, 'Confirm'))).toMatch(
      /not all of it was tested.*FAILED.*audits.*could still fail/s,
    );
  });

  it('keeps them when the advised sizes are applied, with the button or in the editor', async () => {
    const { call, translate, press } = await connect();
    const readback = await translate(`worker: service, 1 instance\n${repaired}`, { untested: [LEFT_OUT] });
    const rejection = await press(readback, 'Confirm');
    const text = (await findSubmission())?.verdict.resizedDesign;
    const code = /\w{4}-\w{4}/.exec(getResultText(await call('command', { line: '/settings link' })));
    await play(ana, `/settings link ${code}`, 'Link accounts');
    const { submission } = await ana.callEndpoint<SubmissionDetails>('design/submit', { ...PAYMENTS, text });
    expect(submission).toMatchObject({
      origin: 'translated',
      translation: { untested: [{ words: LEFT_OUT.quote }] },
    });
    expect(getResultText(await press(rejection, 'Apply the sizes'))).toContain(PARTLY_TESTED);
  });
});
