/**
 * These codes say how a call ended. A cache miss counts as a success, after which the caller may try another
 * source.
 */
export const OUTCOME_OK = 0;
export const OUTCOME_CACHE_MISS = 1;
export const OUTCOME_ERROR = 2;
export const OUTCOME_REFUSED = 3;
export const OUTCOME_THROTTLED = 4;
export const OUTCOME_TIMED_OUT = 5;
/** The call was rejected by an open circuit breaker or a full bulkhead. */
export const OUTCOME_REJECTED_BY_GUARD = 6;

/** The number of entries that an array of counts reserves for these codes, per component or client. */
export const OUTCOME_ARRAY_STRIDE = 8;
