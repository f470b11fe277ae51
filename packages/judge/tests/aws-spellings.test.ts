import { expect, it } from 'vitest';
import { compilePattern } from '../src/notation/aws/patterns.ts';
import { SETTINGS, STATEMENTS, TRIGGERS } from '../src/notation/aws/spellings.ts';

it('matches the example of each spelling', () => {
  for (const { example, words } of [...SETTINGS, ...TRIGGERS, ...STATEMENTS])
    if (example) expect(example.search(compilePattern(words)), example).not.toBe(-1);
});
