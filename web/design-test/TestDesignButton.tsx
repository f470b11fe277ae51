import { FlaskConical } from 'lucide-react';
import { type ReactNode, useId } from 'react';
import { useLocation } from 'wouter';
import { TEST_DESIGN_LABEL } from '../../src/features/design/browser.ts';
import { InlineCode } from '../components/InlineCode.tsx';
import { RequestButton } from '../components/RequestButton.tsx';
import { beginTest } from './activity.ts';
import { formatTestUrl, type TestOrigin } from './paths.ts';

/** Takes the place of the model's notice on a server that has none. */
export const CHATBOT_NOTICE =
  'Test my design copies a prompt that has your words, for any chatbot that you choose.';

interface TestDesignButtonProps {
  /** Says where the words are sent. It is absent if the server has no language model. */
  readonly notice: string | undefined;
  readonly origin: TestOrigin;
  readonly isPrimary?: boolean;
  /** Saves the words as a test. It returns nothing if it has asked the member for other words instead. */
  onStart(): Promise<{ readonly id: number } | undefined>;
  /** Controls that follow the button. */
  readonly children?: ReactNode;
}

/** Tests words that the member has written already, in one press. */
export function TestDesignButton({ notice, origin, isPrimary, onStart, children }: TestDesignButtonProps) {
  const [, navigate] = useLocation();
  const noticeId = useId();
  async function test() {
    const started = await onStart();
    if (!started) return;
    await beginTest(started.id, notice);
    navigate(formatTestUrl(started.id, origin));
  }
  return (
    <div className="stack">
      {/* It comes first, so that the button is never in view without it. */}
      <p className="hint" id={noticeId}>
        <InlineCode text={notice ?? CHATBOT_NOTICE} />
      </p>
      <div className="toolbar">
        <RequestButton
          className={isPrimary ? 'primary' : undefined}
          aria-describedby={noticeId}
          onPress={test}
        >
          <FlaskConical /> {TEST_DESIGN_LABEL}
        </RequestButton>
        {children}
      </div>
    </div>
  );
}
