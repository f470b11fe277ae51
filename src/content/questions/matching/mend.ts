/** Slips of the keyboard: `paymnet`, `recieve`. Only words of the rubric or the glossary are restored, and only long ones. */
import { SYNONYM_GLOSSARY } from './glossary.ts';
import { getWordStem, normalizeWord, type WordToken } from './text.ts';

/** The stems that were meant. */
export type TypoCorrector = (words: readonly WordToken[]) => string[];

/** Common words that are a letter apart from a term: "would" is no "world", "state" no "stale". */
const REAL = new Set(
  `about above after again along alone always among another anyway around aside asked based because before begin being
  below better between beyond bring called cannot cause caused clear click close comes could count cover daily depend
  different doing during early either enough entire every everything exact extra faced final first found given gives
  going great group guess happen having hence house hours human least leave level light likely little local longer looks
  makes maybe meant might minor minutes month moves never night often order other others ought people place plain point
  point possible power price prior probably proof quick quiet quite raise range rather really right rough round scale
  seems sense share shift short should shown since slight small smart solid solve some someone something sorry sound space
  spent stand start state states stays steps still stock store story style such takes taken thank their them then there
  these thing things think third those though three through times today together total touch track trade tried tries true
  trust twice types under units until usual usually using value values visit wants watch weeks where whether which while
  whole whose within without words works world worse worst worth would wrong years young audio chars scales trace`.split(
    /\s+/,
  ),
);
/** below it too many real words are a letter apart */
const LENGTH = 5;
/** words looked up once and remembered */
const MET = 5000;

const plains = (text: string): string[] => text.split(/[^\p{L}'’]+/u).map(normalizeWord);
const terms = plains(SYNONYM_GLOSSARY);

export function createTypoCorrector(rubric: readonly string[]): TypoCorrector {
  const plain = new Set([...terms, ...rubric.flatMap(plains)]);
  const stems = new Set([...plain].map(getWordStem));
  const byLetter = new Map<string, string[]>();
  for (const word of plain)
    if (word.length >= LENGTH) byLetter.set(word.charAt(0), [...(byLetter.get(word.charAt(0)) ?? []), word]);
  const met = new Map<string, string>();
  return (words) =>
    words.map(({ normalized: typed, stem }) => {
      if (typed.length < LENGTH || stems.has(stem) || REAL.has(typed)) return stem;
      const before = met.get(typed);
      if (before !== undefined) return before;
      const meant = byLetter
        .get(typed.charAt(0))
        ?.find(
          (word) =>
            isOneEditAway(typed, word) || (typed.endsWith('s') && isOneEditAway(typed.slice(0, -1), word)),
        );
      const found = meant === undefined ? stem : getWordStem(meant);
      if (met.size < MET) met.set(typed, found);
      return found;
    });
}

/** One letter too many, missing or wrong, or two changed over. */
export function isOneEditAway(typed: string, word: string): boolean {
  const longer = typed.length - word.length;
  if (Math.abs(longer) > 1) return false;
  let at = 0;
  while (at < word.length && typed[at] === word[at]) at++;
  const rest = (text: string, skipped: number) => text.slice(at + skipped);
  if (longer === 1) return rest(typed, 1) === rest(word, 0);
  if (longer === -1) return rest(typed, 0) === rest(word, 1);
  if (rest(typed, 1) === rest(word, 1)) return true;
  return typed[at] === word[at + 1] && typed[at + 1] === word[at] && rest(typed, 2) === rest(word, 2);
}
