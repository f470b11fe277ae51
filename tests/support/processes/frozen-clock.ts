/** Preload this with `node --import` to freeze `Date` at `FROZEN_TIME`, an ISO 8601 timestamp. Timers still run. */
import { mock } from 'node:test';
import { isMainThread } from 'node:worker_threads';

if (isMainThread) mock.timers.enable({ apis: ['Date'], now: Date.parse(process.env.FROZEN_TIME ?? '') });
