import type { DesignMistake, Verdict } from '@quorum/judge/verdict';
import { joinWithAnd } from '@quorum/util';
import { uniq } from 'es-toolkit';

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

/** Describes the clients, the scenario and its disturbances, each with the step after which it strikes. */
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
  // A story can have a failure of its own, such as a provider's outage, so the question never says that nothing fails.
  const isRace = disturbances.length === 0 && !summary?.isWrongAnswer;
  return [
    summary?.clients ?? introduceClients(counterexample),
    summary?.story ?? scenario,
    ...disturbances,
    isRace && 'The steps can happen in any order.',
  ]
    .filter(Boolean)
    .join(' ');
}

/** Says what the letters stand for in a problem that gives its clients no roles. */
function introduceClients(steps: Verdict['counterexample']): string | undefined {
  const clients = uniq(steps.flatMap(({ event }) => event?.client ?? [])).sort();
  if (clients.length === 0) return undefined;
  return `${joinWithAnd(clients)} ${clients.length > 1 ? 'are clients' : 'is a client'}.`;
}
