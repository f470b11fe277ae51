/** What a member sees in private: their own entry, and the details of the results. */

import { truncateAtWord } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import {
  buttons,
  code,
  footnote,
  formatTimeTag,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { loadJudgedProblem } from '../../../content/problems/judged.ts';
import {
  assertNotInterviewedOn,
  breakLinks,
  buildVerdictBlocks,
  describeForfeit,
  judgeInWorker,
  requireUnlockedTarget,
} from '../../design/index.ts';
import { dropFormerMembers } from '../../practice/index.ts';
import { weekActions } from '../actions.ts';
import {
  describeEntry,
  describeRanking,
  describeTurnout,
  formatResult,
  getShownNames,
  listResultEntries,
} from '../posts.ts';
import { describeWeeklyProblem } from '../problem.ts';
import { describeFailure, findCommonFailure, rankEntries, rankShownEntries } from '../ranking.ts';
import type { WeekContext } from '../services.ts';
import type { WeekEntry } from '../store/entries.ts';
import type { Week } from '../store/weeks.ts';

/** A select on Discord has at most 25 options. */
const DESIGNS_PER_PAGE = 20;
const MAX_STATEMENT_LENGTH = 300;

export async function buildEntryBlocks(week: Week, { store, learner }: WeekContext): Promise<MessageBlock[]> {
  const { title, statement, hasLoad } = await describeWeeklyProblem(week.problem, { store });
  const entry = await store.weekEntries.get(week.id, learner.id);
  const shownAs = entry?.shownAs ?? undefined;
  return [
    heading(`Problem of the week: ${title}`),
    text(truncateAtWord(statement, MAX_STATEMENT_LENGTH)),
    text(
      `You write a design, and the judge, a program, runs it and accepts it or shows how it fails.${hasLoad ? ` To be ranked, get a design accepted${shownAs === undefined ? ' and press **Show my design and name**' : ''}. The cheapest to run wins.` : ''}`,
    ),
    text(`${describeEntry(entry)} Submit as often as you like until ${formatTimeTag(week.closesAt)}.`),
    text(
      shownAs === undefined
        ? `**Your design won’t be shown.** The results will count it, without ${hasLoad ? 'a rank, its cost or ' : ''}your name. Any points still appear on the leaderboard.`
        : `**Your design will be shown** under the name ${escapeDisplayName(shownAs)} once the week closes, if it is accepted. You can hide it at any time.`,
    ),
    footnote(describeRanking(hasLoad)),
    buttons(
      {
        action: crossFeatureActions.judge.brief.id({ problemId: week.problem }),
        label: 'Open the problem',
        style: 'primary',
      },
      shownAs === undefined
        ? {
            action: weekActions.consent.id({ weekId: week.id, choice: 'show' }),
            label: 'Show my design and name',
          }
        : {
            action: weekActions.consent.id({ weekId: week.id, choice: 'hide' }),
            label: 'Keep my design private',
          },
    ),
  ];
}

/** @param page It starts at 0. */
export async function buildResultsReply(week: Week, page: number, context: WeekContext): Promise<Reply> {
  const { title, hasLoad } = await describeWeeklyProblem(week.problem, context);
  const entries = await listResultEntries(week, context);
  const { tiers, unranked } = rankShownEntries(entries);
  const names = getShownNames(entries);
  const rows = [
    ...tiers.flatMap((tier) => tier.entries.map((entry) => ({ ...entry, place: `Rank ${tier.rank}` }))),
    ...unranked.map((entry) => ({ ...entry, place: 'No rank' })),
  ].map(({ learner: author, place, design }) => ({
    author,
    name: names.get(author) ?? '',
    summary: `${place}, ${formatResult(design)}`,
  }));
  const visible = rows.slice(page * DESIGNS_PER_PAGE, (page + 1) * DESIGNS_PER_PAGE);
  const options = visible.map(({ author, name, summary }) => ({
    value: String(author),
    label: name,
    description: summary,
  }));
  const hasPrivate = entries.some(({ design, shownAs }) => design && shownAs === null);
  const lines = [
    `${describeTurnout(entries)}${hasPrivate ? ' Private designs aren’t listed.' : ''}`,
    ...describeOwnResult(entries, context.learner.id),
    ...visible.map(({ name, summary }) => `- ${summary}: ${escapeDisplayName(name)}`),
  ];
  const forfeit = await describeForfeit({ problem: week.problem, followUp: 0 }, context, 'Opening a design');
  const select: MessageBlock = {
    kind: 'select',
    action: weekActions.design.id({ weekId: week.id }),
    placeholder: 'Open a design (counts as seeing the answer)',
    options,
  };
  const actions = [
    ...(findCommonFailure(entries)
      ? [{ action: weekActions.counterexample.id({ weekId: week.id }), label: 'Most common mistake' }]
      : []),
    ...((page + 1) * DESIGNS_PER_PAGE < rows.length
      ? [{ action: weekActions.results.id({ weekId: week.id, page: page + 1 }), label: 'More designs' }]
      : []),
    ...(!names.has(context.learner.id)
      ? []
      : [
          {
            action: weekActions.consent.id({ weekId: week.id, choice: 'hide' }),
            label: 'Hide my design for good',
          },
        ]),
  ];
  return privateReply(
    heading(`Results: ${title}`),
    text(lines.join('\n')),
    ...(options.length > 0
      ? [footnote(describeRanking(hasLoad)), ...(forfeit ? [text(forfeit)] : []), select]
      : []),
    buttons(...actions, { action: weekActions.summary.id({ weekId: week.id }), label: 'Week in review' }),
  );
}

/** A private solver learns where they would stand among the shown designs, which says nothing about other private ones. */
function describeOwnResult(entries: readonly WeekEntry[], viewer: number): string[] {
  const own = entries.find(({ learner }) => learner === viewer);
  if (!own?.design) return [];
  const { tiers } = rankEntries(entries.filter((entry) => entry === own || entry.shownAs !== null));
  const rank = tiers.find((tier) => tier.entries.some(({ learner }) => learner === viewer))?.rank;
  const result = formatResult(own.design);
  return [
    own.shownAs === null
      ? `**Your private design:** ${result}.${rank ? ` It would have rank ${rank} among those shown.` : ''}`
      : `**Your design:** ${rank ? `Rank ${rank}` : 'No rank'}, ${result}.`,
  ];
}

/** @throws UserError unless the design's author agreed to show it and is still a member. */
export async function buildDesignReply(week: Week, author: number, context: WeekContext): Promise<Reply> {
  const { store, learner, now } = context;
  await assertNotInterviewedOn(week.problem, context);
  const target = { problem: week.problem, followUp: 0 };
  const { title } = await describeWeeklyProblem(week.problem, context);
  const entry = await store.weekEntries.get(week.id, author);
  const [current] = entry?.shownAs ? await dropFormerMembers([entry], week.channelRef, context) : [];
  const { design, shownAs } = current ?? {};
  if (!design || !shownAs) throw new UserError('That design isn’t shown.');
  await store.transaction(async () => {
    if (author !== learner.id) await store.designSubmissions.recordAnswerView(learner.id, target, now());
    // With an entry, the reader can't take the design to another server and be ranked for it there.
    await store.weekEntries.update(week.id, learner.id);
  });
  return privateReply(
    text(`**${escapeDisplayName(shownAs)}**: ${escapeDisplayName(title)}, ${formatResult(design)}`),
    code(design.text),
  );
}

/** The steps come from one of the problem's own wrong designs, because a member's would give their design away. */
export async function buildCounterexampleReply(week: Week, context: WeekContext): Promise<Reply> {
  await assertNotInterviewedOn(week.problem, context);
  const failure = findCommonFailure(await listResultEntries(week, context));
  if (!failure)
    throw new UserError('No mistake was common enough that week to show without giving a member away.');
  const introduction = `The most common mistake failed the ${failure.test} test. ${breakLinks(failure.description)}`;
  const examples = (await loadJudgedProblem(week.problem))?.designs.filter(
    ({ folder }) => folder === 'rejected',
  );
  for (const example of examples ?? []) {
    const target = await requireUnlockedTarget({ problem: week.problem, followUp: 0 }, context);
    const verdict = await judgeInWorker(target, example.text, context);
    if (describeFailure(verdict)?.description === failure.description)
      return privateReply(
        text(`${introduction}\n\nThis example fails in the same way. It isn’t from a member.`),
        code(example.text),
        ...(await buildVerdictBlocks(verdict, context)),
      );
  }
  return privateReply(
    text(introduction),
    footnote('I have no example that fails in this way, and the members’ own counterexamples are private.'),
  );
}
