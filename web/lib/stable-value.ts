import { useMemo } from 'react';

/** Returns a copy of a JSON value that keeps its identity until its content changes. */
export function useStableValue<Value>(value: Value): Value {
  const json = JSON.stringify(value);
  return useMemo(() => (json === undefined ? undefined : JSON.parse(json)), [json]);
}
