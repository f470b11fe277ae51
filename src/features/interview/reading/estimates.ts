/** Checks a candidate's numbers against the problem's figures and their own stated assumptions. */
import {
  type ExpectedEstimate,
  evaluateFormula,
  type Figure,
  listFormulaFigures,
  type Problem,
  type QuantityUnit,
} from '../../../content/problems/index.ts';
import { tokenizeWords } from '../../../content/questions/index.ts';
import {
  findQuantities,
  type Measurement,
  type QuantityMention,
  type StemmedText,
  toSeconds,
} from './quantities.ts';

export interface CorrectEstimate {
  /** The rubric point's id, and the estimate's position within that point. */
  readonly pointId: string;
  readonly estimateIndex: number;
  readonly name: string;
  /** The whole sentence that contains the number. */
  readonly quote: string;
}

/** A result within this factor of the expected value is right, because estimates round at every step. */
const RIGHT_FACTOR = 1.4;
/** A result is wrong only if it is off by at least this factor. */
const WRONG_FACTOR = 2;
/** Two numbers within this factor are the same number, written with different precision. */
const SAME_FACTOR = 1.05;
/** Only the latest assumptions about a figure count, so that listing many doesn't make every result right. */
const MAX_ASSUMPTIONS = 2;
/** A candidate who offers more wrong values than this for one estimate is guessing. */
const MAX_WRONG_VALUES = 1;
/** This many quantities on each side of a number are its context. */
const NEIGHBORS = 3;
/** A clause this short, such as "maybe 100 boxes", can only be an answer. */
const MAX_TERSE_WORDS = 4;
/** These numbers convert between units, so using one is not an assumption. */
const CONVERSIONS = [1, 8, 12, 24, 30, 60, 365, 1000, 1440, 3600, 86_400, 1e5, 2.5e6, 2.6e6, 3e7, 3.15e7];

const PEAK = /\b(?:peaks?|spikes?|bursts?|rush|busiest|evening)\b/i;
const AVERAGE = /\b(?:average|avg|mean)\b/i;
const MARGIN =
  /(?<!before |without |no )\b(?:headroom|spares?|margin|overhead|redundan|replica|compress|safe)/i;
const CONTRAST = /^(?:not|compared|instead of|rather than)\b/i;
const ASSUMPTION = /\b(?:assum|suppos|if\b|let['’]?s say)/i;
const QUESTION_START = /(?:^|, )(?:do|does|is|are|should|shall|can|may|would|what|how|which|why)\b/i;
const UNPUNCTUATED_QUESTION = /^(?:do|does|are|should|shall|can) (?:i|we|you|that|this|the)\b/i;
const TENTATIVE_ANSWER = /^(?:is it|would it be|how about|what about) (?!ok|fine|fair|safe)/i;

function parseUnit(unit: QuantityUnit): Omit<Measurement, 'value'> {
  const kind = (['bytes', 'dollars', 'share', 'seconds'] as const).find((one) => unit.startsWith(one));
  return { kind: kind ?? 'number', periodSeconds: findPeriod(unit) };
}

function findPeriod(text: string): number | undefined {
  const unit = /\bper (second|minute|hour|day|month|year)\b/.exec(text)?.[1];
  return unit === undefined ? undefined : toSeconds(unit);
}

const toMeasure = ({ unit, value }: Figure): Measurement => ({ ...parseUnit(unit), value });
const listStems = (text: string) => tokenizeWords(text).map(({ stem }) => stem);
const getRatio = (a: number, b: number) => Math.max(a / b, b / a);

/** An expected estimate, prepared for comparison with what the candidate wrote. */
interface EstimateMatchTarget extends Omit<Measurement, 'value'> {
  readonly estimate: ExpectedEstimate;
  /** The result from the problem's figures, followed by those from the candidate's assumptions. */
  readonly values: readonly number[];
  /** The stems of each keyword. */
  readonly keywords: readonly (readonly string[])[];
  readonly figures: readonly Measurement[];
  readonly assumptions: readonly QuantityMention[];
}

function buildTarget(
  estimate: ExpectedEstimate,
  { factSheet: { figures } }: Problem,
  current: readonly QuantityMention[],
  earlier: readonly QuantityMention[],
): EstimateMatchTarget {
  let scenarios = [figures];
  const names = listFormulaFigures(estimate.formula);
  const used = Object.entries(figures).filter(([name]) => names.includes(name));
  const assumptions = used.flatMap(([name, figure]) => {
    const stated = findAssumptions(figure, current, earlier);
    scenarios = scenarios.flatMap((scenario) => [
      scenario,
      ...stated.map(({ value }) => ({ ...scenario, [name]: { ...figure, value } })),
    ]);
    return stated;
  });
  const { kind, periodSeconds } = parseUnit(estimate.unit);
  return {
    estimate,
    kind,
    // An amount such as "storage per year" has its period in its name rather than in its unit.
    periodSeconds: periodSeconds ?? findPeriod(estimate.name),
    values: scenarios.map((scenario) => evaluateFormula(estimate.formula, scenario)),
    keywords: estimate.keywords.map(listStems),
    figures: used.map(([, figure]) => toMeasure(figure)),
    assumptions,
  };
}

/** Finds the values that the candidate chose for a figure, within the range that the problem allows. */
function findAssumptions(
  figure: Figure,
  current: readonly QuantityMention[],
  earlier: readonly QuantityMention[],
) {
  if (!figure.range) return [];
  const [min, max] = figure.range;
  const { kind, periodSeconds, value: given } = toMeasure(figure);
  const topic = tokenizeWords(figure.text)
    .filter(
      ({ normalized, values }) =>
        !values && normalized.length > 3 && !/^(?:about|each|their|that)$/.test(normalized),
    )
    .map(({ stem }) => stem);
  const isPossible = (one: QuantityMention) =>
    one.kind === kind &&
    (one.periodSeconds === undefined || one.periodSeconds === periodSeconds) &&
    one.value >= min &&
    one.value <= max &&
    one.value !== given &&
    !one.isGuess;
  const isOnTopic = ({ clause }: QuantityMention) => topic.some((stem) => clause.stems.has(stem));
  // A small plain number could be anything, so it needs the figure's words or a place in a calculation.
  const isDistinctive = (one: QuantityMention) =>
    kind !== 'number' || one.role === 'operand' || one.value >= 1000;
  return [
    ...earlier.filter((one) => isPossible(one) && isOnTopic(one)),
    ...current.filter((one) => isPossible(one) && (isOnTopic(one) || isDistinctive(one))),
  ].slice(-MAX_ASSUMPTIONS);
}

/** Converts a quantity to the target's period. Returns undefined if it measures something else. */
function convert(
  { kind, value, periodSeconds }: Measurement,
  target: EstimateMatchTarget,
): number | undefined {
  if (kind !== target.kind) return undefined;
  if (periodSeconds === undefined) return value;
  if (target.periodSeconds !== undefined) return (value * target.periodSeconds) / periodSeconds;
  // A total such as five years of storage may be written with its time span, but never as a rate.
  return kind !== 'number' && periodSeconds > toSeconds('year') ? value : undefined;
}

/** Returns the factor by which a quantity differs from the nearest acceptable value. */
function measureError(quantity: Measurement, target: EstimateMatchTarget): number {
  const value = convert(quantity, target) ?? Number.POSITIVE_INFINITY;
  return Math.min(...target.values.map((expected) => getRatio(value, expected)));
}

const isSameMeasure = (quantity: Measurement, given: Measurement) =>
  quantity.kind === given.kind &&
  (quantity.periodSeconds === undefined || quantity.periodSeconds === given.periodSeconds) &&
  getRatio(quantity.value, given.value) <= SAME_FACTOR;

/** Returns a test for numbers that merely repeat a figure or a rate from the fact sheet. */
function createRepetitionTest({
  factSheet: { figures, facts },
}: Problem): (quantity: QuantityMention) => boolean {
  const givens = Object.values(figures).flatMap((one) => [toMeasure(one), ...findQuantities(one.text)]);
  const rates = facts.flatMap(({ answer }) => findQuantities(answer));
  return (quantity) =>
    // A calculation may happen to arrive at the same number as a figure.
    !(quantity.role === 'result' && /[×÷]/.test(quantity.clause.text)) &&
    (givens.some((given) => isSameMeasure(quantity, given)) ||
      (quantity.periodSeconds !== undefined && rates.some((rate) => isSameMeasure(quantity, rate))));
}

const hasKeyword = (passage: StemmedText | undefined, { keywords }: EstimateMatchTarget) =>
  keywords.some((stems) => stems.every((stem) => passage?.stems.has(stem)));

const isPeak = ({ estimate }: EstimateMatchTarget) => PEAK.test(estimate.name);

/** Whether the candidate calls a number the peak when the estimate is the average, or the reverse. */
function isOtherLoad(
  { clause: { text } }: QuantityMention,
  { estimate: { name, question } }: EstimateMatchTarget,
): boolean {
  if (PEAK.test(text) === AVERAGE.test(text)) return false;
  const wanted = `${name} ${question}`;
  return PEAK.test(text) ? AVERAGE.test(wanted) && !PEAK.test(name) : PEAK.test(name);
}

/** Whether a quantity has the form of the target's result, judging without the question for context. */
function hasTargetForm(
  quantity: QuantityMention,
  target: EstimateMatchTarget,
  neighbors: readonly QuantityMention[],
): boolean {
  const { kind, periodSeconds, role, noun, clause, value, isPerItem } = quantity;
  if (convert(quantity, target) === undefined || isOtherLoad(quantity, target)) return false;
  if (periodSeconds !== undefined) {
    if (periodSeconds === target.periodSeconds) return true;
    // A bandwidth is not an amount of storage or the reverse, and a daily total is not a peak.
    if (kind === 'bytes') return periodSeconds !== 1 && target.periodSeconds !== 1;
    return !isPeak(target) && hasKeyword(clause, target);
  }
  if (kind !== 'number') return target.periodSeconds !== 1;
  if (role === 'operand') return false;
  if (target.periodSeconds !== undefined) {
    // A list states "per second" only once: at its start, or at its end if each item is named.
    const list = hasKeyword(noun, target) ? neighbors : neighbors.slice(0, neighbors.indexOf(quantity));
    return role === 'result' || list.some((one) => one.periodSeconds === target.periodSeconds);
  }
  return !isPerItem && (hasKeyword(noun, target) || role === 'result' || value >= 1000);
}

/**
 * Picks the targets that a quantity is about. The nearest keyword decides, so that "4,000 writes and 40 reads"
 * doesn't pass for the reverse. Where no keyword objects, the unit or the figures beside it can decide instead.
 */
function findSubjects(
  quantity: QuantityMention,
  targets: readonly EstimateMatchTarget[],
  neighbors: readonly QuantityMention[],
): EstimateMatchTarget[] {
  const { noun, clause, sentence, previousSentence, kind, periodSeconds, role } = quantity;
  const nearest = [noun, clause, sentence, previousSentence].find((passage) =>
    targets.some((target) => hasKeyword(passage, target)),
  );
  return targets.filter((target) => {
    // The keywords of a peak say when rather than what, so they need not be the nearest.
    if (hasKeyword(nearest, target) || (isPeak(target) && hasKeyword(clause, target))) return true;
    const isNamedOtherwise = (passage: StemmedText) =>
      targets.some(
        (other) =>
          other.periodSeconds === target.periodSeconds && !isPeak(other) && hasKeyword(passage, other),
      );
    const figures = neighbors.filter(
      (one) => one.sentence === sentence && target.figures.some((figure) => isSameMeasure(one, figure)),
    );
    if (role === 'result' && figures.some((one) => one.clause === clause && one.role === 'operand'))
      return !isNamedOtherwise(noun);
    if (periodSeconds === undefined || periodSeconds !== target.periodSeconds || isPeak(target)) return false;
    return (kind !== 'number' || figures.length > 0) && !isNamedOtherwise(sentence);
  });
}

/**
 * Finds the expected estimates that a message gets right without having been asked for them. A number needs
 * the right unit, a keyword nearby and the right value. A miss costs little, because the interviewer then asks.
 *
 * @param earlierText What the candidate wrote before, which may state their assumptions.
 */
export function findCorrectEstimates(message: string, problem: Problem, earlierText = ''): CorrectEstimate[] {
  const quantities = findQuantities(message);
  if (quantities.length === 0) return [];
  const earlier = findQuantities(earlierText);
  const isRepetition = createRepetitionTest(problem);
  const targets = problem.rubric.points.flatMap(({ id, estimates }) =>
    estimates.map((one, index) => ({ ...buildTarget(one, problem, quantities, earlier), point: id, index })),
  );

  const claims = quantities.flatMap((quantity, i) => {
    if (isRepetition(quantity)) return [];
    const neighbors = quantities
      .slice(Math.max(0, i - NEIGHBORS), i + NEIGHBORS + 1)
      .filter(({ sentence }) => sentence === quantity.sentence || sentence === quantity.previousSentence);
    const fitting = targets.filter((target) => hasTargetForm(quantity, target, neighbors));
    const subjects = findSubjects(quantity, fitting, neighbors);
    const matches = subjects
      .filter((target) => !quantity.isGuess && measureError(quantity, target) <= RIGHT_FACTOR)
      .sort((a, b) => measureError(quantity, a) - measureError(quantity, b));
    // A number earns one estimate at most.
    const match = matches.find(({ periodSeconds }) => periodSeconds === quantity.periodSeconds) ?? matches[0];
    return { quantity, subjects, match };
  });

  return targets.flatMap((target) => {
    const { point, index, estimate } = target;
    const right = claims.find(({ match }) => match === target)?.quantity;
    if (!right) return [];
    const wrong = claims.filter(
      ({ quantity, subjects, match }) =>
        !match && subjects.includes(target) && isRival(quantity, right, target),
    );
    if (wrong.length > MAX_WRONG_VALUES) return [];
    return { pointId: point, estimateIndex: index, name: estimate.name, quote: right.sentence.text };
  });
}

/** Whether a quantity competes with another, instead of being an input or a different thing. */
function isRival(quantity: QuantityMention, other: QuantityMention, target: EstimateMatchTarget): boolean {
  const { noun, role, periodSeconds } = quantity;
  const isInput = role === 'operand' || target.assumptions.includes(quantity);
  return (
    (!isInput || other.role === 'operand') &&
    !isAdjusted(quantity, target) &&
    (periodSeconds === undefined ||
      other.periodSeconds === undefined ||
      periodSeconds === other.periodSeconds) &&
    (noun.text === '' || noun.text === other.noun.text || hasKeyword(noun, target))
  );
}

/** Whether the candidate says that a number includes something that the estimate doesn't, such as headroom. */
function isAdjusted(quantity: QuantityMention, target: EstimateMatchTarget): boolean {
  const { name, question } = target.estimate;
  const { text } = quantity.clause;
  return (
    isOtherLoad(quantity, target) ||
    (PEAK.test(text) && !AVERAGE.test(text) && !PEAK.test(`${name} ${question}`)) ||
    (MARGIN.test(text) && !MARGIN.test(name))
  );
}

/**
 * Grades the answer to an estimate's own question. Returns undefined if the message has no number for it, which
 * includes a size without a unit. The result is `undetermined` if the number is neither close nor far off, if
 * there are several guesses, or if the candidate's own assumptions explain the difference.
 *
 * @param earlierText What the candidate wrote before, which may state their assumptions.
 */
export function checkEstimateAnswer(
  message: string,
  estimate: ExpectedEstimate,
  problem: Problem,
  earlierText = '',
): 'right' | 'wrong' | 'undetermined' | undefined {
  const quantities = findQuantities(message);
  const earlier = findQuantities(earlierText);
  const target = buildTarget(estimate, problem, quantities, earlier);
  const isRepetition = createRepetitionTest(problem);
  const results = findResults(quantities, target, isRepetition);
  const final = results.at(-1);
  if (!final) return undefined;

  const errors = results.map((result) => measureError(result, target));
  const isSettled = !final.isGuess && (final.role === 'result' || Math.max(...errors) < WRONG_FACTOR);
  if (isSettled && measureError(final, target) <= RIGHT_FACTOR && !isOtherLoad(final, target)) return 'right';
  if (Math.min(...errors) < WRONG_FACTOR || isAdjusted(final, target)) return 'undetermined';

  const resultValues = new Set(results.map(({ value }) => value));
  const inputs = [
    ...earlier.filter(({ clause }) => ASSUMPTION.test(clause.text)),
    ...quantities.filter(({ role, value }) => role !== 'result' && !resultValues.has(value)),
  ].filter((one) => !isRepetition(one));
  return mayFollowFrom(inputs, final, target) ? 'undetermined' : 'wrong';
}

/** Whether inputs that the problem doesn't have may explain why a result is far from the expected value. */
function mayFollowFrom(
  inputs: readonly QuantityMention[],
  result: QuantityMention,
  target: EstimateMatchTarget,
): boolean {
  const steps = findQuantities(target.estimate.calculation).filter(({ role }) => role !== 'result');
  const standard = [...steps, ...target.figures];
  const own = inputs.filter(
    (one) =>
      !standard.some((input) => isSameMeasure(one, input)) &&
      (one.kind === 'bytes' ||
        ![one.value, one.value / toSeconds('day')].some((n) => CONVERSIONS.includes(n))),
  );
  // With several unknown inputs, there are too many ways to combine them to rule anything out.
  if (own.filter(({ sentence }) => sentence === result.sentence).length > 1) return true;
  const error = getRatio(convert(result, target) ?? 0, target.values[0] ?? 0);
  return own.some(({ kind, value, role }) =>
    [
      ...(role === 'operand' || kind === 'share' ? [1] : []),
      ...standard.filter((input) => input.kind === kind).map((input) => input.value),
    ].some((replaced) => getRatio(getRatio(value, replaced), error) <= RIGHT_FACTOR),
  );
}

const isClarifyingQuestion = ({ text }: StemmedText) =>
  UNPUNCTUATED_QUESTION.test(text) ||
  (text.endsWith('?') && !TENTATIVE_ANSWER.test(text) && QUESTION_START.test(text));

/** Gives a bare number the unit that the question asks for. A size without a unit stays ambiguous. */
function applyAskedUnit(
  quantities: readonly QuantityMention[],
  { kind, estimate }: EstimateMatchTarget,
): readonly QuantityMention[] {
  const unit = kind === 'dollars' ? kind : /how many (\w+)/i.exec(estimate.question)?.[1];
  const [asked] = findQuantities(`1 ${unit ?? ''}`);
  if (asked?.kind !== kind || quantities.some((one) => one.kind === kind && one.role === 'result'))
    return quantities;
  return quantities.map((one) =>
    one.kind === 'number' && one.noun.text === '' ? { ...one, kind, value: one.value * asked.value } : one,
  );
}

/** Returns the quantities that may answer the target's question, without the inputs and the asides. */
function findResults(
  quantities: readonly QuantityMention[],
  target: EstimateMatchTarget,
  isRepetition: (quantity: QuantityMention) => boolean,
): QuantityMention[] {
  const sentences = [...new Set(quantities.map(({ sentence }) => sentence))];
  const questions = new Set(sentences.filter(isClarifyingQuestion));
  const isPerItemAsked = /\b(?:each|one|per (?!second|minute|hour|day|month|year))/.test(
    target.estimate.question,
  );
  const questionStems = listStems(target.estimate.question);
  const isNamedResult = ({ noun }: QuantityMention) =>
    noun.text === '' || hasKeyword(noun, target) || questionStems.some((stem) => noun.stems.has(stem));
  const isRecognizable = (one: QuantityMention) =>
    isNamedResult(one) || one.kind !== 'number' || one.periodSeconds !== undefined || one.role === 'result';
  const isTerse = ({ clause }: QuantityMention) => clause.stems.size <= MAX_TERSE_WORDS;
  // A lone number is the answer even if it happens to equal a figure.
  const isLoneAnswer = (one: QuantityMention) =>
    quantities.length === 1 &&
    (one.periodSeconds ?? target.periodSeconds) === target.periodSeconds &&
    isNamedResult(one) &&
    isTerse(one);
  // The fact sheet may state the result itself, which is still the right answer.
  const isExact = (one: QuantityMention) =>
    one.periodSeconds === target.periodSeconds && measureError(one, target) <= SAME_FACTOR;
  const isInput = (one: QuantityMention) =>
    (isRepetition(one) && !isExact(one)) || (one.role !== 'result' && target.assumptions.includes(one));

  let results = applyAskedUnit(quantities, target).filter(
    (one) =>
      convert(one, target) !== undefined &&
      !questions.has(one.sentence) &&
      one.role !== 'operand' &&
      (isRecognizable(one) || isTerse(one)) &&
      (isPerItemAsked || !one.isPerItem || (one.role === 'result' && one.periodSeconds !== undefined)) &&
      (isLoneAnswer(one) || !isInput(one)) &&
      // "One" is more often a pronoun than an answer.
      (one.value !== 1 || (one.noun.text !== '' && isNamedResult(one)) || one.clause.text === '1'),
  );
  const prefer = (test: (quantity: QuantityMention) => boolean) => {
    if (results.some(test)) results = results.filter(test);
  };
  prefer((one) => !isAdjusted(one, target) && !CONTRAST.test(one.clause.text));
  prefer((one) => (one.periodSeconds ?? target.periodSeconds) === target.periodSeconds);
  prefer(isRecognizable);
  prefer((one) => one.periodSeconds === target.periodSeconds || one.role === 'result' || isTerse(one));
  return results;
}
