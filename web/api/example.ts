/** Requests about the example group as a whole. Its addresses are absolute, because it is never served through a proxy. */
import { requestJson } from '../lib/http.ts';

/** Playing a scene takes a few seconds, and much longer on a busy machine. */
const TIMEOUT_MS = 120_000;

export const QUESTION_PATH = '/chat/general';

export const getMemberUrl = (member: string, path: string): string => `/example/${member}${path}`;

export const postToExample = <T>(action: 'open' | 'close' | 'next-day' | 'interview' | 'theme'): Promise<T> =>
  requestJson<T>(`/example/${action}`, {}, AbortSignal.timeout(TIMEOUT_MS));

/** Goes to the example group, which is created unless it is still open. */
export async function openExample(): Promise<void> {
  await postToExample('open');
  location.assign(getMemberUrl('visitor', QUESTION_PATH));
}
