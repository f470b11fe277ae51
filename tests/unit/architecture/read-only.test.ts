import { join } from 'node:path';
import { expect, it } from 'vitest';
import { typeCheck } from '../../support/runner/type-check.ts';
import { ROOT } from './project.ts';

const READS = [
  'context.store.learners.get',
  'context.store.schedules.listDue',
  'context.learning.getQuestion',
  "context.messenger('slack')?.checkCanPost",
  'context.workers.run',
  'context.learner.name',
];
const WRITES = [
  'context.store.transaction',
  'context.store.learners.getOrCreate',
  'context.store.learners.updatePreferences',
  'context.store.outbox.enqueue',
  'context.learning.submitAnswer',
  "context.messenger('slack')?.post",
  'context.cluster?.publish',
  'context.guestSessions?.createLink',
  'context satisfies DailyContext',
];

it('the compiler refuses a write in a view, and accepts a read', { tags: 'slow' }, () => {
  const services = JSON.stringify(join(ROOT, 'src/features/daily/services.ts'));
  const lines = [
    `import type { DailyContext, DailyViewContext } from ${services};`,
    // The same lines compile with the full services, so no error comes from a misspelling.
    'export function flow(context: DailyContext) {',
    ...WRITES.map((line) => `${line};`),
    '}',
    'export function view(context: DailyViewContext) {',
    ...READS,
    ...WRITES,
    '}',
  ];

  const errors = typeCheck(lines.join('\n'));

  const refused = [...errors.matchAll(/^checked\.mts\((\d+),/gm)].map(([, line]) => lines[Number(line) - 1]);
  expect(refused).toEqual(WRITES);
});
