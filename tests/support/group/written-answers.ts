/** Answers to a follow-up, each with the ten words that a thread needs. */

export const FAIL_OVER = 'Fail over to the other Region, and lose some writes.';
export const WAIT = 'Wait for the Region to return, and lose no writes.';
export const SHED_LOAD = 'Shed load at the edge, and keep the checkout running.';
