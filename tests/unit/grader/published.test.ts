import { expect, it } from 'vitest';
import { loadExercise } from '../../../src/grader/library.ts';
import { compareWithPublishedSolutions, isPublishedSolution } from '../../../src/grader/published.ts';
import { scoreDisguisedSolutions, scoreIndependentSolutions } from '../../support/grader/copies.ts';

it('recognizes every published solution after it is renamed, reordered, reformatted and padded', {
  tags: 'slow',
}, async () => {
  const scores = await scoreDisguisedSolutions('all at once');
  expect(scores.length).toBeGreaterThan(30);
  expect(scores.filter(({ isFlagged }) => !isFlagged)).toEqual([]);
});

it('leaves a wide margin for independent solutions, even short ones that follow the hints', {
  tags: 'slow',
}, async () => {
  const scores = await scoreIndependentSolutions();
  expect(scores.length).toBeGreaterThan(5);
  expect(scores.filter(({ similarity, threshold }) => similarity > threshold - 0.15)).toEqual([]);
});

it('recognizes the reference solution of an earlier release', async () => {
  const source = `
    const NODES = ['a', 'b', 'c'];
    let clock = [0, 0, 0];
    const ahead = (x, y) => x.some((count, i) => count > y[i]);
    function compare([x, y]) {
      if (ahead(x, y)) return ahead(y, x) ? 'concurrent' : 'after';
      return ahead(y, x) ? 'before' : 'same';
    }
    export function onRestart(_node, saved) { if (saved) clock = saved; }
    export function onClient(node, request) {
      if (request.op === 'compare') return node.reply(request, compare(request.value));
      clock[NODES.indexOf(node.id)]++;
      node.persist(clock);
      node.become('at', clock.join());
      if (request.op === 'send') node.send(request.value, { type: 'Hello', clock });
      node.reply(request, clock);
    }
    export function onMessage(node, _from, message) {
      clock = clock.map((count, i) => Math.max(count, message.clock[i]));
      node.persist(clock);
      node.become('at', clock.join());
    }`;
  const [closest] = compareWithPublishedSolutions(await loadExercise('vector-clock'), { source });
  expect(closest).toMatchObject({ name: '1566209:reference', similarity: 1 });
});

it('does not count the starter, and accepts text that is not code', async () => {
  const exercise = await loadExercise('leader-election');
  expect(compareWithPublishedSolutions(exercise, { source: exercise.starter })[0]!.similarity).toBe(0);
  for (const source of ['', '`${', '/*', '=/['.repeat(5000)])
    expect(isPublishedSolution(exercise, { source })).toBe(false);
});
