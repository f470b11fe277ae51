/**
 * Compares texts with topics, such as facts, that are known only through example sentences.
 * Keywords are weighted by TF-IDF among the topics of one problem. Those are too few to tell that a word such as
 * “different” means little, so filler words are listed.
 */

import { getElementOrThrow } from '@quorum/util';
import { sum } from 'es-toolkit/math';
import type { Problem } from '../../../content/problems/index.ts';
import { createTypoCorrector, tokenizeWords } from '../../../content/questions/index.ts';
import { cosineSimilarity, type EmbeddingModel } from '../../../infra/embeddings/index.ts';

/** How much one text resembles one topic. */
interface Similarity {
  /** The total weight of the topic's keywords in the text. It grows with the length of the text. */
  readonly keywords: number;
  /** The largest share of one example's keywords that the text contains, from 0 to 1. */
  readonly exampleCoverage: number;
  /** The share of the text's keywords that the examples contain, from 0 to 1. */
  readonly textCoverage: number;
  /** The cosine similarity to the nearest example, or 0 without the embedding model. */
  readonly nearestMeaning: number;
  /** The cosine similarity to the centroid of the examples, or 0 without the embedding model. */
  readonly centralMeaning: number;
}

export interface Topic {
  readonly examples: readonly string[];
}

export interface Comparison<T> {
  /** It is `keywords` if the embedding model is missing, busy or broken. */
  readonly method: 'embeddings' | 'keywords';
  /** Compares one of the texts with every topic, in the order of the topics. */
  compare(text: string): (Similarity & { readonly topic: T })[];
}

/** The IDF of one rare word. Unknown words weigh this much, and it keeps tiny examples from matching in full. */
const RARE_WORD_IDF = 3;

/** A filler word keeps this share of its weight, because some questions, such as “Who is it for?”, have no other words. */
const FILLER_SHARE = 0.5;
/** This keeps a filler word apart from a stem with the same letters. */
const FILLER_MARK = '~';

/** Returns the bias plus the weighted sum of the features. */
export const computeScore = <Feature extends string>(
  features: Readonly<Record<Feature, number>>,
  weights: Readonly<Record<NoInfer<Feature> | 'bias', number>>,
): number =>
  weights.bias + sum((Object.keys(features) as Feature[]).map((name) => weights[name] * features[name]));

/** The embedding of each text. A comparison needs those of its texts and of every example. */
export type TextVectors = ReadonlyMap<string, Float32Array>;

/** Returns `undefined` if the embedding model is missing, busy or broken. */
export async function embedTexts(
  texts: readonly string[],
  embeddings: EmbeddingModel | undefined,
): Promise<TextVectors | undefined> {
  const distinct = [...new Set(texts)];
  const vectors = distinct.length > 0 ? await embeddings?.embed(distinct) : undefined;
  return vectors && new Map(distinct.map((text, i) => [text, getElementOrThrow(vectors, i)]));
}

export const listExamples = (topics: readonly Topic[]): string[] =>
  topics.flatMap(({ examples }) => examples);

/** Returns a function that prepares a comparison with a problem's topics, which it indexes only once. */
export function createTopicComparer<T extends Topic>(listTopics: (problem: Problem) => readonly T[]) {
  const indexes = new WeakMap<Problem, ReturnType<typeof indexKeywords<T>>>();
  return (problem: Problem, vectors?: TextVectors): Comparison<T> => {
    const index = indexes.get(problem) ?? indexKeywords(listTopics(problem), problem.factSheet.fillerWords);
    indexes.set(problem, index);
    const meanings = index.topics.map(({ examples }) => {
      const exampleVectors = examples.flatMap((example) => vectors?.get(example) ?? []);
      return { exampleVectors, centroid: computeCentroid(exampleVectors) };
    });
    return {
      method: vectors ? 'embeddings' : 'keywords',
      compare(text) {
        const vector = vectors?.get(text);
        return index.compare(text).map((similarity, i) => {
          const meaning = meanings[i];
          if (!vector || !meaning) return { ...similarity, nearestMeaning: 0, centralMeaning: 0 };
          return {
            ...similarity,
            nearestMeaning: Math.max(...meaning.exampleVectors.map((one) => cosineSimilarity(one, vector))),
            centralMeaning: cosineSimilarity(meaning.centroid, vector),
          };
        });
      },
    };
  };
}

function computeCentroid(vectors: readonly Float32Array[]): Float32Array {
  const total = new Float32Array(vectors[0]?.length ?? 0);
  for (const vector of vectors)
    for (let i = 0; i < total.length; i++) total[i] = (total[i] ?? 0) + (vector[i] ?? 0);
  const length = Math.hypot(...total) || 1;
  return total.map((value) => value / length);
}

/**
 * Gives a singular the same stem as its plural where the stemmer doesn't: it makes "alia" of "alias" but "alias" of
 * "aliases", and leaves "key" alone but makes "kei" of "keys".
 */
const unifyStem = (stem: string): string => stem.replace(/(?<=..[au])s$/, '').replace(/(?<=..)y$/, 'i');

function indexKeywords<T extends Topic>(topics: readonly T[], fillerWords: string) {
  const fillers = new Set(fillerWords.split(' ').flatMap((word) => [word, `${word}s`]));
  const correctTypos = createTypoCorrector(listExamples(topics));
  // A number stands for its value, so that "200k" matches "200,000".
  const listKeywords = (text: string): string[] => {
    const words = tokenizeWords(text);
    const keywords = correctTypos(words).map((stem, i) => {
      const { normalized, values } = getElementOrThrow(words, i);
      // Filler words aren't stemmed, which would confuse "customer" with "custom".
      return fillers.has(normalized) ? `${FILLER_MARK}${normalized}` : String(values?.[0] ?? unifyStem(stem));
    });
    return [...new Set(keywords)];
  };
  const documents = topics.map((topic) => {
    const examples = topic.examples.map(listKeywords);
    return { topic, examples, counts: countEach(examples.flat()) };
  });
  const topicCounts = countEach(documents.flatMap(({ counts }) => [...counts.keys()]));
  const idfs = new Map(
    [...topicCounts].map(([word, count]) => [word, Math.log((topics.length + 1) / count)]),
  );
  const sumIdf = (words: readonly string[]) =>
    sum(
      words.map(
        (word) => (idfs.get(word) ?? RARE_WORD_IDF) * (word.startsWith(FILLER_MARK) ? FILLER_SHARE : 1),
      ),
    );
  const profiles = documents.map(({ topic, examples, counts }) => {
    const weights = new Map(
      [...counts].map(([word, count]) => [word, (1 + Math.log(count)) * sumIdf([word])]),
    );
    return { topic, examples, weights, length: Math.hypot(...weights.values()) };
  });

  function compare(text: string) {
    const words = listKeywords(text);
    const wordSet = new Set(words);
    const textIdf = sumIdf(words) || 1;
    const measureCoverage = (example: readonly string[]) =>
      sumIdf(example.filter((word) => wordSet.has(word))) / (sumIdf(example) + RARE_WORD_IDF);
    return profiles.map(({ topic, examples, weights, length }) => ({
      topic,
      keywords: sum(words.map((word) => weights.get(word) ?? 0)) / length,
      exampleCoverage: Math.max(...examples.map(measureCoverage)),
      textCoverage: sumIdf(words.filter((word) => weights.has(word))) / textIdf,
    }));
  }
  return { topics, compare };
}

function countEach(words: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  return counts;
}
