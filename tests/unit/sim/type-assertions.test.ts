import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { typeCheck } from '../../support/runner/type-check.ts';

const FILES = ['packages/sim/tests/metric-types.test.ts', 'tests/unit/sim/state-types.test.ts'];

// These files test the simulator's types, so only the compiler can run their assertions.
it('the simulator’s types infer what their tests assert', { tags: 'slow' }, () => {
  expect(typeCheck(FILES.map((file) => `import ${JSON.stringify(resolve(file))};`).join('\n'))).toBe('');
});
