/**
 * Returns the message's `type` or `kind` field, or `message` if it has neither. The functions in this file
 * must be self-contained, because their source text is evaluated in the sandbox.
 */

export function getSubmissionMessageType(message: unknown): string {
  const { type, kind } = (message ?? {}) as { type?: unknown; kind?: unknown };
  return typeof type === 'string' ? type : typeof kind === 'string' ? kind : 'message';
}

/** Summarizes the first three fields of a message, such as `term 3, clock [2 0 1], entries ×4`. */
export function formatSubmissionMessageLabel(message: unknown): string {
  if (typeof message !== 'object' || message === null) return `${message}`;
  const parts: string[] = [];
  for (const name in message) {
    const value = (message as Record<string, unknown>)[name];
    if (name === 'type' || name === 'kind' || parts.length === 3) continue;
    if (typeof value === 'number' || typeof value === 'string') parts[parts.length] = `${name} ${value}`;
    else if (typeof value === 'boolean') parts[parts.length] = value ? name : `not ${name}`;
    else if (Array.isArray(value)) {
      const isShort =
        value.length <= 5 && value.every((item) => typeof item === 'number' || typeof item === 'string');
      parts[parts.length] = isShort ? `${name} [${value.join(' ')}]` : `${name} ×${value.length}`;
    }
  }
  return parts.join(', ');
}
