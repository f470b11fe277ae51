/**
 * Prints random sentences and questions for a wording check. Give them to someone who has not seen the project, and ask
 * whether each one is natural, stilted or unintelligible.
 *
 * The sentences are real replies. Simulated users type each command, with valid and invalid arguments, and then press
 * random buttons. Every command contributes about equally, so that long lessons do not crowd out short messages.
 *
 * @example
 * node tools/run.mjs tools/wording-sample.ts 7        # 60 sentences and 40 questions for seed 7
 * node tools/run.mjs tools/wording-sample.ts 7 --all  # every sentence that the users saw, for proofreading
 */
import { randomUUID } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { createRandomStream, shuffleList } from '@quorum/sim';
import { buildCommandEvent, createHeadlessBot } from '../bench/grading-bot.ts';
import type { Command } from '../src/bot/command.ts';
import { type ChatEvent, type MessageBlock, toPlainText } from '../src/chat/index.ts';
import { loadCommands } from '../src/infra/content-loader.ts';

const SENTENCE_COUNT = 60;
const QUESTION_COUNT = 40;
const MIN_WORDS = 5;
const PRESSES_PER_VISIT = 8;

const { values, positionals } = parseArgs({ options: { all: { type: 'boolean' } }, allowPositionals: true });
const random = createRandomStream(Number(positionals[0] ?? 1), 'wording');
const { bot, learning, close } = await createHeadlessBot();
const segmenter = new Intl.Segmenter('en-US', { granularity: 'sentence' });
const toKey = (text: string) => text.toLowerCase().replace(/[^a-z]/g, '');
/** Questions are sampled separately. */
const excludedText = toKey(
  globSync('questions/*/*.md')
    .filter((path) => !path.endsWith('README.md'))
    .map((path) => readFileSync(path, 'utf8'))
    .join(''),
);
const seenKeys = new Set<string>();

/** Returns the sentences that have not been seen before. Sentences that differ only in numbers count as the same. */
function extractNewSentences(blocks: readonly MessageBlock[]): string[] {
  const prose = toPlainText(blocks.filter(({ kind }) => ['text', 'heading', 'aside'].includes(kind)));
  return [...segmenter.segment(prose.replaceAll('**', ''))].flatMap(({ segment }) => {
    const key = toKey(segment.replace(/^(?:[✓✗] )?[A-H] /, ''));
    const wordCount = segment.match(/\p{L}{2,}/gu)?.length ?? 0;
    if (wordCount < MIN_WORDS || seenKeys.has(key) || excludedText.includes(key)) return [];
    seenKeys.add(key);
    return segment.trim();
  });
}

function listControls(blocks: readonly MessageBlock[]) {
  return blocks.flatMap((block): Partial<ChatEvent>[] => {
    if (block.kind === 'buttons')
      return block.buttons
        .filter(({ disabled }) => !disabled)
        .map(({ action }) => ({ kind: 'press', action }));
    if (block.kind !== 'select') return [];
    return shuffleList(block.options, random)
      .slice(0, 3)
      .map(({ value }) => ({ kind: 'choose', action: block.action, values: [value] }));
  });
}

/** Runs a command as a new user in a new channel, and then presses random controls of each reply. */
async function visit(commandLine: string): Promise<string[]> {
  const [name = '', ...args] = commandLine.slice(1).split(' ');
  const command = buildCommandEvent(`User ${Math.floor(random() * 1e6)}`, name, args.join(' '));
  let event: ChatEvent = { ...command, channelRef: { ...command.channelRef, channel: randomUUID() } };
  const sentences: string[] = [];
  for (let presses = 0; presses <= PRESSES_PER_VISIT; presses++) {
    const blocks: readonly MessageBlock[] = (await bot.handle(event))?.blocks ?? [];
    sentences.push(...extractNewSentences(blocks));
    const [next]: ChatEvent[] = shuffleList(listControls(blocks), random)
      .map(
        (control) =>
          ({ id: randomUUID(), channelRef: event.channelRef, user: command.user, ...control }) as ChatEvent,
      )
      .filter((candidate) => bot.getAckMode(candidate).type !== 'form');
    if (!next) break;
    event = next;
  }
  return sentences;
}

const sentencesByCommand: string[][] = [];
for (const { name, examples = [], subcommands = {} } of await loadCommands<Command>()) {
  const lines = [`/${name}`, `/${name} nonsense`, `/help ${name}`, ...examples];
  const sentences: string[] = [];
  for (const line of [...lines, ...Object.keys(subcommands).map((subcommand) => `/${name} ${subcommand}`)])
    sentences.push(...(await visit(line)));
  sentencesByCommand.push(shuffleList(sentences, random).map((sentence) => `(/${name}) ${sentence}`));
}
await close();

const sentences = sentencesByCommand
  .flatMap((group) => group.map((sentence, rank) => ({ sentence, rank: rank + random() })))
  .sort((a, b) => a.rank - b.rank)
  .map(({ sentence }) => sentence);
console.log(`# Sentences, drawn from ${sentences.length}`);
for (const [i, sentence] of (values.all ? sentences.sort() : sentences.slice(0, SENTENCE_COUNT)).entries())
  console.log(`${i + 1}. ${sentence}`);
if (!values.all)
  for (const [i, { file }] of shuffleList(learning.bank.questions, random)
    .slice(0, QUESTION_COUNT)
    .entries()) {
    const body = readFileSync(file, 'utf8').replace(/^---[\s\S]*?\n---\n|^- heard:.*\n| \(also: .*\)$/gm, '');
    console.log(`\n# Question ${i + 1} (${file})\n${body.trim()}`);
  }
