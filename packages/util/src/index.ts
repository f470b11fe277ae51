/** Small pure helpers that the simulator, the judge and the application share. */

export { listCodeBlocks } from './code-blocks.ts';
export {
  chooseTimeUnit,
  DAY_MS,
  getUnitSeconds,
  HOUR_MS,
  MINUTE_MS,
  pickTimeUnits,
  SECONDS_PER_DAY,
  SECONDS_PER_HOUR,
  WEEK_MS,
} from './durations.ts';
export { InvalidInputError } from './errors.ts';
export {
  formatApproximateDuration,
  formatCountWithNoun,
  formatDuration,
  formatMinutesAndSeconds,
  formatPercent,
  formatSecondsAsDuration,
  formatThousands,
  formatTimeLeft,
  formatTimeUntil,
  formatUsAsDuration,
  formatUsAsMs,
  formatUsAsSeconds,
  joinWithAnd,
  joinWithOr,
} from './format.ts';
export {
  getElementOrThrow,
  getOrThrow,
  isNonEmpty,
  type NonEmptyArray,
  requireDefined,
} from './invariants.ts';
export { escapeItalics, escapeMarkdown, stripMarkdown, unescapeMarkdown } from './markdown.ts';
export {
  formatDollars,
  formatFractionAsPercent,
  formatRequestRate,
  formatRoundedCount,
} from './quantities.ts';
export { normalizeNumerals } from './quantity/numbers.ts';
export { readLeadingNumber, readQuantity } from './quantity/read.ts';
export { describeReadings, formatQuantity, type QuantityOptions } from './quantity/result.ts';
export { readSetting } from './quantity/setting.ts';
export {
  capitalize,
  computeEditDistance,
  findClosestMatch,
  formatTruncatedInlineCode,
  normalizeText,
  parseChoice,
  splitIntoLowercaseWords,
  splitNameAndLearnerId,
  toSectionId,
  trimLoneSurrogate,
  truncate,
  truncateAtWord,
  tryParseJson,
} from './text.ts';
