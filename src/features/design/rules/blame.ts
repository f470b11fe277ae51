/** Reads from a verdict whether a race broke the design, and where. */
import type { Verdict } from '@quorum/judge/verdict';
import { compact } from 'es-toolkit';

export const isRace = ({ verdict, test }: Verdict): boolean => verdict === 'rejected' && test === 'Races';

/** Lists the lines that the judge blames: the likeliest mistake, where it does its harm, and then any others. */
export function listBlamedLines({ counterexample }: Verdict): number[] {
  const step = counterexample.find(({ cause }) => cause);
  const [likeliest, ...others] = step?.citedLines ?? [];
  return compact([likeliest, step?.line, ...others]);
}
