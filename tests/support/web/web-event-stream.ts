import { setTimeout as sleep } from 'node:timers/promises';

interface ServerSentEvent {
  readonly event: string;
  readonly data: string;
  readonly id?: string;
}

/**
 * Follows the web app's event stream as its client does, using the next of `urls` for each connection.
 *
 * @param shouldReconnectOften Disconnects after every event that comes from the log.
 */
export function followEventStream(urls: readonly string[], cookie: string, shouldReconnectOften = false) {
  const received: ServerSentEvent[] = [];
  const stop = new AbortController();
  const read = async (url: string) => {
    const last = received.findLast(({ id }) => id)?.id;
    const headers = { cookie, ...(last && { 'last-event-id': last }) };
    const { body } = await fetch(`${url}/api/stream`, { headers, signal: AbortSignal.any([stop.signal]) });
    let buffered = '';
    for await (const chunk of body!.pipeThrough(new TextDecoderStream())) {
      const parts = (buffered + chunk).split('\n\n');
      buffered = parts.pop()!;
      for (const part of parts) {
        const parsed = Object.fromEntries(
          part.split('\n').map((line) => line.split(/: (.*)/s)),
        ) as ServerSentEvent;
        received.push(parsed);
        if (shouldReconnectOften && isLogEntry(parsed)) return;
      }
    }
  };
  void (async () => {
    for (let i = 0; !stop.signal.aborted; i++) await read(urls[i % urls.length]!).catch(() => sleep(50));
  })();
  return {
    /** Returns the received events that came from the log. */
    entries: () => received.filter(isLogEntry),
    getEventData: (name: string) =>
      received.filter(({ event }) => event === name).map(({ data }) => JSON.parse(data)),
    stop: () => stop.abort(),
  };
}

const isLogEntry = ({ event, id }: ServerSentEvent) => id !== undefined && event !== 'hello';
