/**
 * Prints random sentences from the lessons and model answers for a fact check. A reviewer goes through them in order, skips
 * those that make no claim about the world, and checks the first 100 others against sources.
 *
 * @example
 * node tools/claim-sample.ts 7  # the sample for seed 7
 */
import { globSync, readFileSync } from 'node:fs';
import { createRandomStream, shuffleList } from '@quorum/sim';

const SENTENCE_COUNT = 600;
const MIN_LENGTH = 60;
const FILES = [
  'content/lessons/*.md',
  'scenarios/*/lesson.md',
  'questions/*/README.md',
  'content/problems/*/answer.md',
];

const segmenter = new Intl.Segmenter('en-US', { granularity: 'sentence' });
const sentences = globSync(FILES)
  .sort()
  .flatMap((file) =>
    readFileSync(file, 'utf8')
      .replace(/^```[\s\S]*?^```$|^(?:#|!?\[).*/gm, '')
      .split(/\n{2,}|\n(?=[-|]|\d+\. )/)
      .flatMap((paragraph) => [...segmenter.segment(paragraph.replace(/\s+/g, ' '))])
      .flatMap(({ segment }) => (segment.length < MIN_LENGTH ? [] : `${file}: ${segment.trim()}`)),
  );
const random = createRandomStream(Number(process.argv[2] ?? 1), 'claims');
for (const [i, sentence] of shuffleList(sentences, random).slice(0, SENTENCE_COUNT).entries())
  console.log(`${i + 1}. ${sentence}`);
