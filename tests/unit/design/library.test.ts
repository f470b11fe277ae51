import { expect, it } from 'vitest';
import { createQuestionGeneratorRegistry } from '../../../src/content/questions/generated.ts';
import { loadDesignLibrary } from '../../../src/design/examples/library.ts';
import { loadScenarios } from '../../../src/infra/content-loader.ts';

const { references, errors, get, findDesignText } = loadDesignLibrary();

it('loads the designs of every problem', () => {
  expect(errors).toEqual([]);
  expect(references.length).toBeGreaterThanOrEqual(36);
});

it.each([
  ['ride-hailing', 'first'],
  ['Uber', 'first'],
  ['ride matching', 'first'],
  ['uber:first', 'first'],
  ['uber:working', 'working'],
  ['ride hailing working', 'working'],
  ['ride-matching:holds', 'working'],
] as const)('takes `%s` for the %s design', (name, variant) => {
  expect(findDesignText(name)).toBe(get('ride-hailing')![variant].text);
});

it.each(['web -> crawler', 'chat: app', './chat', 'uber:wrong', 'working'])(
  'does not take `%s` for a problem',
  (input) => expect(findDesignText(input)).toBeUndefined(),
);

it('keeps the ids of generated questions when a problem is renamed, with one generator per problem', async () => {
  const publishedIds =
    `ad-clicks chat-delivery checkout documents file-store hotel-booking job-scheduler leaderboard
    metrics news-feed notifications payments rate-limiter ride-matching search-suggestions sessions ticket-sale
    url-shortener video-upload web-crawler`.split(/\s+/);
  const generators = createQuestionGeneratorRegistry(
    await loadScenarios(),
    async () => undefined,
    references,
  );
  for (const id of publishedIds) {
    expect(generators.get(`gen/design/${id}#7`)?.id).toBe(`gen/design/${id}`);
    expect(get(id)?.generatorId).toBe(id);
  }
  expect(generators.all.filter(({ scenarioId }) => scenarioId === 'design')).toHaveLength(references.length);
});
