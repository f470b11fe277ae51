import '../course/lesson.css';
import { interviewApi } from '../api/interviews.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { useTheme } from '../lib/theme.ts';

/** The server records each request as a look at the answer, so each opening sends one and nothing else does. */
export const useModelAnswer = (problem: string, isWanted = true) =>
  interviewApi.useQuery('mock/model-answer', isWanted ? { problem } : null, {
    ...LOAD_ONCE,
    revalidateIfStale: true,
  });

export function AnswerFigure({
  problem,
  path,
  description,
}: Readonly<Record<'problem' | 'path' | 'description', string>>) {
  const { data, error, mutate } = interviewApi.useQuery(
    'mock/answer-figure',
    { problem, path, theme: useTheme() },
    { ...LOAD_ONCE, keepPreviousData: true },
  );
  return (
    <figure className="lesson-figure drawn" aria-busy={!data && !error}>
      {data ? (
        <img src={data.url} width={data.width} height={data.height} alt={description} />
      ) : error ? (
        <ErrorMessage error={error} onRetry={() => mutate()} />
      ) : (
        <p className="placeholder">Drawing…</p>
      )}
    </figure>
  );
}
