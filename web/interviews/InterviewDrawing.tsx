import { useState } from 'react';
import useSWR from 'swr';
import type { InterviewRoom } from '../../src/features/interview/api.ts';
import { isDrawingEmpty } from '../../src/lib/drawing.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { DrawingComparison } from '../drawing/DrawingComparison.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { interviewApi } from './api.ts';

/** Loads the candidate's drawing, live or as it was at the end, whenever the room reports another version. */
export function useInterviewDrawing({ id, drawingVersion }: InterviewRoom) {
  return useSWR(
    ['interview drawing', id, drawingVersion],
    async () => (await interviewApi.call('mock/drawing', { interviewId: id })).drawing,
    { ...LOAD_ONCE, keepPreviousData: true },
  );
}

/** The final drawing beside the model answer's diagram. It renders nothing if the candidate drew nothing. */
export function InterviewDrawing({ room }: { readonly room: InterviewRoom }) {
  const { data: drawing, error, mutate } = useInterviewDrawing(room);
  if (error) return <ErrorMessage error={error} onRetry={() => mutate()} />;
  if (!drawing || isDrawingEmpty(drawing)) return null;
  const author = room.role === 'candidate' ? undefined : room.people[0]?.name;
  return <DrawingComparison drawing={drawing} problemId={room.problemId} author={author} />;
}

/** Offers that comparison to those who have no debrief. */
export function CompareDrawingButton({ room }: { readonly room: InterviewRoom }) {
  const { data: drawing } = useInterviewDrawing(room);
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
