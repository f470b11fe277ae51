import { Redirect, useLocation, useSearchParams } from 'wouter';
import { PRACTICE_KINDS } from './items.ts';

/** Each kind of practice used to have a list of its own. Their addresses lead to Practice, with their filters. */
export default function OldListPage() {
  const [path] = useLocation();
  const [oldParams] = useSearchParams();
  const params = new URLSearchParams(oldParams);
  params.set('kind', Object.keys(PRACTICE_KINDS).find((kind) => path.startsWith(`/${kind}`)) ?? '');
  return <Redirect to={`/practice?${params}`} replace />;
}
