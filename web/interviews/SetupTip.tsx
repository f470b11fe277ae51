import { LOAD_ONCE } from '../lib/api.ts';
import { useStoredText } from '../lib/storage.ts';
import { interviewApi } from './api.ts';

/** Says how to turn on what this server lacks. It comes before the conversation, and scrolls away with it. */
export function SetupTip({ lacksModel }: { readonly lacksModel: boolean }) {
  const lacksSpeech = interviewApi.useQuery('mock/speech', {}, LOAD_ONCE).data?.isAvailable === false;
  const [dismissed, setDismissed] = useStoredText('interview-setup-tip');
  const missing = [lacksSpeech && 'speech', lacksModel && 'an AI interviewer'].filter(Boolean);
  if (dismissed || missing.length === 0) return null;
  return (
    <details className="setup-tip hint">
      <summary>How to turn on {missing.join(' and ')}</summary>
      <div className="prose">
        <p>Whoever runs this server can do this, and then restart it:</p>
        <ul>
          {lacksSpeech && (
            <li>
              To speak your answers, run <code>npm run quorum -- model install speech</code>.
            </li>
          )}
          {lacksModel && (
            <li>
              For follow-ups and feedback on what you said, connect a language model, as{' '}
              <code>docs/setup/language-model.md</code> explains.
            </li>
          )}
        </ul>
      </div>
      <button type="button" onClick={() => setDismissed('yes')}>
        Don’t show this again
      </button>
    </details>
  );
}
