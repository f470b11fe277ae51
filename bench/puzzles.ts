/** Measures design review puzzles: the cost of a move, the length of a game, and a whole server playing at once. */
import { setTimeout as sleep } from 'node:timers/promises';
import { PuzzleGame } from '@quorum/judge/puzzle';
import { NEW_PLAY, type Puzzle, type PuzzleAction } from '@quorum/judge/puzzle-play';
import { getElementOrThrow } from '@quorum/util';
import { listPuzzles } from '../src/content/puzzles.ts';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/benchmark-result.ts';
import { startFakeDiscord } from '../tests/support/discord/index.ts';
import { BenchmarkBotProcess } from './bot-process.ts';

const MEMBER_COUNT = 200;
/** All members make each of their presses within this time: a brisk pace for a three-minute puzzle, and a frantic one. */
const ROUNDS_MS = [5000, 2000];
const POLL_MS = 500;
const REPLY_TIMEOUT_MS = 15_000;

/** Plays at par in a new game, which has cached no step, and returns the index and the CPU time of each press. */
function playAtPar(puzzle: Puzzle) {
  const { moves } = new PuzzleGame(puzzle).getShortestAttack();
  const actions = [
    { kind: 'call', index: puzzle.answer.requirement },
    ...moves.map((index) => ({ kind: 'move' as const, index })),
    { kind: 'fix', index: puzzle.answer.fix },
  ] satisfies PuzzleAction[];
  const game = new PuzzleGame(puzzle);
  let play = NEW_PLAY;
  return actions.map((action) => {
    const start = process.threadCpuUsage();
    play = game.act(play, action).play;
    const { user, system } = process.threadCpuUsage(start);
    return { ...action, cpuMs: (user + system) / 1000 };
  });
}

/** Runs the bot in its own process, connected through discord.js to the local test server. */
async function playTogether(
  puzzle: Puzzle,
  roundMs: number,
): Promise<{ acksMs: number[]; finishedCount: number }> {
  // Fix it, the first button after an attack, leads to the fixes.
  const indexes = playAtPar(puzzle).flatMap(({ kind, index }) => (kind === 'fix' ? [0, index] : index));
  const discord = await startFakeDiscord();
  const bot = await BenchmarkBotProcess.start(undefined, {
    DISCORD_API_URL: discord.apiUrl,
    DISCORD_TOKEN: discord.token,
    DISCORD_GUILD_ID: discord.guildId,
  });
  const measureAck = async () => {
    const interaction = getElementOrThrow([...discord.world.interactions.values()], -1);
    // The test server refuses an acknowledgment after Discord's three seconds.
    await Promise.race([new Promise((onAck) => Object.assign(interaction, { onAck })), sleep(3000)]);
    return Date.now() - interaction.at;
  };
  try {
    while (discord.commands('guild').length === 0) await sleep(250);
    // The first commands may arrive before the bot has connected.
    do await discord.person('Ana').command('/help');
    while ((await measureAck()) >= 3000);

    const acksMs: number[] = [];
    const games = Array.from({ length: MEMBER_COUNT }, async (_, position) => {
      const member = discord.person(`Member${position}`);
      const readNextTurn = async (previousText?: string) => {
        await Promise.all([measureAck().then((ms) => acksMs.push(ms)), sleep(roundMs)]);
        // Polling at the test client's own pace would take the CPU from the bot.
        for (let waitedMs = 0; waitedMs < REPLY_TIMEOUT_MS; waitedMs += POLL_MS) {
          const latest = (await member.waitForMessages(() => true)).at(-1);
          if (latest && latest.text !== previousText) return latest;
          await sleep(POLL_MS);
        }
        throw new Error('The bot did not reply.');
      };
      await sleep((position * roundMs) / MEMBER_COUNT);
      await member.command(`/design review ${puzzle.id}`);
      let message = await readNextTurn();
      for (const index of indexes) {
        await member.press(message, getElementOrThrow(message.buttons, index));
        message = await readNextTurn(message.text);
      }
      return message.buttons.includes('Next puzzle');
    });
    // A member who is refused or gets no reply can't go on, and doesn't count as finished.
    const outcomes = await Promise.all(games.map((game) => game.catch(() => false)));
    return { acksMs, finishedCount: outcomes.filter(Boolean).length };
  } finally {
    bot.stop();
    await discord.close();
  }
}

const withLimit = (name: string, value: number, unit: string, limit: number): BenchmarkResult => ({
  name,
  value,
  unit,
  target: `≤ ${limit}`,
  ok: value <= limit,
});

export async function benchmarkPuzzles(): Promise<BenchmarkResult[]> {
  const puzzles = listPuzzles();
  const games = puzzles.map(playAtPar);
  const listCpuTimes = (wanted: PuzzleAction['kind']) =>
    games.flat().flatMap(({ kind, cpuMs }) => (kind === wanted ? cpuMs : []));
  const pressCounts = games.map((presses) => presses.length + 1);
  const crowdResults: BenchmarkResult[] = [];
  for (const roundMs of ROUNDS_MS) {
    const { acksMs, finishedCount } = await playTogether(
      getElementOrThrow(puzzles, puzzles.length >> 1),
      roundMs,
    );
    const crowd = `${MEMBER_COUNT} players pressing every ${roundMs / 1000} s`;
    crowdResults.push(
      { name: `${crowd}, median acknowledgment`, value: computeUpperMedian(acksMs), unit: 'ms' },
      withLimit(`${crowd}, slowest acknowledgment`, Math.max(...acksMs), 'ms', 1000),
      withLimit(`${crowd}, refused or unanswered`, MEMBER_COUNT - finishedCount, 'players', 0),
    );
  }
  return [
    withLimit('CPU time of a move, median', computeUpperMedian(listCpuTimes('move')), 'ms', 20),
    withLimit('CPU time of a move, maximum', Math.max(...listCpuTimes('move')), 'ms', 20),
    {
      name: 'CPU time to open an attack, once per thread, maximum',
      value: Math.max(...listCpuTimes('call')),
      unit: 'ms',
    },
    {
      name: 'CPU time to judge the right fix, once per thread, maximum',
      value: Math.max(...listCpuTimes('fix')),
      unit: 'ms',
    },
    withLimit(
      `presses at par, median of ${puzzles.length} puzzles`,
      computeUpperMedian(pressCounts),
      'presses',
      10,
    ),
    { name: 'presses at par, maximum', value: Math.max(...pressCounts), unit: 'presses' },
    ...crowdResults,
  ];
}
