import { randomUUID } from 'node:crypto';
import { createAppCore } from '../../src/app/create-core.ts';
import type { AppServices } from '../../src/app/services.ts';
import { createBot } from '../../src/bot/index.ts';
import type { ChatEvent } from '../../src/chat/index.ts';
import { CHAT_GRADING_LIMITS, createGradingService, type GradingLimits } from '../../src/grader/index.ts';
import { timelineViewRenderJob } from '../../src/infra/render/jobs.ts';

/**
 * Creates the whole bot, including worker threads and rendering, without a chat platform. Internal errors are
 * collected in `errors`.
 */
export async function createHeadlessBot(
  limits: Partial<GradingLimits> = {},
  outbox: AppServices['outbox'] = () => undefined,
) {
  const errors: string[] = [];
  const error = (details: { err?: Error }) => void errors.push(String(details.err?.stack));
  const log = { debug() {}, info() {}, warn() {}, error };
  const { services, commands } = await createAppCore('file::memory:', log, {
    now: Date.now,
    outbox,
  });
  const { store, learning, workers } = services;
  const grading = createGradingService({ ...CHAT_GRADING_LIMITS, ...limits }, (view) =>
    workers.run(timelineViewRenderJob, view),
  );
  const bot = createBot(commands, { ...services, grading }, log);
  const close = () => Promise.all([grading.close(), workers.close(), store.close()]);
  return { bot, store, learning, grading, errors, close };
}

export const buildCommandEvent = (
  userName: string,
  name: string,
  argumentText: string,
): Extract<ChatEvent, { kind: 'command' }> => ({
  kind: 'command',
  id: randomUUID(),
  channelRef: { platform: 'page', workspaceId: 'page', channel: 'general' },
  user: { platform: 'page', workspaceId: 'page', id: userName, name: userName },
  name,
  argumentText,
});

export function buildSubmissionEvent(
  userName: string,
  exercise: string,
  file: string | Uint8Array,
): ChatEvent {
  const bytes = Buffer.from(file);
  return {
    ...buildCommandEvent(userName, 'exercise', `submit ${exercise}`),
    files: { file: [{ name: 'mine.ts', sizeBytes: bytes.length, read: async () => bytes }] },
  };
}
