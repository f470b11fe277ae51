import { expect, it } from 'vitest';
import { waitForVisibleMessages } from '../../support/runner/wait.ts';

it('fails with what the user sees when it gives up', async () => {
  const message = {
    id: '1',
    text: 'Ready?',
    private: true,
    images: [],
    buttons: ['Start'],
    options: [],
    edited: false,
  };
  await expect(
    waitForVisibleMessages(
      () => [message],
      (seen) => seen.length > 1,
      { timeoutMs: 0 },
    ),
  ).rejects.toThrow('The user sees:\n- (private) "Ready?" [Start]');
});
