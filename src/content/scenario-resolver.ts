/**
 * Finds the scenario that a learner means, for `/simulate`, its suggestions and mentions. What people call each one is
 * written in `scenarios/<id>/synonyms.yaml` and in its stories' `askedAs`, so a missed request is fixed there.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { RunConfig, Scenario, ScenarioRegistry } from '@quorum/sim';
import { difference, maxBy, memoize, sumBy, uniq, uniqBy } from 'es-toolkit';
import { stemmer } from 'stemmer';
import * as z from 'zod';
import { projectRoot } from '../infra/content-loader.ts';
import { isOneEditAway } from './questions/index.ts';
import { parseSettingWords } from './setting-words.ts';
import { readYamlFile } from './yaml.ts';

export interface ScenarioMatch {
  readonly scenario: Scenario;
  readonly preset?: string;
  /** What the request changes in words, as in "with 3 nodes." */
  readonly settings?: RunConfig['settings'];
}

interface Phrase {
  readonly stems: readonly string[];
  /** A `label` is a preset's ID or title. Many, such as `basic`, mean little until the scenario is known. */
  readonly kind: 'name' | 'synonym' | 'related' | 'label';
  readonly preset?: string;
}

const MAX_MATCHES = 4;
const MAX_OFFERED_STORIES = 3;
/** A word that names a story counts this many times as much as one in its text. */
const NAMING_WEIGHT = 2;
const FILLER = new Set(
  `a about action actually again algorithm an and any are as at be between but by can could curious demo demonstrate did do does
  example explain for from get gets give go goes going had happen happened happens has have hey how i id if im in into is
  it its just let lets like look looks me my need of on or our pattern please pls problem protocol quick really run scenario see
  show sim simulate simulation so some something stuff system thanks that the their them then theorem there they thing this to
  understand up us use using versus visualize vs walk wanna want was watch we what whats when where which while why will with
  work working works would you`.split(/\s+/),
);

const splitWords = (text: string): string[] =>
  text
    .toLowerCase()
    .replace(/['’]/g, '')
    .match(/[\p{L}\p{N}]+/gu) ?? [];

const extractStems = (text: string): string[] =>
  uniq(
    splitWords(text)
      .filter((word) => !FILLER.has(word))
      .map(stemmer),
  );

/** It can be left over like filler, but it tells "DynamoDB during a partition" from "DynamoDB partitioning." */
const DURING_STEM = stemmer('during');
const AWS_STEMS = extractStems('aws amazon');

const phrasesSchema = z.array(
  z.string().refine((phrase) => extractStems(phrase).length > 0, 'more than filler words'),
);
const synonymsSchema = z.strictObject({
  names: phrasesSchema.default([]),
  related: phrasesSchema.default([]),
  symptoms: phrasesSchema.default([]),
  presets: z.record(z.string(), phrasesSchema).default({}),
});

/**
 * Reads a scenario's synonyms, which are optional.
 *
 * @throws ContentFileError if the file is malformed.
 */
export function readSynonyms(id: string): z.output<typeof synonymsSchema> {
  const path = join(projectRoot, 'scenarios', id, 'synonyms.yaml');
  return existsSync(path) ? readYamlFile(path, synonymsSchema) : synonymsSchema.parse({});
}

const getVocabulary = memoize((scenario: Scenario) => {
  const { names, related, symptoms, presets } = readSynonyms(scenario.id);
  const toPhrases = (texts: readonly string[], kind: Phrase['kind'], preset?: string): Phrase[] =>
    texts.map((text) => ({ stems: extractStems(text), kind, preset }));
  const phrases = [
    // A title such as "PBFT: Byzantine fault tolerance" holds two names.
    ...toPhrases([scenario.id, ...scenario.title.split(': '), ...names], 'name'),
    ...toPhrases(related, 'related'),
    // These come before the other presets' phrases, so that a story wins a tie.
    ...Object.entries(scenario.stories ?? {}).flatMap(([id, { askedAs = [] }]) =>
      toPhrases(askedAs, 'synonym', id),
    ),
    ...Object.entries(scenario.presets).flatMap(([id, { title }]) => [
      ...toPhrases(presets[id] ?? [], 'synonym', id),
      ...toPhrases([id, title], 'label', id),
    ]),
  ];
  const known = new Set([
    ...phrases.flatMap(({ stems }) => stems),
    ...[scenario.summary, ...symptoms].flatMap(extractStems),
  ]);
  return { phrases, known };
});

/**
 * Resolves IDs (`raft leader-crash`), other names (`2pc`), symptoms and whole sentences. Running the wrong scenario
 * teaches the wrong thing, so it returns undefined for a typo, an unfamiliar word or a close rival. `suggestStories` then
 * leaves the choice to the learner.
 */
export function resolveScenario(request: string, registry: ScenarioRegistry): ScenarioMatch | undefined {
  const scenarios = registry.ids.map((id) => registry.get(id));
  const whole = resolveSubject(request, scenarios);
  const changeStart = request.search(/\bwith(out)? /i);
  // Words that name a story, as in "cap with dynamodb," are not a setting.
  const hasNumber = /\bwith (an? )?\d/i.test(request);
  if (changeStart < 0 || (whole?.preset && !hasNumber)) return whole;
  const match = resolveSubject(request.slice(0, changeStart), scenarios);
  const settings = match && parseSettingWords(request.slice(changeStart), match.scenario, match.preset);
  return match && settings ? { ...match, settings } : whole;
}

function resolveSubject(request: string, scenarios: readonly Scenario[]): ScenarioMatch | undefined {
  const exact =
    findByStoryPhrase(request.toLowerCase(), scenarios) ??
    findByIds(splitWords(request).join('-'), scenarios);
  if (exact) return exact;

  const stems = extractStems(request);
  const [best, ...rivals] = rankScenarios(stems, scenarios);
  const isCertain =
    best?.isUnderstood &&
    rivals.every(
      ({ matched, named }) =>
        matched.length < best.matched.length && named.every((stem) => best.matched.includes(stem)),
    );
  if (!isCertain) return undefined;
  // A subject such as "multi region" names no preset, but may come up in only one of the scenario's stories.
  const [story] = rankStories(difference(stems, [...best.names, ...AWS_STEMS]), best.scenario);
  return {
    scenario: best.scenario,
    preset: best.preset ?? (story && story.fit >= 1 ? story.preset : undefined),
  };
}

/**
 * Lists up to three stories for a request that isn't certain, best first. A preset with no story is among them only if
 * the request names it. The list is empty if nothing like the request is simulated.
 */
export function suggestStories(request: string, registry: ScenarioRegistry): ScenarioMatch[] {
  const scenarios = registry.ids.map((id) => registry.get(id));
  const stems = correctTypos(extractStems(request), scenarios);
  return rankScenarios(stems, scenarios)
    .flatMap(({ scenario, names, preset, score }) =>
      uniqBy(
        [
          ...(preset ? [{ preset, fit: NAMING_WEIGHT }] : []),
          ...rankStories(difference(stems, names), scenario),
        ],
        (story) => story.preset,
      )
        // Each further story of a scenario counts for less, which leaves room for a rival scenario.
        .map((story, rank) => ({
          scenario,
          preset: story.preset,
          score: (score + story.fit) / (1 + rank),
        })),
    )
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_OFFERED_STORIES);
}

/** Lists a scenario's stories, each with the weights of the words that it uses. */
const getStoryWords = memoize((scenario: Scenario) =>
  Object.entries(scenario.stories ?? {}).map(([preset, { headline, situation, why, takeaway }]) => {
    const prose = [scenario.presets[preset]?.description, headline, situation, why, takeaway].join(' ');
    const naming = getVocabulary(scenario).phrases.filter((phrase) => phrase.preset === preset);
    const weights = new Map<string, number>();
    for (const stem of extractStems(prose.replace(/\{.*?\}/g, ''))) weights.set(stem, 1);
    for (const stem of naming.flatMap(({ stems }) => stems)) weights.set(stem, NAMING_WEIGHT);
    return { preset, weights };
  }),
);

/** Orders a scenario's stories by the words that they share with a request. The default story wins a tie. */
function rankStories(stems: readonly string[], scenario: Scenario) {
  const stories = getStoryWords(scenario);
  // A word says more about a story if few of the others use it.
  const countUses = (stem: string) => stories.filter(({ weights }) => weights.has(stem)).length || 1;
  return stories
    .map(({ preset, weights }) => ({
      preset,
      fit: sumBy(stems, (stem) => (weights.get(stem) ?? 0) / countUses(stem)),
    }))
    .sort((a, b) => b.fit - a.fit);
}

/** Lists the scenarios for an option that is still being typed, whose last word may be incomplete. */
export function completeScenario(typed: string, registry: ScenarioRegistry): ScenarioMatch[] {
  const scenarios = registry.ids.map((id) => registry.get(id));
  const prefixes = extractStems(typed);
  const isBegun = ({ stems, kind }: Phrase) =>
    kind !== 'label' && prefixes.every((prefix) => stems.some((stem) => stem.startsWith(prefix)));
  const byName = scenarios.filter(
    ({ id, title, topic }) =>
      topic === typed.trim().toLowerCase() || `${id} ${title}`.toLowerCase().includes(typed.toLowerCase()),
  );
  if (byName.length > 0) return byName.map((scenario) => ({ scenario }));
  const match = resolveScenario(typed, registry);
  return [
    ...(match ? [match] : suggestStories(typed, registry)),
    ...scenarios.flatMap((scenario) => {
      const phrase = getVocabulary(scenario).phrases.find(isBegun);
      return phrase ? { scenario, preset: phrase.preset } : [];
    }),
  ];
}

/** The words "dynamodb global tables" ask for a story, although with a hyphen they are another preset's ID. */
function findByStoryPhrase(phrase: string, scenarios: readonly Scenario[]): ScenarioMatch | undefined {
  for (const scenario of scenarios)
    for (const [preset, { askedAs }] of Object.entries(scenario.stories ?? {}))
      if (askedAs?.includes(phrase)) return { scenario, preset };
  return undefined;
}

function findByIds(slug: string, scenarios: readonly Scenario[]): ScenarioMatch | undefined {
  for (const scenario of scenarios) {
    const preset = Object.keys(scenario.presets).find((id) => slug === `${scenario.id}-${id}`);
    if (preset || slug === scenario.id) return { scenario, preset };
  }
  return undefined;
}

function rankScenarios(stems: readonly string[], scenarios: readonly Scenario[]) {
  // A word says more about a scenario if few others use it.
  const getRarity = (stem: string) =>
    1 / scenarios.filter((one) => getVocabulary(one).known.has(stem)).length;
  return scenarios
    .map((scenario) => matchScenario(stems, scenario))
    .filter(({ matched, familiar }) => matched.length > 0 || familiar.length > Math.max(1, stems.length / 3))
    .map((match) => ({
      ...match,
      score: match.named.length + match.matched.length + sumBy(match.familiar, getRarity),
    }))
    .sort((a, b) => b.score - a.score)
    .filter(({ score }, index, [best]) => index < MAX_MATCHES && score >= (best?.score ?? 0) / 4);
}

/** A phrase matches if the request has all of its words, in any order. */
function matchScenario(stems: readonly string[], scenario: Scenario) {
  const { phrases, known } = getVocabulary(scenario);
  const found = phrases.filter((phrase) => phrase.stems.every((stem) => stems.includes(stem)));
  const listStems = (isCounted: (phrase: Phrase) => boolean) =>
    uniq(found.filter(isCounted).flatMap((phrase) => phrase.stems));
  const names = listStems(({ kind }) => kind === 'name');
  const named = listStems(({ kind }) => kind === 'name' || kind === 'synonym');
  const matched = listStems(
    (phrase) => phrase.kind !== 'label' || named.length > 0 || phrase.stems.length > 1 || stems.length === 1,
  );
  const familiar = stems.filter((stem) => known.has(stem));
  // The "commit" in "two-phase commit" doesn't ask for the preset of that name.
  const presets = found.filter(
    (phrase) => phrase.preset && phrase.stems.some((stem) => !names.includes(stem)),
  );
  // The longest phrase wins, and a written synonym breaks a tie.
  const chosen = maxBy(presets, (phrase) => phrase.stems.length + (phrase.kind === 'synonym' ? 0.5 : 0));
  // Once a request has named both the scenario and the preset, the scenario's other words can't change its meaning.
  const accepted = chosen?.kind === 'synonym' ? familiar : matched;
  const understood = [
    DURING_STEM,
    ...(names.length > 0 ? accepted : named),
    ...(scenario.topic === 'aws' && named.length > 0 ? AWS_STEMS : []),
  ];
  return {
    scenario,
    // One of a scenario's names may have a story of its own, as CQRS does.
    preset: (chosen ?? found.find(({ kind }) => kind === 'synonym'))?.preset,
    names,
    named,
    matched,
    familiar,
    isUnderstood: stems.every((stem) => understood.includes(stem)),
  };
}

function correctTypos(stems: readonly string[], scenarios: readonly Scenario[]): string[] {
  const names = scenarios
    .flatMap((scenario) => getVocabulary(scenario).phrases)
    .flatMap((phrase) => (phrase.kind === 'name' || phrase.kind === 'synonym' ? phrase.stems : []));
  return stems.map((stem) =>
    stem.length < 4 || scenarios.some((scenario) => getVocabulary(scenario).known.has(stem))
      ? stem
      : (names.find((name) => isOneEditAway(stem, name)) ?? stem),
  );
}
