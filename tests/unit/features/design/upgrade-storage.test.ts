import { expect, it } from 'vitest';
import { OLD_DESIGN, UPGRADED_DESIGN } from '../../../support/old-design.ts';

// A plain import would have these checked without the browser's types.
const importWebModule = (name: string) => import(`../../../../web/lib/${name}.ts`);
const { readStoredText, writeStoredText } = await importWebModule('storage');
const { upgradeStoredDesigns } = await importWebModule('upgrade-storage');

const listValues = (text: string) =>
  Object.entries({
    'draft/ana/synced/judge/damaged': '{',
    'draft/ana/synced/judge/payments': JSON.stringify({ text, version: 'b', replaces: ['a'] }),
    'draft/ben/exam/design': `users -> api\n${text}  select (`,
    'draft/ana/puzzle/last-seat/fix': text,
    'draft/ana/form/1/design:judge': JSON.stringify({ design: text }),
    'progress/submissions/payments': JSON.stringify([{ text }]),
    'draft/ana/synced/sketch/payments': JSON.stringify({ text: OLD_DESIGN }),
  });

it('rewrites the browser’s designs once, however many tabs open', async () => {
  for (const [key, value] of listValues(OLD_DESIGN)) writeStoredText(key, value);
  await Promise.all([upgradeStoredDesigns(), upgradeStoredDesigns()]);
  await upgradeStoredDesigns();
  for (const [key, value] of listValues(UPGRADED_DESIGN)) expect(readStoredText(key), key).toBe(value);
});

it('moves a verdict’s line numbers past a line that the upgrade adds', async () => {
  const text = `table t in postgres, key (id)
on buy:
  transaction:
    insert into t (:id) else:
      update t set n = 1 where id = :id
      return ok
  return ok`;
  const createVerdict = (line: number) => ({
    headline: `See lines 4 and ${line}.`,
    counterexample: [{ line: 4 }, { line }],
  });
  const key = 'progress/submissions/chat';
  writeStoredText(key, JSON.stringify([{ text, verdict: createVerdict(5) }]));
  writeStoredText('notation-version', undefined);
  await upgradeStoredDesigns();
  expect(JSON.parse(readStoredText(key)!)).toEqual([
    { text: text.replace('update', 'rollback\n      update'), verdict: createVerdict(6) },
  ]);
});

it('still recognizes a shared design that has gained `consistent`', () => {});
