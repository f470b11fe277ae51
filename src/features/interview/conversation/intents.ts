/** Recognizes the things that a candidate says to steer the conversation. */

import { splitIntoLowercaseWords } from '@quorum/util';

export type CandidateIntent = 'rephrase' | 'unsure' | 'done';

/** These words make a request polite or grammatical, without changing what is requested. */
const FILLER_WORDS = new Set(
  `a about actually ah alright also am an and any are at be bit but can cool could did do else fine for from got great guess
  have hm hmm honestly i id if ill im is it its ive just k let lets like ll may maybe me my now of oh ok okay on one part
  perfect please pretty question questions quite really right say section shall should side so sorry sounds still thank
  thanks that thats the then there think this time to uh um up us want we well were will with would yeah yep yes you
  your youre`.split(/\s+/),
);

/** Reduces a sentence to the words that carry its meaning, so that "alright, I think that’s all" becomes "all". */
function normalizeRequest(sentence: string): string {
  return splitIntoLowercaseWords(sentence.replace(/['’]/g, ''))
    .join(' ')
    .replace(/\b(?:do|did|does|ca|is)nt\b/g, 'not')
    .replace(/\b(?:im|i am|were|we are|all) (?:all )?(?:good|set|fine|happy)\b/g, 'ready')
    .split(' ')
    .filter((word) => !FILLER_WORDS.has(word))
    .join(' ');
}

/**
 * Each pattern is matched against a whole normalized sentence, so technical prose such as "clients don't follow
 * redirects" can't match. There are buttons for the same requests, which is why these lists can stay short.
 */
const INTENT_PATTERNS: readonly (readonly [CandidateIntent, RegExp])[] = [
  [
    'rephrase',
    /^(?:rephrase|reword|repeat|again|huh|what|what (?:mean|asking)\b.*|not (?:sure )?(?:understand|follow|get|what mean))$/,
  ],
  ['done', /^(?:(?:come|get|circle|go) back|park|later|skip)(?: later)?$/],
  ['unsure', /^(?:not (?:sure|know)|no (?:idea|clue)|idk|dunno|pass)$/],
  [
    'done',
    /^(?:(?:no (?:more|other|further)|move|moving|go|good go|ahead|ready|done|all|enough|nothing(?: more| add)*|next|proceed|continue|get started)(?: |$))+$/,
  ],
];
/** A longer message is an answer, even if one of its sentences is a request. */
const MAX_REQUEST_WORDS = 25;

const SENTENCE_END = /[.;!?\n]/;

export const countWords = (text: string): number => text.split(/\s+/).filter(Boolean).length;

export function detectIntent(message: string): CandidateIntent | undefined {
  if (countWords(message) > MAX_REQUEST_WORDS) return undefined;
  const sentences = message.split(SENTENCE_END).map(normalizeRequest);
  return INTENT_PATTERNS.find(([, pattern]) => sentences.some((sentence) => pattern.test(sentence)))?.[0];
}

/** Checks that a message ends with its request and says next to nothing else, unlike “I’m not sure. Maybe a lock.” */
export function isBareRequest(message: string): boolean {
  const sentences = message.split(SENTENCE_END).filter((sentence) => normalizeRequest(sentence) !== '');
  const rest = sentences.filter((sentence) => !detectIntent(sentence)).join(' ');
  return detectIntent(sentences.at(-1) ?? '') !== undefined && countWords(normalizeRequest(rest)) <= 1;
}

const READY_TO_ESTIMATE = [
  /^\W*(?:no|nope|that['’]?s it)\W*$/i,
  /(?:^|[.,!] |\bi think )(?:i(?:['’]?ve| have)?(?: got)?|that['’]?s) (?:what|all|everything) i need(?: for now)?(?:[.,!]|$)/im,
  /\b(?:let me|let['’]?s|i['’]ll|time to) (?:do|run|move on to|go to|get to) (?:[\w-]+ ){0,3}(?:numbers|math|estimat\w+)(?: now)?\W*$/i,
  /(?:\blet['’]?s|(?<!not )\bready to) move on\W*$/i,
];

/** Checks whether the candidate has finished asking about the requirements, even if they also recap them at length. */
export const isReadyToEstimate = (message: string): boolean =>
  READY_TO_ESTIMATE.some((pattern) => pattern.test(message));
