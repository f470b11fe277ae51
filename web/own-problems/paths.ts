/** The addresses of a user's own problems. */

/** Without an id, the editor opens a new problem. */
export const getEditorPath = (id?: string): string => `/problems/edit${id ? `?id=${id}` : ''}`;
