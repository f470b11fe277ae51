import { useEffect, useState } from 'react';
import type { ConversationRef } from '../../adapters/web/wire.ts';
import type { SelectOption } from '../../src/chat/index.ts';
import { requestJson } from '../lib/http.ts';
import { type CommandCompletions, type CompletionSuggestion, formatValue } from './completions.ts';

/** The pause in typing after which the server is asked. */
const DEBOUNCE_MS = 120;
const MAX_SUGGESTIONS = 25;

/** Returns the local suggestions, preceded by the server's once they have arrived. */
export function useSuggestions(
  { suggestions, query }: CommandCompletions,
  conversation: ConversationRef,
  isEnabled: boolean,
): readonly CompletionSuggestion[] {
  const request = isEnabled && query ? JSON.stringify({ ...query, ...conversation }) : undefined;
  const [response, setResponse] = useState<{ request: string; options: readonly SelectOption[] }>();
  useEffect(() => {
    if (!request) return;
    const controller = new AbortController();
    const timer = setTimeout(() => {
      requestJson<SelectOption[]>('api/complete', JSON.parse(request), controller.signal).then(
        (options) => setResponse({ request, options }),
        // Typing works without suggestions, so a failure is not worth an error message.
        () => {},
      );
    }, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [request]);

  if (!isEnabled) return [];
  const fromServer = (response && response.request === request ? response.options : []).map(
    ({ value, label, description }) => ({
      insertText: formatValue(value),
      label,
      detail: description ?? (label === value ? undefined : value),
    }),
  );
  return [...fromServer, ...suggestions].slice(0, MAX_SUGGESTIONS);
}
