/** Parsers for the settings that a user types. */
import { UserError, unwrapOrThrow } from '../../../../bot/command.ts';
import { ALL_DAYS_OF_WEEK, parseTimeOfDay, parseWeekdays } from '../../../../lib/time/parse-and-format.ts';

export const OFF_KEYWORD_PATTERN = /^(off|none|no|never|stop|-)$/i;

export interface LearnerSettingsInput {
  readonly timezone?: string | undefined;
  readonly remind?: string | undefined;
  readonly public?: boolean | undefined;
  readonly interview?: string | undefined;
  readonly easy?: string | undefined;
  readonly daily?: string | undefined;
  readonly ends?: string | undefined;
  readonly rest?: string | undefined;
  readonly holidays?: string | undefined;
  readonly limit?: string | undefined;
}

export type ScheduleTimeSetting =
  | 'off'
  | { readonly minuteOfDay: number; readonly weekdays?: readonly number[] };

/**
 * Parses a value such as `08:30`, `mon-fri 08:30` or `off`.
 * @throws UserError if the value is invalid.
 */
export function parseScheduleTime(input: string): ScheduleTimeSetting {
  const trimmed = input.trim();
  if (OFF_KEYWORD_PATTERN.test(trimmed)) return 'off';
  const [, days = '', time = trimmed] =
    /^(.*?)\s*(\d{1,2}(?:[:.h]\d{2})?\s*(?:am|pm|a\.m\.|p\.m\.)?|noon)$/i.exec(trimmed) ?? [];
  const minuteOfDay = parseTimeOfDay(time);
  if (typeof minuteOfDay === 'string') throw new UserError(`${minuteOfDay} Use \`off\` to turn it off.`);
  if (days.trim() === '') return { minuteOfDay };
  return { minuteOfDay, weekdays: unwrapOrThrow(parseWeekdays(days)) };
}

export function parseWeekdaySubset(input: string, dayDescription: string): readonly number[] {
  if (OFF_KEYWORD_PATTERN.test(input.trim()) || input.trim() === '') return [];
  const days = unwrapOrThrow(parseWeekdays(input));
  if (days.length === ALL_DAYS_OF_WEEK.length)
    throw new UserError(
      `You can’t make every day ${dayDescription}. Choose up to six days, such as \`sat sun\`.`,
    );
  return [...days].sort((a, b) => a - b);
}
