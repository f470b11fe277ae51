import { expect, it } from 'vitest';
import { type Edit, judgeSampled, loadEdited } from '../../support/judge/judge.ts';

/** Returns the kind of a listed design's bug, and the text of the marked line followed by that of each cited one. */
async function blame(problem: string, name: string, ...edits: Edit[]) {
  const { specification, text } = await loadEdited(problem, name, ...edits);
  const { causeKind, counterexample } = judgeSampled(specification, text);
  const { line, citedLines = [] } = counterexample.find(({ cause }) => cause) ?? {};
  return { causeKind, lines: (line ? [line, ...citedLines] : []).map((one) => text.split('\n')[one - 1]) };
}

it.each([['checkout', '4-compensate-at-once', 'early-compensation', ['call charge', 'cancel at once']]])(
  'blames the lines of the mistake in %s/%s',
  async (problem, name, causeKind, lines) => {
    expect(await blame(problem, name)).toEqual({
      causeKind,
      lines: lines.map((line) => expect.stringContaining(line)),
    });
  },
);
