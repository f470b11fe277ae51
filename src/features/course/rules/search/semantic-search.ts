/** Compares a question with every passage by meaning, and blends the result with the keyword search. */

import { getElementOrThrow, stripMarkdown } from '@quorum/util';
import type { Lesson } from '../../../../content/lessons/curriculum.ts';
import { cosineSimilarity, type EmbeddingModel } from '../../../../infra/embeddings/index.ts';
import type { LessonPassage, PassageSearchHit } from './passages.ts';

/** The cosine similarity between a question and each passage. */
export type PassageSimilarities = ReadonlyMap<LessonPassage, number>;

interface SemanticComparison {
  readonly passageSimilarities: PassageSimilarities;
  /** How close the question is to the average of each lesson's passages. The closest lesson has 1. */
  readonly lessonSimilarities: ReadonlyMap<Lesson, number>;
}

export interface SemanticIndex {
  /** Embeds the passages, unless that is already done or under way. It takes tens of seconds without a saved copy. */
  prepare(model: EmbeddingModel): Promise<void>;
  /** Returns `undefined` if the model doesn't answer or the passages aren't embedded yet. It doesn't wait for them. */
  compare(question: string, model: EmbeddingModel): Promise<SemanticComparison | undefined>;
}

// These were tuned with `npm run bench -- ask` and `npm run -s eval -- ask`.
/** The share of a passage's score that comes from meaning. Keywords do better on rare terms such as PACELC. */
const SEMANTIC_SHARE = 0.45;
/** A passage's semantic score falls by a factor of e for each such step below the most similar passage. */
const SIMILARITY_SCALE = 0.15;
/** A passage that is further than this below the most similar one gets no semantic score. */
const MAX_SIMILARITY_GAP = 0.25;

export function createSemanticIndex(passages: readonly LessonPassage[]): SemanticIndex {
  let vectors: readonly Float32Array[] | undefined;
  let centroids = new Map<Lesson, Float32Array>();
  let preparation: Promise<void> | undefined;

  async function embedPassages(model: EmbeddingModel): Promise<void> {
    const texts = passages.map(({ markdown }) => stripMarkdown(markdown));
    vectors = await model.embed(texts, { corpusName: 'lessons' });
    // The model may only have been loading, so the next question tries again.
    if (!vectors) preparation = undefined;
    else centroids = computeCentroids(passages, vectors);
  }

  function prepare(model: EmbeddingModel): Promise<void> {
    preparation ??= embedPassages(model);
    return preparation;
  }

  return {
    prepare,
    async compare(question, model) {
      void prepare(model);
      const [query] = (await model.embed([question])) ?? [];
      if (!query || !vectors) return undefined;
      const lessonSimilarities = [...centroids].map(
        ([lesson, centroid]) => [lesson, cosineSimilarity(query, centroid)] as const,
      );
      const best = Math.max(...lessonSimilarities.map(([, similarity]) => similarity));
      return {
        passageSimilarities: new Map(
          vectors.map((vector, i) => [getElementOrThrow(passages, i), cosineSimilarity(query, vector)]),
        ),
        lessonSimilarities: new Map(
          lessonSimilarities.map(([lesson, similarity]) => [
            lesson,
            Math.exp((similarity - best) / SIMILARITY_SCALE),
          ]),
        ),
      };
    },
  };
}

/** Returns the mean direction of each lesson's passages, as a unit vector. */
function computeCentroids(
  passages: readonly LessonPassage[],
  vectors: readonly Float32Array[],
): Map<Lesson, Float32Array> {
  const sums = new Map<Lesson, Float32Array>();
  for (const [i, vector] of vectors.entries()) {
    const { lesson } = getElementOrThrow(passages, i);
    const sum = sums.get(lesson);
    sums.set(
      lesson,
      vector.map((value, d) => value + (sum?.[d] ?? 0)),
    );
  }
  return new Map(
    [...sums].map(([lesson, sum]) => {
      const length = Math.hypot(...sum);
      return [lesson, sum.map((value) => value / length)];
    }),
  );
}

/**
 * Scores passages by both methods, each relative to its own best passage.
 *
 * @param keywordHits Best first, as is the result.
 */
export function blendHits(
  keywordHits: readonly PassageSearchHit[],
  similarities: PassageSimilarities,
): PassageSearchHit[] {
  const hitsByPassage = new Map(keywordHits.map((hit) => [hit.passage, hit]));
  const bestKeywordScore = keywordHits[0]?.score ?? 1;
  const bestSimilarity = Math.max(...similarities.values());
  return [...similarities]
    .map(([passage, similarity]) => {
      const { score = 0, queryCoverage = 0 } = hitsByPassage.get(passage) ?? {};
      const gap = bestSimilarity - similarity;
      const semanticScore =
        gap > MAX_SIMILARITY_GAP ? 0 : passage.searchWeight * Math.exp(-gap / SIMILARITY_SCALE);
      return {
        passage,
        queryCoverage,
        score: SEMANTIC_SHARE * semanticScore + ((1 - SEMANTIC_SHARE) * score) / bestKeywordScore,
      };
    })
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score);
}
