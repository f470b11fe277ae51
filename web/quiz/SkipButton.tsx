import { type ComponentProps, useState } from 'react';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { useDraft } from '../lib/drafts.ts';

interface SkipButtonProps extends ComponentProps<'button'> {
  /** The one that the question's `AnswerInput` has. */
  readonly draftName: string;
  /** Resolves to whether the server accepted the response. */
  onSkip(): Promise<boolean>;
}

/** Ends a question without an answer, and asks first if the learner has begun one. */
export function SkipButton({ draftName, onSkip, ...props }: SkipButtonProps) {
  const [text, setText] = useDraft(draftName);
  const [keys, setKeys] = useDraft(`${draftName}/keys`);
  const [isConfirming, setConfirming] = useState(false);
  async function skip() {
    if (!(await onSkip())) return;
    setText(undefined);
    setKeys(undefined);
  }
  return (
    <>
      <button type="button" onClick={text?.trim() || keys ? () => setConfirming(true) : skip} {...props} />
      {isConfirming && (
        <ConfirmDialog
          title="Discard your answer?"
          confirmLabel="Discard answer"
          onConfirm={skip}
          onClose={() => setConfirming(false)}
        >
          You have begun an answer, which won’t be submitted.
        </ConfirmDialog>
      )}
    </>
  );
}
