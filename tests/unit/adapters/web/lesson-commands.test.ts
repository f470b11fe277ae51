import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseArticleToRichText } from '../../../../adapters/web/rich-text.ts';
import type { RichTextNode } from '../../../../adapters/web/wire.ts';
import { isCommandElement, markCommands } from '../../../../web/course/commands.ts';

const readText = (node: RichTextNode): string => {
  if (typeof node === 'string') return node;
  return isCommandElement(node) ? node.label : (node.has ?? []).map(readText).join('');
};
const readInBrowser = (markdown: string) =>
  markCommands(parseArticleToRichText(markdown)).map(readText).join('\n');

it.each([
  ['See `/simulate raft preset=snapshot`.', 'See this simulation.'],
  ['- `/simulate raft` shows an election.', 'This simulation shows an election.'],
  ['*Can it?* `/simulate pbft` shows why.', 'Can it? This simulation shows why.'],
  ['Writes are lost: `/simulate lock`', 'Writes are lost: see this simulation'],
  ['`/mock start` lets you practice.', 'A mock interview lets you practice.'],
  ['Use the route `/orders/{id}`.', 'Use the route /orders/{id}.'],
])('reads %s as a sentence', (markdown, expected) => {
  expect(readInBrowser(markdown)).toBe(expected);
});

it('leaves no chat command in any lesson', () => {
  const files = globSync(['content/lessons/*.md', 'scenarios/*/lesson.md', 'questions/*/README.md']);
  expect(files.length).toBeGreaterThan(40);
  const lines = files.flatMap((file) => readFileSync(file, 'utf8').match(/^.*`\/.*$/gm) ?? []);
  const commands = lines
    .map(readInBrowser)
    .filter((line) =>
      /(?<![\w/])\/(ask|design|exercise|learn|mock|plan|puzzle|quiz|review|simulate)\b/.test(line),
    );
  expect(commands).toEqual([]);
});
