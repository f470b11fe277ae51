/** The addresses of a user's own problems. The id is in the query, because a static host has a page only for known paths. */

/** Without an id, the editor opens a new problem. */
export const getEditorPath = (id?: string): string => `/problems/edit${id ? `?id=${id}` : ''}`;
