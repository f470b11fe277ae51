/** This is apart from `published.ts`, so that the bot's main thread doesn't load a TypeScript parser to show it. */
export const PUBLISHED_SOLUTION_NOTICE =
  'This matches one of Quorum’s published solutions apart from small changes, so it isn’t recorded as an attempt and doesn’t count toward leaderboards or the exam.';
