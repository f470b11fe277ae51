/** Model-written notes with a model's recorded replies to them, and a local server that replays such replies. */
import { readFileSync } from 'node:fs';
import { onTestFinished } from 'vitest';
import type {
  OpinionReply,
  SourcedTranslation,
} from '../../../src/features/design/rules/design-test/replies.ts';
import { createFakeInterviewerModel, type ScriptedTurn, startScriptedModelServer } from './llm-server.ts';

export interface RecordedTest {
  readonly problem: string;
  readonly notes: string;
  readonly translation: SourcedTranslation;
  readonly opinion: OpinionReply;
  /** Only Payments has the member's answer, and the translation after it. */
  readonly repair: string;
  readonly repaired: SourcedTranslation;
}

export const readRecordedTest = (name: string): RecordedTest =>
  JSON.parse(readFileSync(new URL(`../../fixtures/design-tests/${name}.json`, import.meta.url), 'utf8'));

type Line = SourcedTranslation['lines'][number];

/** Changes the lines whose code matches, as a careless or dishonest translator would. */
export const changeLines = (
  translation: SourcedTranslation,
  pattern: RegExp,
  change: (line: Line) => Line | [],
): SourcedTranslation => ({
  ...translation,
  lines: translation.lines.flatMap((line) => (pattern.test(line.code) ? change(line) : line)),
});

/** Connects a model that gives each tool's queued replies in turn, and then repeats the last. An object is the tool's input. */
export async function connectReplayingModel({ services }: { readonly services: object }) {
  type Tool = keyof typeof replies;
  type Replies = (object | ScriptedTurn)[];
  const replies = { write_design: [] as Replies, give_opinion: [{ points: [] }] as Replies };
  const findTool = (request: object): Tool =>
    JSON.stringify(request).includes('"name":"write_design"') ? 'write_design' : 'give_opinion';
  const server = await startScriptedModelServer((request) => {
    const tool = findTool(request);
    const reply = replies[tool].length > 1 ? replies[tool].shift() : replies[tool][0];
    return typeof reply === 'object' ? { [tool]: reply } : reply;
  });
  onTestFinished(server.close);
  Object.assign(services, { translatorModel: createFakeInterviewerModel(server) });
  return {
    server,
    replies,
    /** Returns the messages of each request for a tool, as one text. */
    listRequests: (tool: Tool): string[] =>
      server.requests
        .filter((request) => findTool(request) === tool)
        .map(({ messages }) => messages.map(({ content }) => content).join('\n')),
  };
}
