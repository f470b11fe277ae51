/** Compares the messages on the platforms and the users' data exports with what each episode expects. */

import { POSSIBLE_DUPLICATE_NOTICE } from '../../adapters/slack/answer.ts';
import { IMAGE_NOTE, SLOW_REPLY_NOTE } from '../../adapters/slack/status.ts';
import { type CountRange, type Episode, QUEUE_NOTICE_PATTERN, RETRY_REQUEST_PATTERN } from './episode.ts';
import { findUserExport, sumColumn } from './flows.ts';
import type { PostedBotMessage } from './platforms.ts';

export interface AuditFinding {
  /**
   * `stray` is a message that answers nothing, or a progress message that is never replaced. `repeated` is a
   * duplicate that the bot had to risk to avoid a loss; see `UncertainWindow`.
   */
  readonly kind: 'lost' | 'doubled' | 'stray' | 'repeated';
  readonly description: string;
  readonly episode?: Episode;
}

/**
 * A period, in epoch milliseconds, in which the bot could not learn or record that a message was accepted.
 * Slack's ephemeral messages have no deduplication key and no history, so one posted in this period is sent
 * again and must say that it may be a duplicate. So is a private follow-up on Discord, but without that note.
 */
export type UncertainWindow = readonly [from: number, to: number, why: string];

export const KILLED_REASON = 'killed before the reply was recorded';

export const auditEpisodes = (
  episodes: readonly Episode[],
  uncertainWindows: readonly UncertainWindow[] = [],
): AuditFinding[] => [
  ...episodes.flatMap((episode) =>
    auditMessages(episode, uncertainWindows).map((finding) => ({ ...finding, episode })),
  ),
  ...auditStoredData(episodes),
];

/** Matches the notes that stay in Slack after a slow request. */
const SLOW_NOTE_PATTERN = new RegExp(`^(?:${SLOW_REPLY_NOTE}|${IMAGE_NOTE}|This is a long run)`);

function auditMessages(episode: Episode, uncertainWindows: readonly UncertainWindow[]): AuditFinding[] {
  if (episode.lost) return [{ kind: 'lost', description: episode.lost }];
  const matchers = [...episode.expected.values()];
  const isNotice = ({ text, buttons, only }: PostedBotMessage) =>
    RETRY_REQUEST_PATTERN.test(text) ||
    // On Discord, a form that was turned away comes back in a second message.
    (buttons.includes('Back to form') && /^(?:You wrote:|$)/.test(text)) ||
    (episode.platform.name === 'Slack' &&
      (QUEUE_NOTICE_PATTERN.test(text) || (only !== undefined && SLOW_NOTE_PATTERN.test(text))));
  const shown = episode.listMessages().filter((message) => !isNotice(message));
  const byMatcher = Map.groupBy(shown, (message) => matchers.find((matcher) => matcher.matches(message)));
  // The delivery guarantees let a request that was turned away run after a restart, however far the user is by then.
  const refusedRequests = new Set<unknown>(episode.listRefusals().flatMap(({ replyTo }) => replyTo ?? []));
  const isReplay = ({ replyTo }: PostedBotMessage) => refusedRequests.has(replyTo);
  const isSlack = episode.platform.name === 'Slack';
  // On Discord, a reply in several parts can stay unfinished for seconds, so any kill before the next copy counts.
  const getUncertaintyReason = ({ at, only }: PostedBotMessage, next: PostedBotMessage) => {
    const explains = ([from, to, why]: UncertainWindow) =>
      at <= to && (isSlack ? from <= at : why === KILLED_REASON && from <= next.at);
    return only !== undefined ? (uncertainWindows.find(explains)?.[2] ?? []) : [];
  };
  return [
    ...(byMatcher.get(undefined) ?? [])
      .filter(
        (message, _, all) =>
          !isReplay(message) || message !== all.find(({ replyTo }) => replyTo === message.replyTo),
      )
      .map(({ text }): AuditFinding => ({ kind: 'stray', description: text.slice(0, 100) })),
    ...matchers.flatMap((matcher): AuditFinding[] => {
      const matching = byMatcher.get(matcher) ?? [];
      const max = Math.min(
        matcher.max + matching.filter(isReplay).length,
        new Set(matching.map(({ replyTo, id }) => replyTo ?? id)).size,
      );
      const extra = matching.length - max;
      const reasons = matching
        .slice(0, -1)
        .flatMap((message, i) => getUncertaintyReason(message, matching[i + 1]!));
      const excused = matching
        .slice(1)
        .filter(({ text }) => (isSlack ? text.includes(POSSIBLE_DUPLICATE_NOTICE) : matcher.isFollowUp));
      if (extra > 0 && extra <= Math.min(reasons.length, excused.length))
        return reasons
          .slice(0, extra)
          .map((why) => ({ kind: 'repeated', description: `${matcher.name}: ${why}` }));
      return checkCount(matcher.name, matching.length, { min: matcher.min, max });
    }),
  ];
}

function auditStoredData(episodes: readonly Episode[]): AuditFinding[] {
  const people = new Map(
    episodes.flatMap((episode) => episode.people.map(({ id, name }) => [id, { name, episode }])),
  );
  const claims = Map.groupBy(
    episodes.flatMap((episode) => episode.claims.map((claim) => ({ ...claim, episode }))),
    ({ person }) => person,
  );
  return [...people].flatMap(([id, { name, episode }]): AuditFinding[] => {
    const tables = findUserExport(episode, id);
    if (!tables) return [{ kind: 'lost', description: `the export of ${name}` }];
    const { cards, activity, designSubmissions = [] } = tables;
    const reviews = tables.reviews?.filter(({ mode }) => mode !== 'streak') ?? [];
    const solved = designSubmissions.filter(
      ({ isAccepted, problemVersion, problem, followUp }) =>
        isAccepted && !problemVersion && !followUp && !String(problem).startsWith('tutorial-'),
    );
    const usedAssistant = claims.get(id)?.some((claim) => claim.name === 'designs from the assistant');
    const exactly = (count: number) => ({ min: count, max: count });
    return [
      ...[...Map.groupBy(claims.get(id) ?? [], (claim) => claim.name)].flatMap(
        ([description, sameClaims]) => {
          const sum = (bound: keyof CountRange) => sameClaims.reduce((all, claim) => all + claim[bound], 0);
          return checkCount(`${name}: ${description}`, sameClaims[0]!.count(tables), {
            min: sum('min'),
            max: sum('max'),
          }).map((finding) => ({ ...finding, episode: sameClaims[0]!.episode }));
        },
      ),
      // A design has no card, and neither has a puzzle that was solved at the first attempt.
      ...checkCount(
        `${name}: repetitions on cards`,
        sumColumn(cards, 'reps'),
        exactly(
          reviews.filter(({ mode }) => !['design', 'puzzle', 'interview'].includes(String(mode))).length,
        ),
      ),
      ...checkCount(
        `${name}: credits for solved problems`,
        reviews.filter(({ mode }) => mode === 'design').length,
        // A design that an assistant sent earns no credit.
        exactly(usedAssistant ? 0 : new Set(solved.map(({ problem }) => problem)).size),
      ),
      ...checkCount(
        `${name}: points in the daily totals`,
        sumColumn(activity, 'points'),
        exactly(sumColumn(reviews, 'points')),
      ),
    ];
  });
}

function checkCount(description: string, count: number, { min, max }: CountRange): AuditFinding[] {
  if (count < min) return [{ kind: 'lost', description: `${description}: ${count} of ${min}` }];
  return count > max ? [{ kind: 'doubled', description: `${description}: ${count} for ${max}` }] : [];
}

/** Formats findings, and after those of each episode, all messages in its channel. */
export function formatAuditFindings(findings: readonly AuditFinding[]): string[] {
  const formatMessage = ({ at, only, text }: PostedBotMessage) => {
    const excerpt = text.length > 200 ? `${text.slice(0, 100)} … ${text.slice(-100)}` : text;
    return `    ${new Date(at).toISOString().slice(11, 23)} ${only ? '(private) ' : ''}${JSON.stringify(excerpt)}`;
  };
  return [...Map.groupBy(findings, ({ episode }) => episode)].flatMap(([episode, own]) => [
    ...own.map(({ kind, description }) => `✗ ${kind}: ${description}`),
    ...(episode ? [`  ${episode.name}:`, ...episode.listMessages().map(formatMessage)] : []),
  ]);
}
