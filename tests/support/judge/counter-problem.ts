/** A small problem, and a design for it with a path that takes three clients, so that only the random runs reach it. */
import { parseProblem } from '@quorum/judge/problem-text';

const COUNTER_PROBLEM_TEXT = `
data counters (counter)
operation add (add_id, counter): identified by add_id
operation total (counter): returns a number
when nothing fails "Every addition is counted."
  for each total, in the end: reply = (select count(*) from add with the same counter)`;

export const COUNTER_PROBLEM = parseProblem(COUNTER_PROBLEM_TEXT).problem!.specification;

export const INCREMENT = 'update counters set n = n + 1 where counter = :counter';

/** @param rarePath What `add` does after losing twice, which starts on line 12. More flows and tables can follow it. */
export const createCounterDesign = (
  rarePath: string,
): string => `table counters in postgres, key (counter), starts with (:counter, n = 0)
on total:
  select n from counters where counter = :counter
  return :n
steps attempt:
  select n as seen from counters where counter = :counter
  update counters set n = :seen + 1 where counter = :counter and n = :seen
  if found: return ok
on add:
  run attempt
  run attempt
  ${rarePath}`;
