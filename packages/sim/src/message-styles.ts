/** How diagrams draw the kinds of messages that many scenarios have. */

export const REQUEST_STYLE = { style: 'request', legend: 'request' } as const;
export const RESPONSE_STYLE = { style: 'reply', legend: 'response' } as const;
export const REJECTION_STYLE = { style: 'bad', legend: 'rejected' } as const;

/** The styles of the standard client's messages (see `client.ts`), by how much they matter to the diagram. */
export const CLIENT_MESSAGE_STYLES = {
  /** What clients are told is the subject, so each type has its own legend entry. */
  prominent: {
    Request: { style: 'request', legend: 'client request' },
    Answer: RESPONSE_STYLE,
    Refusal: { style: 'bad', legend: 'rejection' },
  },
  /** All three share one legend entry. */
  grouped: {
    Request: { style: 'reply', legend: 'client' },
    Answer: { style: 'reply', legend: 'client' },
    Refusal: { style: 'reply', legend: 'client' },
  },
  /** The protocol between the servers is the subject, so they join its other background messages. */
  background: {
    Request: { style: 'quiet', legend: 'other messages', noun: 'client request' },
    Answer: { style: 'quiet', legend: 'other messages', noun: 'response' },
    Refusal: { style: 'quiet', legend: 'other messages', noun: 'rejection' },
  },
} as const;
