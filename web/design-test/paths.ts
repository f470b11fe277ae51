import { getTestPath } from '../../src/features/design/browser.ts';

/** Where a test was started, unless that was its problem's workspace or a chat. */
export type TestOrigin = 'sketch' | `interview-${number}`;

export const formatTestUrl = (id: number, origin: TestOrigin | undefined): string =>
  `/${getTestPath(id)}${origin ? `?from=${origin}` : ''}`;

export const parseTestOrigin = (text: string | null): TestOrigin | undefined =>
  /^(sketch|interview-\d+)$/.test(text ?? '') ? (text as TestOrigin) : undefined;
