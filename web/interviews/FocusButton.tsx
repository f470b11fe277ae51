import { useState } from 'react';
import type { FocusSource } from '../../src/features/interview/api.ts';
import { FOCUS_HINT, FOCUS_LABEL, MAX_FOCUS_LENGTH } from '../../src/features/interview/browser.ts';
import { interviewApi } from '../api/interviews.ts';
import { Dialog } from '../components/Dialog.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { RequestButton } from '../components/RequestButton.tsx';
import { TextForm } from '../components/TextForm.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';

interface FocusButtonProps {
  /** The debrief whose advice the form shows. By default, it shows the latest. */
  readonly source?: FocusSource;
  /** Called once the focus has been set or cleared, so that a page which shows it can reload. */
  onSaved?(): unknown;
}

/** Opens the form in which the user sets, changes or clears their focus. Any page can use it. */
export function FocusButton({ source = {}, onSaved }: FocusButtonProps) {
  const { data, mutate } = interviewApi.useQuery('mock/focus', source, ALWAYS_RELOAD);
  const [isOpen, setOpen] = useState(false);
  async function open() {
    // Feedback may have arrived since the page loaded.
    await mutate();
    setOpen(true);
  }
  async function save(focus: string) {
    await interviewApi.call('mock/set-focus', { focus });
    await Promise.all([mutate(), onSaved?.()]);
    setOpen(false);
  }
  return (
    <>
      <RequestButton onPress={open}>{data?.focus ? 'Change my focus' : 'Set my focus'}</RequestButton>
      {isOpen && (
        <Dialog title="Your focus" onClose={() => setOpen(false)}>
          <div className="stack">
            <Markdown source={data?.about ?? ''} />
            <TextForm
              label={FOCUS_LABEL}
              hint={`${FOCUS_HINT} It can have up to ${MAX_FOCUS_LENGTH} characters.`}
              // The server refuses a longer text, which is better than cutting it off unnoticed.
              maxLength={Infinity}
              submitLabel="Save"
              onSubmit={save}
            />
            {data?.focus && (
              <div className="toolbar">
                <RequestButton onPress={() => save('')}>Clear my focus</RequestButton>
              </div>
            )}
          </div>
        </Dialog>
      )}
    </>
  );
}
