import { useSession } from '../lib/session.ts';

/** Shows the points that were earned, if there are any and the user has a group to compare them with. */
export function PointsBadge({ points = 0 }: { readonly points: number | undefined }) {
  return useSession().hasGroup && points > 0 && <span className="badge success">+{points} points</span>;
}
