/** Tokenization and synonym expansion for the lesson search. */
import { join } from 'node:path';
import { getWordStem, SYNONYM_GLOSSARY } from '../../../../content/questions/index.ts';
import { projectRoot } from '../../../../infra/content-loader.ts';
import { readTextFile } from '../../../../lib/text-file.ts';

/** Function words and generic question words, which say nothing about the subject. */
const STOP_WORDS = new Set(
  `a about actually after an and any anything are as at be because been being between but by can cannot cant compare compared could
  define definition did differ difference differences different differs do does doesnt during dont example explain explained for from get gets got had happen happens has have
  he her him his how i if im in instead into is isnt it its just like make many me mean meaning means much my need no not now of on or our out please
  really s she should so some still sure t tell than that the their them then there these they this to up us use versus vs was we
  were what whats when where which while who why will with work works would you your`.split(/\s+/),
);

/** Returns the words in lowercase and American spelling, without stop words. */
export const tokenizeForSearch = (text: string): string[] =>
  (
    text
      // An error name such as ProvisionedThroughputExceeded is split into words, but EventBridge is not.
      .replace(/\b(?:[A-Z][a-z]+){3,}\b/g, (name) => name.replace(/\B(?=[A-Z])/g, ' '))
      .toLowerCase()
      .replace(/(?<=\w)['’](?:m|re|ve|ll|d)\b/g, '')
      .replace(/happen\w+[ -]before/g, 'happenedbefore')
      .match(/[\p{L}\p{N}]+/gu) ?? []
  )
    .filter((word) => !STOP_WORDS.has(word))
    .map((word) => word.replace(/(?<=\w{4})is(?=e[ds]?$|ing|ation|ab)/, 'iz').replace(/(?<=\w{3})our/, 'or'));

export const extractSearchStems = (text: string): string[] => tokenizeForSearch(text).map(getWordStem);

/** Adjacent words are also searched as a phrase, because "read repair" is neither a read nor a repair. */
export const toBigrams = (stems: readonly string[]): string[] =>
  stems.slice(1).map((stem, i) => `${stems[i]} ${stem}`);

/**
 * One way to express a concept: consecutive stems, and a weight from 0 to 1 relative to the user's own word.
 */
export interface SearchTermVariant {
  readonly terms: readonly string[];
  readonly weight: number;
}

/**
 * Returns a function that lists the variants of each stem in a question, starting with the user's own word.
 */
export function createSynonymExpander(): (stems: readonly string[]) => SearchTermVariant[][] {
  const parseSynonymGroups = (source: string, weight: number) =>
    source
      .split('\n')
      .filter((line) => !line.startsWith('#'))
      .map((line) => ({
        weight,
        // Skip phrases such as "not know", which would mean something else without their stop word.
        names: line
          .split(', ')
          .filter((name) => !name.includes(' ') || tokenizeForSearch(name).length > 1)
          .map(extractSearchStems)
          .filter((name) => name.length > 0),
      }));
  const synonymGroups = [
    ...parseSynonymGroups(readTextFile(join(projectRoot, 'questions/synonyms.txt')), 0.9),
    ...parseSynonymGroups(SYNONYM_GLOSSARY, 0.4),
  ];
  return (stems) =>
    stems.map((stem, at) => {
      const matchesHere = (name: readonly string[]) =>
        name.includes(stem) && name.every((part, i) => stems[at - name.indexOf(stem) + i] === part);
      const synonyms = synonymGroups
        .filter(({ names }) => names.some(matchesHere))
        .flatMap(({ names, weight }) =>
          names.filter((name) => !matchesHere(name)).map((name) => ({ terms: name, weight })),
        );
      return [{ terms: [stem], weight: 1 }, ...synonyms];
    });
}
