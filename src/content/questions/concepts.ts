/** A point that an answer should make, with related terms. */
interface RubricPointText {
  readonly text: string;
  readonly relatedTerms: readonly string[];
}

/** Returns the key words of a point that are not already in the prompt, keyed by stem. */
export function extractKeywordsNotInPrompt(point: RubricPointText, prompt: string): Map<string, string> {
  const promptStems = new Set(tokenize(prompt).map(stemWord));
  const concepts = new Map<string, string>();
  for (const word of tokenize([point.text, ...point.relatedTerms].join(' '))) {
    const stem = stemWord(word);
    if (!STOP_WORDS.has(word) && !promptStems.has(stem) && !concepts.has(stem)) concepts.set(stem, word);
  }
  return concepts;
}

const tokenize = (content: string): string[] =>
  (content.toLowerCase().match(/[\p{L}\p{N}][\p{L}\p{N}-]*/gu) ?? []).filter(
    (w) => w.length > 2 || /\d/.test(w),
  );

/** This minimal stemmer is enough to match "elections" with "election" and "retried" with "retry". */
const stemWord = (word: string): string =>
  word
    .replace(/(?:ies|ied)$/, 'y')
    .replace(/(?:ations?|ings?|ments?|ers?|ed|es|s|ly)$/, '')
    .replace(/e$/, '')
    .replace(/(.)\1$/, '$1') || word;

const STOP_WORDS = new Set(
  `a about above after again all also always an and another any are as at be because been before being below between
  both but by can cannot come could did do does done down each either else even ever every first for from get gets
  give given gives had has have how however if in into is it its itself just keep last later least less let like
  made make makes many may might more most much must need needs never next no nor not nothing now of off on once one
  only or other others our out over own rather same say says see set shall she should since so some still such take
  than that the their them then there these they thing things this those though through thus time too two under
  until up upon use used uses very was way well were what when where whether which while who whole whose why will
  with within without would yes yet you your`.split(/\s+/),
);
