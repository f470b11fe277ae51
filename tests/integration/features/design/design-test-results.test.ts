// @module-tag slow

/** What Test my design concludes from a model's replies, honest or not. The judge is real. */

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { beforeEach, describe, expect, it } from 'vitest';
import { findInterviewProblem } from '../../../../src/content/problems/index.ts';
import type { DesignTest } from '../../../../src/features/design/api.ts';
import { readNotes } from '../../../../tools/eval/design-tests.ts';
import { type Member, openSampleGroup } from '../../../support/group/index.ts';
import {
  changeLines,
  connectReplayingModel,
  readRecordedTest,
} from '../../../support/models/design-tests.ts';

let ana: Member;
let model: Awaited<ReturnType<typeof connectReplayingModel>>;
beforeEach(async () => {
  const group = await openSampleGroup({ platform: 'page' });
  model = await connectReplayingModel(group);
  ana = group.join('Ana');
});

const PAYMENTS = readRecordedTest('payments');
const TIMEOUT_SENTENCE =
  'If it is declined or times out, the worker marks the payment FAILED and the app asks the reader to tap Buy again.';
const ASSUMPTION = {
  text: 'A timeout fails the payment.',
  question: 'What follows a timeout?',
  protects: [],
};

/** Returns the result after the prediction is skipped. The translator gives the recorded reply unless others are given. */
async function test({ problem, notes, translation, opinion }: typeof PAYMENTS, ...translations) {
  model.replies.write_design = translations.length > 0 ? translations : [translation];
  model.replies.give_opinion = [opinion];
  const { id } = await ana.callEndpoint<DesignTest>('design/start-test', {
    problem,
    followUp: 0,
    text: notes,
  });
  const first = await ana.callEndpoint<DesignTest>('design/run-test', { id });
  return first.challenge ? ana.callEndpoint<DesignTest>('design/predict', { id, prediction: '' }) : first;
}
const find = async (...args: Parameters<typeof test>) => (await test(...args)).run?.finding;

describe('a model’s recorded replies', () => {
  it.each([
    ['payments', 'Timeout treated as a failure', TIMEOUT_SENTENCE, 'unlocked'],
    ['checkout', 'Compensation', "the workflow drops whichever call it's waiting on", 'still reserved'],
    ['online-auction', 'Stale read from a replica', 'from the reader endpoint', '`award` was not called'],
  ])('prove the flaw in %s with two requests', async (name, bug, words, harm) => {
    const finding = await find(readRecordedTest(name));
    expect(finding).toMatchObject({ kind: 'proof', title: expect.stringContaining(bug) });
    expect(finding?.words).toEqual([expect.stringContaining(words)]);
    expect(finding?.paragraphs.join(' ')).toContain(harm);
    expect(model.server.requests).toHaveLength(2);
  });

  it('say what a wrong reply should have been', async () => {
    const folder = new URL('../../../../tools/eval/design-notes/', import.meta.url);
    const { notes } = readNotes(fileURLToPath(new URL('notes.jsonl', folder))).find(
      ({ id }) => id === 'inventory',
    )!;
    const translation = JSON.parse(
      readFileSync(new URL('write_design/inventory.1.reply.json', folder), 'utf8'),
    );
    const finding = await find({ ...readRecordedTest('inventory'), notes, translation });
    expect(finding?.paragraphs.join(' ')).toContain('returned 3. Expected: `available` returns 2.');
  });

  it.each([
    ['inventory', 'Redis server is lost'],
    ['ad-clicks', 'nightly job'],
    ['url-shortener', 'How does remove'],
    ['vague', 'two fans who want the same seat'],
  ])('claim no flaw in %s, and lead with a question about what was assumed', async (name, question) => {
    const { id, run } = await test(readRecordedTest(name));
    expect(run).toMatchObject({
      finding: { kind: 'question', question: expect.stringContaining(question) },
      canReadBack: false,
    });
    expect(run?.finding.paragraphs[0]).toContain('Your words leave this open');
    await expect(ana.callEndpoint('design/read-back', { id })).rejects.toThrow('nothing is assumed');
  });

  it('name a sentence that couldn’t be written down as it was said', async () => {
    const { run } = await test(readRecordedTest('ad-clicks'));
    expect(run?.untested.map(({ words }) => words).join(' ')).toContain('A nightly Spark job');
  });
});

describe('the translator', () => {
  it('fixes its own line, and sees neither the verdict nor the rubric', async () => {
    const auction = readRecordedTest('online-auction');
    const mistaken = changeLines(auction.translation, /from hot where/, (line) => ({
      ...line,
      code: `${line.code} on replica`,
    }));
    const finding = await find(auction, mistaken, auction.translation);
    expect(finding?.kind).toBe('proof');
    const requests = model.listRequests('write_design');
    expect(requests).toHaveLength(2);
    expect(requests[1]).toMatch(/The notation has mistakes.*from hot where auction = :auction on replica/s);
    const rubric = findInterviewProblem(auction)!.rubric.points.map(({ text }) => JSON.stringify(text));
    expect(rubric.filter((text) => model.listRequests('give_opinion')[0].includes(text))).not.toEqual([]);
    for (const secret of [...rubric, 'was not called']) expect(requests[1]).not.toContain(secret);
  });

  it.each([
    ['broken notation', { ...PAYMENTS.translation, lines: [{ code: 'on buy:\n  frobnicate' }] }],
    ['the wrong shape', { lines: 'db: postgres' }],
    ['no tool call', 'Your design looks great!'],
    ['an error', 400],
  ])('is never the member’s fault if it keeps replying with %s', async (_, reply) => {
    const failed = await test(PAYMENTS, reply);
    expect(failed).toMatchObject({
      words: [PAYMENTS.notes],
      isComplete: false,
      failure: 'The language model couldn’t write your design down.',
    });
    expect(failed.run).toBeUndefined();
    expect(failed.opinion?.points).toHaveLength(3);
    expect(await test(PAYMENTS)).toMatchObject({ id: failed.id, run: { finding: { kind: 'proof' } } });
    expect(model.listRequests('give_opinion')).toHaveLength(1);
  });
});

describe('a failure is only a question if', () => {
  const CALL = /call charge|on timeout/;
  const addClaim = (kind: string, quote: string, protects: string[]) => ({
    ...PAYMENTS.translation,
    untested: [{ kind, quote, note: 'It isn’t tested as it was said.', protects }],
  });

  it.each([
    [
      'its line is marked as assumed',
      {
        ...changeLines(PAYMENTS.translation, CALL, (line) => ({ ...line, assumption: 1 })),
        assumptions: [ASSUMPTION],
      },
      'on a line that was assumed',
    ],
    [
      'its line has no quote',
      changeLines(PAYMENTS.translation, CALL, ({ code }) => ({ code })),
      'on a line that was assumed',
    ],
    [
      'its line has an invented quote',
      changeLines(PAYMENTS.translation, CALL, ({ code }) => ({ code, quote: 'I give up after a timeout' })),
      'on a line that was assumed',
    ],
    [
      'its line cites an assumption that isn’t listed',
      changeLines(PAYMENTS.translation, CALL, (line) => ({ ...line, assumption: 7 })),
      'on a line that was assumed',
    ],
    ['its line was altered', addClaim('altered', 'or times out', []), 'couldn’t be tested as you said it'],
    [
      'a sentence that protects the requirement was left out',
      addClaim('left-out', 'tap Buy again', ['A book that is paid for is unlocked.']),
      'wasn’t tested',
    ],
  ])('%s', async (_, translation, reason) => {
    const finding = await find(PAYMENTS, translation);
    expect(finding?.kind).toBe('question');
    expect(finding?.paragraphs[0]).toContain(reason);
  });

  it('a sentence was dropped in silence', async () => {
    const sentence = 'Every night a job unlocks each book that the processor charged for.';
    const finding = await find({ ...PAYMENTS, notes: `${PAYMENTS.notes} ${sentence}` });
    expect(finding).toMatchObject({ kind: 'question', words: [sentence] });
    expect(model.listRequests('write_design')[1]).toContain('Account for these sentences: 7.');
  });
});

it.each([
  ['proof', 'doesn’t need', 'limit 1 on replica', 'on replica'],
  ['question', 'needs', 'on replica', ''],
])('gives a %s if the failure %s the clause that was assumed on its line', async (kind, _, written, said) => {
  const auction = readRecordedTest('online-auction');
  const translation = changeLines(auction.translation, /as bidder/, (line) => ({
    ...line,
    code: line.code.replace('on replica', written),
    asSaid: line.code.replace('on replica', said),
    assumption: 1,
  }));
  expect((await find(auction, translation))?.kind).toBe(kind);
});

it('gives no clean result to a sound design that the translator made up for vague notes', async () => {
  const notes = 'I use a database and charge the card once.';
  const madeUp = changeLines(PAYMENTS.repaired, /./, ({ code }) => ({ code, quote: 'I use a database' }));
  const { run } = await test({ ...PAYMENTS, notes }, { ...madeUp, untested: [] });
  expect(run).toMatchObject({ finding: { kind: 'question' }, canReadBack: false });
});

it('keeps at most three points of opinion, each with the member’s words or a missing topic', async () => {
  const invented = { kind: 'flaw', quote: 'I store cards in plain text', text: 'That leaks.' };
  const points = [invented, { kind: 'flaw', text: 'It is bad.' }, ...PAYMENTS.opinion.points];
  const { opinion } = await test({
    ...PAYMENTS,
    opinion: { points: [...points, ...points] },
  } as typeof PAYMENTS);
  expect(opinion?.points).toMatchObject([
    { kind: 'flaw', words: TIMEOUT_SENTENCE },
    { kind: 'gap', missing: 'Ledger and reconciliation' },
    { kind: 'strength' },
  ]);
});
