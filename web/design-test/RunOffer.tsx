import type { DesignTest } from '../../src/features/design/api.ts';
import { TEST_DESIGN_LABEL, TEST_STAGE_LABELS, WORDS_SAVED_TEXT } from '../../src/features/design/browser.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { runTest, useTestActivity } from './activity.ts';
import { ChatbotSteps } from './ChatbotSteps.tsx';
import { useShownPart } from './shown-part.ts';

/** The ways to get what a test still lacks, or the progress of its run. */
export function RunOffer({ test: { id, notice, run, opinion } }: { readonly test: DesignTest }) {
  const { isRunning, stage, failure } = useTestActivity(id);
  const [shown, show] = useShownPart();
  if (notice === undefined) return <ChatbotSteps id={id} />;
  if (isRunning)
    return (
      <section className="card stack">
        <p role="status">{stage ? TEST_STAGE_LABELS[stage] : 'Starting the test…'}</p>
        <progress aria-label="Testing" />
        <p className="hint">{WORDS_SAVED_TEXT} Closing or reloading this page stops the test.</p>
      </section>
    );
  const hasFailed = failure !== undefined;
  const state = run ? 'The opinion is still missing.' : 'They haven’t been tested yet.';
  return (
    <>
      <section className="card stack">
        {hasFailed && <ErrorMessage error={failure} />}
        <p>
          {WORDS_SAVED_TEXT} {!hasFailed && state}
        </p>
        <p className="hint">
          <InlineCode text={notice} />
        </p>
        <div className="toolbar">
          <button
            type="button"
            className={run || shown === 'chatbot' ? undefined : 'primary'}
            onClick={() => runTest(id)}
          >
            {hasFailed || run || opinion ? 'Try again' : TEST_DESIGN_LABEL}
          </button>
          {shown !== 'chatbot' && (
            <button type="button" onClick={() => show('chatbot')}>
              Use a chatbot instead
            </button>
          )}
        </div>
      </section>
      {shown === 'chatbot' && <ChatbotSteps id={id} />}
    </>
  );
}
