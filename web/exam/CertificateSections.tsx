import { Circle, CircleCheck } from 'lucide-react';
import { Link, useLocation } from 'wouter';
import type { CertificateProgress, ExamNextStep } from '../../src/features/exam/api.ts';
import { sendChatMessage } from '../chat/outbox.ts';
import { getConversationPath } from '../chat/store.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Loading } from '../components/Page.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { useSession } from '../lib/session.ts';
import { examApi } from './api.ts';
import { Certificate } from './Certificate.tsx';

/** Shows what the certificate still needs, and the learner's skills by topic. */
export function CertificateSections() {
  const { data, error, mutate } = examApi.useQuery('assess/progress', {}, ALWAYS_RELOAD);
  if (!data) return error ? <ErrorMessage error={error} onRetry={() => mutate()} /> : <Loading />;
  const { requirements, isEarned, skills } = data;
  return (
    <>
      <section className="card stack">
        <h2>
          Certificate progress: {requirements.filter(({ isMet }) => isMet).length} of {requirements.length}
        </h2>
        <p className="hint">Complete these in any order to earn a certificate that anyone can verify.</p>
        <ul className="requirements">
          {requirements.map(({ title, isMet, evidence, next }) => (
            <li key={title} data-met={isMet}>
              {isMet ? (
                <CircleCheck role="img" aria-label="Done" />
              ) : (
                <Circle role="img" aria-label="To do" />
              )}
              <span>
                {title} {evidence.length > 0 && <span className="hint">{evidence.join(', ')}</span>}
              </span>
              {!isMet && next.path !== '/exam' && (
                <NextStep step={next} label={next.path ? 'Open' : 'Open in chat'} subject={title} />
              )}
            </li>
          ))}
        </ul>
      </section>
      {isEarned && <Certificate onRevoked={() => mutate()} />}
      {skills.length > 0 && <Skills skills={skills} />}
    </>
  );
}

function Skills({ skills }: Pick<CertificateProgress, 'skills'>) {
  return (
    <section className="card stack">
      <h2>Your skills</h2>
      <p className="hint">These scores use your quizzes and reviews too, so your exam score may be lower.</p>
      <table>
        <thead>
          <tr>
            <th>Area</th>
            <th>Correct</th>
            <th>Score (likely range)</th>
          </tr>
        </thead>
        <tbody>
          {skills.map(({ title, correctCount, answerCount, estimate, next }) => (
            <tr key={title}>
              <th scope="row">{next.path ? <Link href={next.path}>{title}</Link> : title}</th>
              <td>
                {correctCount} of {answerCount}
              </td>
              <td>
                {estimate ? `${estimate.score} (${estimate.low} to ${estimate.high})` : 'Too few answers'}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

interface NextStepProps {
  readonly step: ExamNextStep;
  readonly label: string;
  /** Tells buttons with the same label apart for screen readers. */
  readonly subject: string;
}

/** Opens a step's view or, if it has none, runs its command in the user's private conversation. */
function NextStep({ step: { command, path }, label, subject }: NextStepProps) {
  const { me } = useSession();
  const [, navigate] = useLocation();
  const props = { className: 'button', 'aria-label': `${label}: ${subject}` };
  if (path)
    return (
      <Link href={path} {...props}>
        {label}
      </Link>
    );
  const openInChat = () => {
    const conversation = { channel: `@${me.id}` };
    sendChatMessage(conversation, command);
    navigate(getConversationPath(conversation));
  };
  return (
    <button type="button" onClick={openInChat} {...props}>
      {label}
    </button>
  );
}
