import { FlaskConical } from 'lucide-react';
import { useId, useState } from 'react';
import useSWR from 'swr';
import type { JudgedProblemDetails } from '../../src/features/design/api.ts';
import { DESCRIPTION_PROMPT, TEST_DESIGN_LABEL } from '../../src/features/design/browser.ts';
import { designApi } from '../api/design.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { WordsDialog } from './WordsDialog.tsx';

interface DescriptionProps {
  readonly judged: JudgedProblemDetails;
  /** Sentences that the member typed into the editor, which come before any earlier description. */
  readonly prose?: string;
}

/** Test my design on a problem, where the member has yet to give their words. */
export function DescribeButton({ isCompact, ...props }: DescriptionProps & { readonly isCompact?: boolean }) {
  const [isOpen, setIsOpen] = useState(false);
  const open = () => setIsOpen(true);
  return (
    <>
      {isCompact ? (
        <IconButton icon={FlaskConical} label={TEST_DESIGN_LABEL} onClick={open} />
      ) : (
        <button type="button" onClick={open}>
          <FlaskConical /> {TEST_DESIGN_LABEL}
        </button>
      )}
      {isOpen && <DescriptionDialog {...props} onClose={() => setIsOpen(false)} />}
    </>
  );
}

/** It opens with the member's unsent text, or else with their latest description. */
function DescriptionDialog({ judged, prose, onClose }: DescriptionProps & { onClose(): void }) {
  const { problem, followUp, translationNotice } = judged;
  // Each opening has a cache entry of its own, because an earlier answer may be from before the last test.
  const { data, error, mutate } = useSWR(
    ['design/description', useId()],
    () => designApi.call('design/description', { problem, followUp }),
    { ...LOAD_ONCE, shouldRetryOnError: false },
  );
  if (error)
    return (
      <Dialog title={TEST_DESIGN_LABEL} onClose={onClose}>
        <ErrorMessage error={error} onRetry={() => mutate()} />
      </Dialog>
    );
  return (
    data && (
      <WordsDialog
        prompt={DESCRIPTION_PROMPT}
        draftName={`description/${problem}/${followUp}`}
        defaultText={prose ?? data.text}
        submitLabel="Test it"
        notice={translationNotice}
        onStart={(text) => designApi.call('design/start-test', { problem, followUp, text })}
        onClose={onClose}
      />
    )
  );
}
