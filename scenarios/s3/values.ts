/** The keys that clients use in the S3 scenarios. */

export const S3_OBJECT_KEYS = ['a', 'b', 'c'];

/** The value that a GET returns for a missing object. */
export const S3_GET_NOT_FOUND = '404';
export const S3_EMPTY_LISTING = 'empty';
