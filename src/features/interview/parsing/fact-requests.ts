/** Splits a message from Requirements or Ask into the parts that may each ask for a fact. */

import { countWords, splitSentences } from '../../../content/questions/index.ts';

export interface FactRequest {
  readonly quote: string;
  /** A question gets a reply even if no fact answers it. Anything else is a remark, which is then ignored. */
  readonly isQuestion: boolean;
}

const QUESTION_WORD = String.raw`(?:how|wh?at|which|who|where|when|why|is|are|do|does|did|can|could|should|shall|will|would|must|may|any)(?:['’]?s)?\b(?!['’]t)`;
const LEAD_IN = String.raw`(?:(?:ok|okay|so|and|also|but|then|first|next|sorry|wait|hmm+|um+|btw|roughly|about)\W+){0,4}`;
const STARTS_AS_QUESTION = new RegExp(String.raw`^\W*${LEAD_IN}${QUESTION_WORD}`, 'i');
const NEXT_QUESTION = new RegExp(`(?:[,;] (?:and |also )?| and )(?=${QUESTION_WORD})`, 'i');
const ENDS_AS_QUESTION = /\?[?!)"”*_]{0,5}$/;
/** These introduce an assumption or an indirect question. */
const REMARK_CUE =
  /\b(?:assum|presum|suppos|guess|wonder|curious|let['’]?s say|(?:tell|give|remind) me|to (?:know|understand|confirm|clarify))/i;
/** What follows this complaint is a question, although it has no question mark. */
const OMISSION =
  /\byou (?:(?:did|have)(?:n['’]?t| not)|never) (?:say|said|mention(?:ed)?|(?:tell|told|give|given|gave) me) (.+)/i;
const FIRST_PERSON = /^(?:i|we|let)\b/i;
/** A candidate who asks this wants reassurance rather than a fact. */
const CONFIRMATION =
  /^\W*(?:(?:does|did|is|was|would) (?:that|this) (?:all )?(?:makes? sense|sound \w+|work|help|answer .*|ok|okay|right|correct|fine|fair|clear|enough|reasonable|what you .*)(?: (?:with|to|for) you| so far)?|makes? sense|sounds? good|right|ok|okay|agreed?|do you agree|what do you think|am i .*|(?:should|shall|can) i (?:go on|continue|keep going|go deeper|elaborate|ask).*)\W*$/i;

/** A note this short, such as "latency target", is a request even though it is not a sentence. */
const MAX_NOTE_WORDS = 8;
const MAX_LIST_ITEM_WORDS = 3;
/** This bounds both the work and the length of the reply. */
const MAX_REQUESTS = 30;

/** A question needs no question mark, and notes and stated assumptions count as remarks. */
export function findFactRequests(message: string): FactRequest[] {
  const requests = splitSentences(message)
    .flatMap(toRequest)
    .flatMap(splitCompoundQuestion)
    .filter(({ quote }) => !CONFIRMATION.test(quote));
  // A long preamble must not crowd out the questions that follow it.
  const kept = requests
    .toSorted((a, b) => Number(b.isQuestion) - Number(a.isQuestion))
    .slice(0, MAX_REQUESTS);
  return requests.filter((request) => kept.includes(request));
}

/** The period tells “When a guest pays, I capture the charge.” from a question that lacks its mark. */
const isWordedAsQuestion = (sentence: string): boolean =>
  ENDS_AS_QUESTION.test(sentence) || (STARTS_AS_QUESTION.test(sentence) && !sentence.endsWith('.'));

function toRequest(quote: string): FactRequest | [] {
  const omitted = OMISSION.exec(quote)?.[1];
  if (omitted) return { quote: omitted, isQuestion: true };
  const startsAsQuestion = STARTS_AS_QUESTION.test(quote);
  const isQuestion = isWordedAsQuestion(quote);
  // A hasty question has no final punctuation, and its question word can be anywhere.
  const isHasty = countWords(quote) <= MAX_NOTE_WORDS || /\w$/.test(quote);
  // A note with a figure in it uses a fact instead of asking for one.
  const isNote = isHasty && !FIRST_PERSON.test(quote) && !/\b\d/.test(quote);
  return isQuestion || isNote || startsAsQuestion || REMARK_CUE.test(quote) ? { quote, isQuestion } : [];
}

/**
 * Splits "How many users, and what QPS?" but not "When the store is down, do we reject requests?" The later items
 * of a list, as in "What about latency and availability?", become remarks.
 */
function splitCompoundQuestion(request: FactRequest): FactRequest[] {
  if (!STARTS_AS_QUESTION.test(request.quote) || /^(?:when|what if)\b/i.test(request.quote)) return [request];
  const parts = request.quote.split(NEXT_QUESTION);
  return parts
    .filter((part) => parts.length === 1 || countWords(part) > 1)
    .flatMap((quote) => [
      { ...request, quote },
      ...quote
        .split(/,? and |, /)
        .slice(1)
        .filter((item) => countWords(item) <= MAX_LIST_ITEM_WORDS)
        .map((item) => ({ quote: item, isQuestion: false })),
    ]);
}
