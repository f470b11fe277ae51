/** The JSON API of the boards. See `src/chat/endpoints.ts`. All strings are plain text. */

/** What a member did with a day's post. `wrote` means that they played it and shared a written answer. */
export type DayMark = 'wrote' | 'played' | 'absent';

export type LeaderboardApi = {
  /** Returns the top of the workspace's leaderboard and the requester's own row with its neighbors. Hidden members are left out. */
  'leaderboard/rows': {
    input: { period: 'week' | 'season' | 'all' };
    output: {
      subtitle: string;
      /** How many daily questions the requester got right. It is empty if they played none. */
      accuracy: string;
      hasSeason: boolean;
      rules: readonly string[];
      /** The week's days that had a post, such as `Mon`. A member's `marks` has one for each. A longer period has none. */
      days: readonly string[];
      rows: readonly {
        rank: number;
        name: string;
        points: number;
        marks?: readonly DayMark[];
        note?: string;
        isViewer?: boolean;
      }[];
    };
  };
};
