import { expect, it } from 'vitest';
import { toPlainText } from '../../../src/chat/index.ts';
import { TestGroup } from '../../support/group/index.ts';

it('says privately that the button of a removed feature has expired', async () => {
  const ana = (await TestGroup.open()).join('Ana');
  for (const action of [
    'round:vote:1:0',
    'mock:voted:1:33333',
    'mock:begin:1',
    'mock:swap:1',
    'daily:unit:1',
    'daily:standings:1',
    'plan:list',
    'quiz:share:1:0:split-vote',
    'design:open:abc1234',
    'design:warnings:1',
    'type:/round start',
    'run:/week start',
    'type:/round start duel raft',
    'type:/mock pair',
  ]) {
    const reply = await ana.forge({ kind: 'press', action });
    expect.soft(toPlainText(reply!.blocks), action).toContain('has expired');
    expect(reply).toMatchObject({ private: true });
  }
});

it('says what a command accepts when a button has one of its removed options', async () => {
  const ana = (await TestGroup.open()).join('Ana');
  const reply = await ana.forge({ kind: 'press', action: 'type:/setup week' });
  expect(toPlainText(reply!.blocks)).toContain('must be one of schedules, questions, exam');
});
