import { expect, it, onTestFinished, vi } from 'vitest';
import { loadQuestionBank } from '../../../../src/content/questions/bank.ts';
import design from '../../../../src/features/design/commands/index.ts';
import quiz from '../../../../src/features/practice/commands/quiz/index.ts';
import { convertQuantity, parseQuantity } from '../../../../src/lib/units.ts';
import { createTestApp, sampleBank, TestUser } from '../../../support/test-app.ts';

it("offers to run the design that proves a question's answer", { tags: 'slow' }, async () => {
  const question = (await loadQuestionBank('questions')).get('pool-throughput')!;
  const site = await createTestApp('file::memory:', [quiz, design], () => 1_800_000_000_000);
  onTestFinished(async () => {
    vi.restoreAllMocks();
    await site.store.close();
  });
  vi.spyOn(sampleBank, 'filter').mockReturnValue([question]);
  vi.spyOn(sampleBank, 'get').mockImplementation((id) => (id === question.id ? question : undefined));
  const ana = new TestUser(() => site, 'Ana');
  await ana.runCommand('/quiz count=1');
  expect(await ana.fill('Answer', { number: '400' })).toContain('Correct.');
  expect(await ana.press('Run simulation')).toMatch(/Bottleneck: the orders database/);
  expect(ana.replyText).not.toContain('->');
  expect(await ana.press('0.5x traffic')).toContain('Traffic is 0.5 times');
  expect(await ana.sendEvent({ kind: 'press', action: 'design:proof:gone' })).toContain(
    'no longer has a design',
  );
  expect(site.errors).toEqual([]);
});

it.each(['200 Gbps', '200 Gb/s', '25 GB/s', '0.2 Tbit/s'])('%s is 200 Gbit/s', (input) => {
  expect(convertQuantity(parseQuantity(input), 'Gbit/s')).toBeCloseTo(200);
});
