/** Recognizes the things that a candidate says to steer the conversation, and their choice of an option. */

import { splitIntoLowercaseWords } from '@quorum/util';
import { OPTION_LETTERS } from '../../../content/questions/index.ts';

export type CandidateIntent = 'rephrase' | 'defer' | 'pushback' | 'unsure' | 'done';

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
 * redirects" can't match. A message that matches none gets buttons, which is why these lists can stay short.
 */
const INTENT_PATTERNS: readonly (readonly [CandidateIntent, RegExp])[] = [
  [
    'rephrase',
    /^(?:rephrase|reword|repeat|again|huh|what|what (?:mean|asking)\b.*|not (?:sure )?(?:understand|follow|get|what mean))$/,
  ],
  ['defer', /^(?:(?:come|get|circle|go) back|park|table|later)(?: later)?$/],
  ['unsure', /^(?:not (?:sure|know)|no (?:idea|clue)|idk|dunno|pass|skip)$/],
  [
    'done',
    /^(?:(?:no (?:more|other|further)|move|moving|go|good go|ahead|ready|done|all|enough|nothing(?: more| add)*|next|proceed|continue|get started)(?: |$))+$/,
  ],
];
/** Pushback comes with reasons, so only its first clause is matched. */
const PUSHBACK = /^(?:disagree|not agree|push back|wrong|incorrect|not (?:correct|true|fair))\b/;
/** A longer message is an answer, even if one of its sentences is a request. */
const MAX_REQUEST_WORDS = 25;

export const countWords = (text: string): number => text.split(/\s+/).filter(Boolean).length;

export function detectIntent(message: string): CandidateIntent | undefined {
  const [firstClause = ''] = message.trim().split(/[,.;:!?\n]/, 1);
  if (/^\W*(?:i|that|this|you)/i.test(firstClause) && PUSHBACK.test(normalizeRequest(firstClause)))
    return 'pushback';
  if (countWords(message) > MAX_REQUEST_WORDS) return undefined;
  const sentences = message.split(/[.;!?\n]/).map(normalizeRequest);
  return INTENT_PATTERNS.find(([, pattern]) => sentences.some((sentence) => pattern.test(sentence)))?.[0];
}

const LEAVING_WORD = /\b(?:skip|pass|next|mov(?:e|ing) on|go on|proceed|continue|back|park)\b/i;
const PROPOSAL = /\b(?:let['’]?s|(?:can|could|shall) (?:we|i)|like to|want to|ready to|please)\b/i;

/** Checks for an outright request to leave a question. Among other sentences, a bare “Skip it” may be a step of a design. */
export function asksToLeave(message: string): boolean {
  const sentences = message.split(/[.;!?\n]/).filter((sentence) => normalizeRequest(sentence) !== '');
  const requests = sentences.filter(detectIntent);
  return requests.some(
    (request) =>
      LEAVING_WORD.test(request) && (requests.length === sentences.length || PROPOSAL.test(request)),
  );
}

const READY_TO_ESTIMATE = [
  /^\W*(?:no|nope|that['’]?s it)\W*$/i,
  /(?:^|[.,!] |\bi think )(?:i(?:['’]?ve| have)?(?: got)?|that['’]?s) (?:what|all|everything) i need(?: for now)?(?:[.,!]|$)/im,
  /\b(?:let me|let['’]?s|i['’]ll|time to) (?:do|run|move on to|go to|get to) (?:[\w-]+ ){0,3}(?:numbers|math|estimat\w+)(?: now)?\W*$/i,
  /\blet['’]?s move on\W*$/i,
];

/** Checks whether the candidate has finished asking about the requirements, even if they also recap them at length. */
export const isReadyToEstimate = (message: string): boolean =>
  READY_TO_ESTIMATE.some((pattern) => pattern.test(message));

const LEAD_IN = String.raw`^\W*(?:(?:hmm+|um+|ok|okay|well|so|probably|maybe|definitely|obviously|clearly|i think|i guess|i believe|i'd say|it's|it is|that's|easy)\W+)*`;
/** A letter must stand apart from what follows, because "A cache in front…" does not choose option A. */
const LETTER = String.raw`[*("]*([a-e])[*)"]*(?=\s*(?:$|[.,:;!?)(\n–—]|-\s|(?:because|since|as|i think|i guess|probably|is (?:right|correct))\b))`;
const CHOICE_PATTERNS = [
  new RegExp(`${LEAD_IN}${LETTER}`, 'i'),
  new RegExp(
    String.raw`(?<!(?:n't|not|never) (?:\w+ ){0,2})\b(?:option|answer(?: is|:)?|go with|going with|pick|choose|say|guess)\s+${LETTER}`,
    'i',
  ),
  /^\W*\(?([a-e])\)/i,
  /\b(?:so|but|then|logically|probably|it's|[Ii]s it|be|is|leaves)[,:]? ([A-E])[.!?]?$/,
];

const normalize = (text: string): string => splitIntoLowercaseWords(text).join(' ');

const CLAUSE_BREAK =
  /[.,;:!](?:\s|$)|[\n–—]| - |\b(?:because|since)\b|(?<=^(?:yes|yeah|yep|no|nope)) (?=(?:it|the)\b)/i;
/** With one of these, a message may take its first words back, or be about the previous result. */
const SECOND_THOUGHT = /\?|, or\b|\b(?:but|unless|wait|actually|depends|makes sense|thanks)\b/i;

const normalizeName = (text: string): string =>
  normalize(text.replace(/\b(?:the|about|always)\b/gi, ''))
    .replace(/^(?:yeah|yep)$/, 'yes')
    .replace(/^nope$/, 'no');

/** An option such as “Yes, it recovers” or “`db` (postgres)” also goes by either of its halves. */
const listOptionNames = (text: string): string[] =>
  (/^(Yes|No), (.+)$/.exec(text) ?? /^(`.+`) \((.+)\)$/.exec(text) ?? [text]).map(normalizeName);

/** Returns the index of the option that a message opens with, unless the message also names another. */
function findNamedOption(message: string, options: readonly { readonly text: string }[]): number | undefined {
  if (SECOND_THOUGHT.test(message) || detectIntent(message)) return undefined;
  const clauses = message.replace(new RegExp(LEAD_IN, 'i'), '').split(CLAUSE_BREAK).map(normalizeName);
  const [named, ...others] = options
    .map(({ text }, index) => ({ index, names: listOptionNames(text).filter(Boolean) }))
    .filter(({ names }) => names.some((name) => clauses.includes(name)));
  return others.length === 0 && named?.names.includes(clauses[0] ?? '') ? named.index : undefined;
}

/**
 * Returns the index of the option that a message chooses, by its letter or by name. A paraphrase does not count,
 * because a misread answer would be a wrong verdict.
 */
export function parseChoice(
  message: string,
  { options }: { readonly options: readonly { readonly text: string }[] },
): number | undefined {
  const text = message.trim().replaceAll('’', "'");
  const letter = CHOICE_PATTERNS.map((pattern) => pattern.exec(text)?.[1]).find(Boolean);
  const isHedged = /\b[A-E](?:,| or| and|\/) ?[A-E]\b/.test(text.slice(0, 40));
  const index = letter && !isHedged ? OPTION_LETTERS.indexOf(letter.toUpperCase()) : -1;
  if (index >= 0 && index < options.length) return index;
  const repeated = options.findIndex((option) => normalize(option.text) === normalize(text));
  return repeated >= 0 ? repeated : findNamedOption(text, options);
}
