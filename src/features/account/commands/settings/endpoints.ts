/** Implements `AccountApi`. Every endpoint acts on the requester's own account. */
import * as z from 'zod';
import { allowAll, defineEndpoints } from '../../../../bot/command.ts';
import { clearFormDrafts, refreshFormDraft } from '../../../../bot/form-drafts.ts';
import { DRAFT_LIMITS, isEditableInChat } from '../../../../lib/drafts.ts';
import { BOX_SHAPES, DRAWING_LIMITS, type Drawing, getDrawing } from '../../../../lib/drawing.ts';
import type { AccountApi } from '../../api.ts';
import { createAssistantToken } from '../../flows/assistant-tokens.ts';
import { createLinkCode, mergeAccounts, tryLinkCode } from '../../flows/link.ts';
import type { AccountServices } from '../../services.ts';

const linkCodeInput = z.object({ code: z.string().max(20) });
const name = z.string().min(1).max(250);
const version = z.string().regex(/^[\w-]{1,40}$/);
/** The bound keeps the size of a drawing's picture finite. */
const coordinate = z.number().min(-1e9).max(1e9);
const point = { x: coordinate, y: coordinate };
const id = z.string().max(100);
const box = z.object({
  id,
  name: z.string().max(DRAWING_LIMITS.nameLength),
  shape: z.enum(BOX_SHAPES),
  hasAutomaticShape: z.boolean().optional(),
  ...point,
});
const arrow = z.object({
  id,
  from: id,
  to: id,
  label: z.string().max(DRAWING_LIMITS.labelLength),
  heads: z.enum(['none', 'both']).optional(),
});
const whiteboard = z
  .object({
    positions: z.array(z.object({ name: z.string().max(200), ...point })).max(DRAFT_LIMITS.positions),
    notes: z
      .array(z.object({ id, text: z.string().max(DRAFT_LIMITS.noteLength), ...point }))
      .max(DRAFT_LIMITS.notes),
    boxes: z.array(box).max(DRAWING_LIMITS.boxes).optional(),
    arrows: z.array(arrow).max(DRAWING_LIMITS.arrows).optional(),
  })
  .refine(hasValidIds, 'Every ID in a drawing must be unique, and every arrow must join its boxes or notes.');

function hasValidIds(drawing: Partial<Drawing>): boolean {
  const { boxes, arrows, notes } = getDrawing(drawing);
  const ids = [...boxes, ...notes, ...arrows].map((item) => item.id);
  const ends = new Set([...boxes, ...notes].map((item) => item.id));
  return new Set(ids).size === ids.length && arrows.every(({ from, to }) => ends.has(from) && ends.has(to));
}

export const accountEndpoints = defineEndpoints<AccountApi, AccountServices>({
  'settings/create-link-code': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => ({ code: await createLinkCode(context) }),
  },
  'settings/preview-link': {
    input: linkCodeInput,
    policy: allowAll,
    run: ({ code }, context) => tryLinkCode(code, context),
  },
  'settings/link': {
    input: linkCodeInput,
    policy: allowAll,
    async run({ code }, context) {
      const { warning } = await mergeAccounts(code, context);
      return { isAnswerLeft: warning !== undefined };
    },
  },
  'settings/drafts': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, { store, learner }) => ({ drafts: await store.drafts.list(learner.id) }),
  },
  'settings/draft': {
    input: z.object({ name }),
    policy: allowAll,
    run: async (input, { store, learner }) => ({
      versions: await store.drafts.listVersions(learner.id, input.name),
    }),
  },
  'settings/save-draft': {
    input: z.object({
      name,
      version,
      replaces: z.array(version).max(DRAFT_LIMITS.replacedVersions),
      text: z.string().max(DRAFT_LIMITS.textLength).optional(),
      whiteboard: whiteboard.optional(),
    }),
    policy: allowAll,
    async run(input, context) {
      const { store, learner, now } = context;
      const otherVersions = await store.drafts.save(learner.id, input, now());
      if (isEditableInChat(input.name)) await refreshFormDraft(learner.id, input.name, context);
      return { otherVersions };
    },
  },
  'settings/delete-drafts': {
    input: z.object({}),
    policy: allowAll,
    async run(_input, context) {
      const { store, learner } = context;
      await store.drafts.deleteAll(learner.id);
      await clearFormDrafts(await store.learners.listIdentities(learner.id), context);
      return {};
    },
  },
  'settings/assistant': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, { store, learner }) => ({
      createdAt: (await store.assistantTokens.findByLearner(learner.id))?.createdAt,
    }),
  },
  'settings/create-token': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => ({ token: (await createAssistantToken(context)).token }),
  },
  'settings/revoke-token': {
    input: z.object({}),
    policy: allowAll,
    async run(_input, { store, learner }) {
      await store.assistantTokens.deleteByLearner(learner.id);
      return {};
    },
  },
});
