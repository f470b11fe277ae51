import { useStoredText } from '../lib/storage.ts';

/** Says how to give this server a language model. It comes before the conversation, and scrolls away with it. */
export function SetupTip() {
  const [dismissed, setDismissed] = useStoredText('interview-setup-tip');
  if (dismissed) return null;
  return (
    <details className="setup-tip hint">
      <summary>How to turn on an AI interviewer</summary>
      <p className="prose">
        For follow-ups and feedback on what you said, whoever runs this server can connect a language model,
        as <code>docs/setup/language-model.md</code> explains, and then restart it.
      </p>
      <button type="button" onClick={() => setDismissed('yes')}>
        Don’t show this again
      </button>
    </details>
  );
}
