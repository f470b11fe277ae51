import type { QuestionGenerator, SimulationRun, TraceEventOfKind } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { formatCentsAsEuros } from './domain.ts';
import { findEvents } from './event-data.ts';
import type { EventSourcingParams } from './params.ts';
import { BALANCE_PROJECTION_NODE } from './protocol.ts';

type TraceEventOf<K extends 'sample' | 'invoke' | 'return'> = TraceEventOfKind<K>;

const getBalanceAt = (
  run: SimulationRun<EventSourcingParams>,
  series: string,
  at: number,
): number | undefined =>
  run.events.findLast(
    (e): e is TraceEventOf<'sample'> => e.kind === 'sample' && e.series === series && e.at <= at,
  )?.value;

/** Asks what a handler must do after a version conflict, using this run's versions and balances. */
const afterConflictQuestion: QuestionGenerator<EventSourcingParams> = {
  id: 'event-sourcing-after-conflict',
  topic: 'patterns',
  level: 3,
  preset: 'concurrency-conflict',
  generate(run) {
    const [declined] = findEvents(run, 'decline');
    const conflict = findEvents(run, 'conflict').findLast((e) => e.node === declined?.node);
    if (!declined || !conflict || declined.at < conflict.at) return undefined;
    const balance = getBalanceAt(run, 'event store', conflict.at);
    const { amount, opening } = run.params;
    if (balance === undefined || balance >= amount.mean) return undefined;
    const amountText = formatCentsAsEuros(amount.mean * 100);
    return {
      until: conflict.at - 1,
      prompt: `At ${formatUsAsMs(conflict.at)}, ${conflict.node}’s append of a ${amountText} withdrawal fails with a version conflict. The account had enough money when the handler read it, but the balance is now €${balance}. What should the handler do?`,
      choices: [
        {
          text: 'Reload the stream, revalidate, and decline the withdrawal',
          isCorrect: true,
          explanation: `${declined.node} does this at ${formatUsAsMs(declined.at)}. A decision is valid only for the version it was based on.`,
        },
        {
          text: 'Retry the same append with the new expected version',
          isCorrect: false,
          explanation: `The append would succeed and overdraw the account by €${amount.mean - balance}, because the balance was never rechecked.`,
        },
        {
          text: 'Append without an expected version and report success',
          isCorrect: false,
          explanation: `The withdrawal was valid for a balance of €${opening}. The expected version is what ensures that this balance is still current.`,
        },
        {
          text: 'Check the balance in the read model, then append if it is enough',
          isCorrect: false,
          explanation:
            'The read model lags behind the log, so commands must be validated against the stream.',
        },
      ],
      explanation:
        'An expected version turns an append into a compare-and-set, which is optimistic concurrency control. A conflict means that the command was validated against stale state, so the handler must redo the validation as well as the write.',
    };
  },
};

/** Asks what a client reads if it does not wait for the version of its own write. */
const staleReadQuestion: QuestionGenerator<EventSourcingParams> = {
  id: 'event-sourcing-stale-read',
  topic: 'patterns',
  level: 2,
  preset: 'projection-lag',
  generate(run) {
    const read = run.events.find((e): e is TraceEventOf<'invoke'> => e.kind === 'invoke' && e.f === 'read');
    const answer = run.events.find(
      (e): e is TraceEventOf<'return'> => e.kind === 'return' && e.op === read?.op,
    );
    if (!read || typeof answer?.value !== 'number') return undefined;
    const stored = getBalanceAt(run, 'event store', read.at);
    const before = run.params.opening;
    if (stored === undefined || answer.value === stored) return undefined;
    const balanceText = formatCentsAsEuros(answer.value * 100);
    return {
      until: read.at,
      prompt: `At ${formatUsAsMs(read.at)}, ${read.process}’s withdrawal is acknowledged and it immediately reads its balance from the read model. The withdrawal took the event store’s balance from €${before} to €${stored}, and the projection takes ${Math.round(run.params.apply.mean)} ms per event. What does the client see?`,
      choices: [
        {
          text: balanceText,
          isCorrect: true,
          explanation: `The projection has not applied the event yet when it responds at ${formatUsAsMs(answer.at)}.`,
        },
        {
          text: formatCentsAsEuros(stored * 100),
          isCorrect: false,
          explanation: 'That is the balance in the event store. The read model catches up later.',
        },
        {
          text: formatCentsAsEuros((stored - (before - stored)) * 100),
          isCorrect: false,
          explanation: 'A lagging read model is missing events. It does not apply them twice.',
        },
        {
          text: 'A version conflict error',
          isCorrect: false,
          explanation:
            'The query does not include a version, so the read model returns whatever it currently has.',
        },
      ],
      explanation:
        'The read side is eventually consistent. To get read-your-writes, return a version token from the command and pass it with the query. The read model then waits until it has reached that version.',
    };
  },
};

/** Asks which events a projection receives after a crash. */
const afterCrashQuestion: QuestionGenerator<EventSourcingParams> = {
  id: 'event-sourcing-after-crash',
  topic: 'patterns',
  level: 3,
  preset: 'projection-crash',
  generate(run) {
    const resume = findEvents(run, 'resume').find((e) => e.node === BALANCE_PROJECTION_NODE);
    const duplicates = findEvents(run, 'skip').filter(
      (e) => e.node === BALANCE_PROJECTION_NODE && e.at > (resume?.at ?? 0),
    );
    if (!resume || duplicates.length === 0) return undefined;
    const { checkpoint } = resume;
    const lastAppliedPosition = checkpoint + duplicates.length;
    return {
      until: resume.at,
      prompt: `A projection that stores a version with each row restarts at ${formatUsAsMs(resume.at)}. It has applied events through position ${lastAppliedPosition}, but its checkpoint is ${checkpoint}. Where does it resume, and what happens next?`,
      choices: [
        {
          text: `At ${checkpoint + 1}, skipping events through ${lastAppliedPosition} as duplicates`,
          isCorrect: true,
          explanation: `The store redelivers ${duplicates.length} of the events, starting at ${formatUsAsMs(duplicates[0]?.at ?? 0)}.`,
        },
        {
          text: `At ${lastAppliedPosition + 1}, because the store tracks each subscriber’s offset`,
          isCorrect: false,
          explanation:
            'This store does not track its subscribers’ offsets. A subscription starts at the position that the subscriber requests.',
        },
        {
          text: `At ${checkpoint + 1}, applying events through ${lastAppliedPosition} a second time`,
          isCorrect: false,
          explanation: 'That would happen only if the projection did not store a version with each row.',
        },
        {
          text: 'At 1, rebuilding the read model from scratch',
          isCorrect: false,
          explanation: 'That would be correct but slow. The checkpoint exists to avoid it.',
        },
      ],
      explanation:
        'The checkpoint is saved periodically, after the view is updated, so a crash causes redelivery but never loses an event. Delivery is at-least-once, and comparing versions makes the projection idempotent.',
    };
  },
};

export const eventSourcingQuestionGenerators = [afterConflictQuestion, staleReadQuestion, afterCrashQuestion];
