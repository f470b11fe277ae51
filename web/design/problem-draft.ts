/** Names the draft that a problem's page kept before it had a judge. Only the sandbox can open it. */
export const getSandboxDraftName = (problemId: string): string => `problem/${problemId}`;
