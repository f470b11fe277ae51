import { useMemo, useState } from 'react';
import useSWR from 'swr';
import type { InterviewRoom } from '../../src/features/interview/api.ts';
import { getInterviewDraftName } from '../../src/lib/drafts.ts';
import { type Drawing, isDrawingEmpty, mergeDrawings } from '../../src/lib/drawing.ts';
import { interviewApi } from '../api/interviews.ts';
import { Dialog } from '../components/Dialog.tsx';
import { DraftNotices } from '../components/DraftStatus.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { useSyncedDraft } from '../lib/synced-drafts.ts';
import { DrawingComparison } from '../problems/DrawingComparison.tsx';

/**
 * Loads the candidate's drawing, live or as it was at the end, whenever the room reports another version.
 *
 * @param own The candidate's draft, which may have edits that hadn't reached the server when the interview ended.
 */
export function useInterviewDrawing({ id, drawingVersion }: InterviewRoom, own?: Drawing) {
  const { data, error, mutate } = useSWR(
    ['interview drawing', id, drawingVersion],
    async () => (await interviewApi.call('mock/drawing', { interviewId: id })).drawing,
    { ...LOAD_ONCE, keepPreviousData: true },
  );
  const drawing = useMemo(() => (data && own ? mergeDrawings(data, own) : data), [data, own]);
  return { drawing, error, mutate };
}

/** The final drawing beside the model answer's diagram. It renders nothing if the candidate drew nothing. */
function InterviewDrawing({ room, own }: { readonly room: InterviewRoom; readonly own?: Drawing }) {
  const { drawing, error, mutate } = useInterviewDrawing(room, own);
  if (error) return <ErrorMessage error={error} onRetry={() => mutate()} />;
  if (!drawing || isDrawingEmpty(drawing)) return null;
  const author = room.role === 'candidate' ? undefined : room.people[0]?.name;
  return <DrawingComparison drawing={drawing} problemId={room.problemId} author={author} />;
}

/** The comparison in the candidate's debrief. */
export function OwnDrawing({ room }: { readonly room: InterviewRoom }) {
  const draft = useSyncedDraft(getInterviewDraftName(room.id));
  return (
    <>
      <DraftNotices draft={draft} />
      <InterviewDrawing room={room} own={draft.drawing} />
    </>
  );
}

/** Offers that comparison to those who have no debrief. */
export function CompareDrawingButton({ room }: { readonly room: InterviewRoom }) {
  const { drawing } = useInterviewDrawing(room);
  const [isOpen, setOpen] = useState(false);
  if (!drawing || isDrawingEmpty(drawing)) return null;
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        Compare drawing
      </button>
      {isOpen && (
        <Dialog
          title="Compare drawing"
          className="comparison"
          closesOnBackdrop
          onClose={() => setOpen(false)}
        >
          <InterviewDrawing room={room} />
        </Dialog>
      )}
    </>
  );
}
