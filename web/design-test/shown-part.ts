import { useSearchParams } from 'wouter';

type TestPart = 'answer' | 'chatbot' | 'details' | 'readback' | 'run';

/** Returns the part of a test's page that a press has opened. The address holds it, so that it survives a reload. */
export function useShownPart() {
  const [params, setParams] = useSearchParams();
  const show = (part: TestPart | undefined) =>
    setParams(
      (current) => {
        const next = new URLSearchParams(current);
        if (part) next.set('show', part);
        else next.delete('show');
        return next;
      },
      { replace: true },
    );
  return [params.get('show') as TestPart | null, show] as const;
}
