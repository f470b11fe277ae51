/**
 * What this tab is doing for each test. It outlives the page on which the button was pressed, but not a reload, so only a
 * press can ever send the member's words anywhere.
 */
import { create } from 'zustand';
import type { TestStage } from '../../src/features/design/api.ts';
import { designApi } from '../api/design.ts';
import { copyText } from '../lib/clipboard.ts';

interface TestActivity {
  readonly isRunning?: boolean;
  readonly stage?: TestStage;
  /** Why the last run left the test incomplete, as an error or a sentence. */
  readonly failure?: unknown;
  readonly isPromptCopied?: boolean;
}

const useActivities = create<Readonly<Record<number, TestActivity>>>(() => ({}));
const setActivity = (id: number, activity: TestActivity) => useActivities.setState({ [id]: activity });

export const useTestActivity = (id: number): TestActivity => useActivities((all) => all[id]) ?? {};

/** Sends a test's words to the operator's model. It never rejects. */
export async function runTest(id: number): Promise<void> {
  if (useActivities.getState()[id]?.isRunning) return;
  setActivity(id, { isRunning: true });
  try {
    const test = await designApi.callSlow(
      'design/run-test',
      { id },
      { onProgress: ({ stage }) => setActivity(id, { isRunning: true, stage }) },
    );
    await designApi.setQueryData('design/test', { id }, test);
    setActivity(id, { failure: test.failure });
  } catch (failure) {
    setActivity(id, { failure });
  }
}

/**
 * Finishes the press that saved a test. It starts the run, or without a model it copies the prompt for a chatbot.
 *
 * @param shownNotice The notice beside the button. If the server's model has changed since then, nothing is sent.
 */
export async function beginTest(id: number, shownNotice: string | undefined): Promise<void> {
  const test = await designApi.call('design/test', { id });
  await designApi.setQueryData('design/test', { id }, test);
  if (test.isComplete) return;
  if (test.notice === undefined) {
    const output = await designApi.call('design/test-prompt', { id });
    await designApi.setQueryData('design/test-prompt', { id }, output);
    setActivity(id, { isPromptCopied: await copyText(output.prompt) });
  } else if (test.notice === shownNotice) void runTest(id);
}
