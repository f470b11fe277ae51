import { Redirect, useParams } from 'wouter';

/** Version 4.0 had a second list of problems at `/answers`, with their sketches below it. */
export default function AnswersRedirectPage() {
  const { problem } = useParams();
  return <Redirect replace href={problem ? `/problems/${problem}/sketch` : '/practice?kind=problem'} />;
}
