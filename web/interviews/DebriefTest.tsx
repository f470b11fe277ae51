import { useState } from 'react';
import type { DescriptionRequest } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { TestDesignButton } from '../design-test/TestDesignButton.tsx';
import { WordsDialog } from '../design-test/WordsDialog.tsx';

interface DebriefTestProps {
  readonly interviewId: number;
  readonly notice: string | undefined;
}

/** Tests the candidate's words, and asks for a description if the interview has none or too many. */
export function DebriefTest({ interviewId, notice }: DebriefTestProps) {
  const [request, setRequest] = useState<DescriptionRequest>();
  const origin = `interview-${interviewId}` as const;
  async function start() {
    const started = await interviewApi.call('mock/test-interview', { interviewId });
    if ('id' in started) return started;
    setRequest(started);
    return undefined;
  }
  return (
    <>
      <TestDesignButton notice={notice} origin={origin} onStart={start} />
      {request && (
        <WordsDialog
          prompt={request.prompt}
          defaultText={request.description}
          draftName={`description/${origin}`}
          submitLabel="Test it"
          notice={notice}
          origin={origin}
          onStart={(description) => interviewApi.call('mock/test-description', { interviewId, description })}
          onClose={() => setRequest(undefined)}
        />
      )}
    </>
  );
}
