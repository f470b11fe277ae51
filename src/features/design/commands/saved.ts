/** `/design saved`, which keeps the designs and drafts from before every design belonged to a problem readable. */
import * as z from 'zod';
import { allowAll, defineSubcommand, UserError } from '../../../bot/command.ts';
import {
  code,
  footnote,
  formatTimeTag,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { isRetiredDraftName } from '../../../lib/drafts.ts';
import type { DesignRunConfig } from '../../../load-simulator/model/run-config.ts';
import { designActions } from '../actions.ts';
import { createDesignRunConfig } from '../design-cache.ts';
import { listSavedDesigns, MAX_LOADED_RUNS } from '../saved-designs.ts';
import type { DesignContext, DesignServices } from '../services.ts';
import { createDesignFileBlock } from './design-file.ts';
import { describeRun } from './run-reply.ts';

/** Slack allows this many options in a select. */
const MAX_LISTED_DESIGNS = 100;
const MAX_DRAFT_NAME_LENGTH = 75;
/** The most characters that fit in a Discord message together with a run. */
const MAX_INLINE_DESIGN_LENGTH = 1500;

const READ_ONLY_NOTE =
  'Designs from an earlier version of Quorum are read-only, and `/privacy export` includes them all. To write a new one, use `/design submit`.';

const savedInput = z.object({
  design: z.string().max(200).optional().describe('The ID of one of your designs (default: list them)'),
});

export const savedSubcommand = defineSubcommand<DesignServices, typeof savedInput>({
  summary: 'Read the designs that you saved in an earlier version of Quorum',
  private: true,
  policy: allowAll,
  input: savedInput,
  run: ({ design }, context) =>
    design === undefined ? buildSavedListReply(context) : buildSavedDesignReply(design, context),
});

async function buildSavedListReply(context: DesignContext): Promise<Reply> {
  const { saved, draftNames } = await listSavedDesigns(context);
  const options = [
    // A draft's name is whatever a browser sent, so it may be too long for a select.
    ...draftNames
      .filter((name) => name.length <= MAX_DRAFT_NAME_LENGTH)
      .map((name) => ({ value: name, label: `Draft: ${name.split('/').at(-1)}` })),
    ...saved.map(({ id, title }) => ({ value: id, label: title, description: id })),
  ];
  if (options.length === 0)
    return privateReply(
      text(
        'You have no designs from an earlier version of Quorum. Use `/design submit` to see your problems.',
      ),
    );
  return privateReply(
    heading('Your earlier designs'),
    {
      kind: 'select',
      action: designActions.saved.id(),
      placeholder: 'Open a design',
      options: options.slice(0, MAX_LISTED_DESIGNS),
    },
    footnote(READ_ONLY_NOTE),
  );
}

/**
 * Shows the text of one of the learner's own designs or drafts, and a run of it if it still runs.
 *
 * @param key A design's id or a draft's name.
 * @throws UserError if the learner has no such design.
 */
export async function buildSavedDesignReply(key: string, context: DesignContext): Promise<Reply> {
  const versions = await findVersions(key, context);
  const [newest] = versions;
  if (!newest)
    throw new UserError('You have no saved design with that ID. Use `/design saved` to list yours.');
  const run = await describeRun(newest.runConfig, context);
  return privateReply(
    ...versions.flatMap(({ runConfig, at }): MessageBlock[] => [
      text(`**Saved ${formatTimeTag(at)}**`),
      runConfig.text.length <= MAX_INLINE_DESIGN_LENGTH
        ? code(runConfig.text)
        : createDesignFileBlock(runConfig.text),
    ]),
    ...(run?.blocks ?? [text('This design can no longer be run, so only its text is shown.')]),
    footnote(READ_ONLY_NOTE),
  );
}

/** A draft has several versions after conflicting edits. The newest comes first. */
async function findVersions(
  key: string,
  { store, learner }: DesignContext,
): Promise<readonly { readonly runConfig: DesignRunConfig; readonly at: number }[]> {
  if (!isRetiredDraftName(key)) {
    const runs = await store.designs.listRuns(learner.id, MAX_LOADED_RUNS);
    const run = runs.find(({ id }) => id === key.toLowerCase());
    const runConfig = run && (await store.designs.get(run.id));
    return run && runConfig ? [{ runConfig, at: run.at }] : [];
  }
  return (await store.drafts.listVersions(learner.id, key)).flatMap(({ text: draftText, savedAt }) =>
    draftText?.trim() ? { runConfig: createDesignRunConfig(draftText), at: savedAt } : [],
  );
}
