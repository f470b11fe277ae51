/** The open questions of an interview. Each text is written once, in `rubric.yaml` or as a heading of `answer.md`. */
import { ContentFileError } from '../body.ts';
import type { Problem } from './problem.ts';
import type { RubricPoint } from './rubric.ts';

export interface AgendaQuestion {
  /** `api`, `design`, `failure`, `operations` or a deep dive's id. It is permanent. */
  readonly id: string;
  readonly section: 'api' | 'design' | 'dive' | 'failure';
  readonly question: string;
  /** Two to four points to listen for. */
  readonly points: readonly RubricPoint[];
  readonly pushback: string;
  /** A short strong answer to both the question and the pushback, in Markdown. */
  readonly answer: string;
}

const API_QUESTION = 'What does the API look like? Give me the main calls, with their inputs and outputs.';
const DESIGN_QUESTION =
  'Walk me through your design: the main components, what you store under which keys, and how a request flows through them. Why did you choose it?';

/**
 * Lists a problem's open questions in the order in which they are asked. The first deep dive is its central question.
 *
 * @throws ContentFileError if the agenda names a point or a deep dive that doesn't exist.
 */
export function listAgendaQuestions({ id: problemId, rubric, modelAnswer }: Problem): AgendaQuestion[] {
  function reportMissing(what: string): never {
    throw new ContentFileError(`content/problems/${problemId}/rubric.yaml`, 1, `the agenda needs ${what}`);
  }
  const { api, design, deepDives, failure, operations } = rubric.agenda;
  const entries = [
    { id: 'api', section: 'api', question: API_QUESTION, ...api },
    { id: 'design', section: 'design', question: DESIGN_QUESTION, ...design },
    ...Object.entries(deepDives).map(([id, entry]) => ({
      id,
      section: 'dive' as const,
      question:
        modelAnswer['Deep dives'].find(({ deepDiveId }) => deepDiveId === id)?.title ??
        reportMissing(`a heading in answer.md that ends with <!-- ${id} -->`),
      ...entry,
    })),
    { id: 'failure', section: 'failure', ...failure },
    { id: 'operations', section: 'failure', ...operations },
  ] as const;
  return entries.map((entry) => ({
    ...entry,
    points: entry.points.map(
      (id) => rubric.points.find((point) => point.id === id) ?? reportMissing(`a point with the id ${id}`),
    ),
  }));
}
