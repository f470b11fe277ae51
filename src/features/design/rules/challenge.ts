import type { DesignMistake, Verdict } from '@quorum/judge/verdict';

const FAULT_QUESTIONS: Partial<Record<DesignMistake, string>> = {
  'lost-server':
    'Any one of your servers can fail at the peak. Which would hurt most, and what happens then?',
  outage:
    'Something that you depend on is down for a while. What happens to the requests, then and afterward?',
  'cold-cache': 'Your cache restarts empty at the peak. What happens next?',
};

/**
 * Turns a rejection into the open question that an interviewer would ask, in Markdown. It gives the situation from the
 * counterexample and the requirement at stake, and leaves out the result. Any other verdict has no question.
 *
 * @param designText The question may quote a line of it, so it is empty if the candidate hasn't seen it.
 */
export function formatChallenge(verdict: Verdict, designText: string): string | undefined {
  const { requirement, mistake, test, counterexample } = verdict;
  if (verdict.verdict !== 'rejected') return undefined;
  const { line = 0 } = counterexample.find(({ cause }) => cause) ?? {};
  const source = designText.split('\n')[line - 1]?.trim().replaceAll('`', '');
  const pointer = source ? `Look at \`${source}\`. ` : '';
  const question =
    test === 'Races'
      ? `${describeRace(verdict)} Walk me through what happens.`
      : test === 'Paths'
        ? `${pointer}Follow each request through. Where does its data come from, and where does it end up?`
        : ((mistake && FAULT_QUESTIONS[mistake]) ??
          `${pointer}At the peak load, which limit do you reach first?`);
  return requirement ? `${question} Can you still promise this?\n> ${requirement}` : question;
}

/** Describes the scenario and its disturbances, each with the step after which it strikes. */
function describeRace({ scenario = '', summary, counterexample }: Verdict): string {
  const disturbances = counterexample.flatMap(({ event, text, isDecisive }, index) => {
    const isPause = event?.isDelay && isDecisive;
    if (event?.kind !== 'fault' && !isPause) return [];
    const previous = counterexample[index - 1]?.event;
    const isWork = previous && ['read', 'write', 'send', 'call'].includes(previous.kind);
    return isWork
      ? `Right after \`${previous.label}\`, ${text.replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase())}`
      : text;
  });
  // A wrong answer needs no overlap, but its story may still have requests that come at once, so their order is left out.
  const calm = summary?.isWrongAnswer
    ? 'Nothing fails.'
    : 'Nothing fails, but the steps can happen in any order.';
  return [summary?.story ?? scenario, ...(disturbances.length > 0 ? disturbances : [calm])].join(' ');
}
