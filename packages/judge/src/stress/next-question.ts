/** Ends an accepted verdict as an interviewer would: with the question that the design leaves open. */

import { estimateDemand } from '../capacity/demand.ts';
import { testCapacity } from '../capacity/index.ts';
import { getCatalog } from '../catalog/index.ts';
import type { Specification } from '../problem/specification.ts';
import { MAX_TRAFFIC, type NextQuestion, type Verdict } from '../verdict/index.ts';
import { sampleDesign } from './index.ts';
import { TRAFFIC_STOPS } from './report.ts';

/** A question asks for this many times what the design carries, so that the overload is plain in the stress test. */
const GROWTH = 1.5;

/** Interviewers usually ask about ten times the traffic. */
const BILL_TRAFFIC = 10;

function findCentralQuestion(specification: Specification): NextQuestion | undefined {
  const { deepDives = [], followUps = [] } = specification.original ?? specification;
  const central = deepDives.find(({ isCentral }) => isCentral);
  if (!central) return undefined;
  const { question: text, coverage } = central;
  const followUp = followUps.findIndex(({ name }) => name === central.followUp) + 1;
  const current = specification.followUpNumber ?? 0;
  if (followUp > current) return { text, coverage: 'not judged', followUp };
  // Asking what this follow-up or an earlier one is about would send the learner back to it.
  return coverage === 'judged' || followUp > 0 ? undefined : { text, coverage };
}

function askAboutGrowth({ headroom, monthlyCost }: Verdict): NextQuestion | undefined {
  if (monthlyCost === null) return undefined;
  const limit = headroom?.next === undefined ? headroom : headroom.next;
  if (!limit) {
    const text = `What would cost the most at ${BILL_TRAFFIC} times the peak, and how would you make it cheaper?`;
    return { text, traffic: BILL_TRAFFIC };
  }
  const traffic = TRAFFIC_STOPS.find((stop) => stop >= GROWTH * limit.factor) ?? MAX_TRAFFIC;
  return { text: `What would you change to carry ${traffic} times the peak?`, traffic };
}

function priceDesign(specification: Specification, text: string): number {
  const { program, lineage, visits } = sampleDesign(specification, text);
  const catalog = getCatalog();
  return testCapacity(program, estimateDemand(program, lineage, visits, catalog), catalog).monthlyCost ?? 0;
}

/**
 * Adds `nextQuestion` and `lowestListedCost` to an accepted verdict, and returns any other as it is. The question is the
 * problem's central one, unless that was judged in full or its follow-up has been reached.
 * Otherwise it is about more traffic, or about the bill.
 *
 * @param listedDesigns The problem's right designs, if it lists any. They are only priced, which takes milliseconds.
 * @throws InvalidInputError if one of them has mistakes or fails the Paths test.
 * @example
 * const { nextQuestion } = addNextQuestion(payments, judgeDesign(payments, text));
 */
export function addNextQuestion(
  specification: Specification,
  verdict: Verdict,
  listedDesigns: readonly { readonly text: string }[] = [],
): Verdict {
  if (verdict.verdict !== 'accepted') return verdict;
  const nextQuestion = findCentralQuestion(specification) ?? askAboutGrowth(verdict);
  const costs =
    verdict.monthlyCost === null ? [] : listedDesigns.map(({ text }) => priceDesign(specification, text));
  return {
    ...verdict,
    ...(costs.length > 0 && { lowestListedCost: Math.min(...costs) }),
    ...(nextQuestion && { nextQuestion }),
  };
}
