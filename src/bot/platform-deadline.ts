import { setTimeout as sleep } from 'node:timers/promises';
import type { Messenger } from '../chat/adapter.ts';
import type { Platform } from '../chat/index.ts';
import { wrapMessenger } from '../chat/wrap-messenger.ts';

/** It allows for a few calls in a row. */
const DEADLINE_MS = 2500;

/**
 * Returns services whose calls to a platform reject once a deadline that starts now has passed. An adapter retries a
 * failing call for most of a minute, which no reply can wait for. As with any timeout, the call may still take effect.
 */
export function addPlatformDeadline<
  Services extends { messenger(platform: Platform): Messenger | undefined },
>(services: Services): Services {
  const deadline = sleep(DEADLINE_MS, undefined, { ref: false });
  const fail = () => Promise.reject(new Error('The platform didn’t answer in time.'));
  return {
    ...services,
    messenger(platform: Platform) {
      const messenger = services.messenger(platform);
      return (
        messenger &&
        wrapMessenger(messenger, {
          default: (next, _method, args) => Promise.race([next(...args), deadline.then(fail)]),
        })
      );
    },
  };
}
