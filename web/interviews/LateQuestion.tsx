/** A topic that the interview never reached, which the candidate may answer before they read its strong answer. */
import { useState } from 'react';
import type { DebriefRow } from '../../src/features/interview/api.ts';
import type { QuizItemRef } from '../../src/features/practice/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { Markdown } from '../components/Markdown.tsx';
import { RequestButton } from '../components/RequestButton.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { QuestionCard } from '../quiz/QuestionCard.tsx';

interface LateQuestionProps {
  readonly interviewId: number;
  readonly row: DebriefRow;
  onShowAnswer(): void;
}

export function LateQuestion({ interviewId, row, onShowAnswer }: LateQuestionProps) {
  const [item, setItem] = useState<QuizItemRef>();
  const { mutate } = interviewApi.useQuery('mock/debrief', { interviewId }, LOAD_ONCE);
  const open = async () =>
    setItem(await interviewApi.call('mock/late-question', { interviewId, rowId: row.id }));
  if (item)
    return (
      <QuestionCard
        item={item}
        title="Practice"
        shouldFocus
        onAnswered={() => mutate()}
        onSkip={onShowAnswer}
        onHidden={onShowAnswer}
      />
    );
  const hasWritten = row.exchanges.some(({ answer }) => answer);
  return (
    <>
      <Markdown source={row.exchanges[0]?.question ?? row.title} />
      <p className="hint">
        This topic wasn’t asked. An answer now is practice, and skipping it counts as no miss.
      </p>
      <div className="toolbar">
        <RequestButton className="primary" onPress={open}>
          {hasWritten ? 'Tick my points' : 'Answer it first'}
        </RequestButton>
        <button type="button" onClick={onShowAnswer}>
          Show the strong answer
        </button>
      </div>
    </>
  );
}
