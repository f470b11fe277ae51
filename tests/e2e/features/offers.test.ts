// @module-tag slow

import {
  type APIApplicationCommand,
  type APIApplicationCommandBasicOption,
  ApplicationCommandOptionType,
} from 'discord.js';
import { expect, it, onTestFinished } from 'vitest';
import { createAppCore } from '../../../src/app/create-core.ts';
import { toPlainText } from '../../../src/chat/index.ts';
import { createFakeWorkers } from '../../support/app/workers.ts';
import { toPickerCommand } from '../../support/discord/command-parser.ts';
import type { FakeDiscordServer } from '../../support/discord/index.ts';
import { allCommands, allScenarios } from '../../support/group/index.ts';
import { GUEST_PLATFORMS, listMessages, startInDiscord } from '../../support/platforms/guest-bot.ts';
import type { VisibleMessage } from '../../support/platforms/test-chat.ts';
import { silentLog } from '../../support/runner/log.ts';

async function openServices() {
  const { services } = await createAppCore('file::memory:', silentLog, {
    now: Date.now,
    messenger: () => undefined,
  });
  onTestFinished(() => services.workers.close().then(services.store.close));
  return { ...services, workers: createFakeWorkers(allScenarios), random: () => 0.3 };
}

const listMemberEntries = (server: FakeDiscordServer) =>
  (server.commands('global') as unknown as APIApplicationCommand[])
    .filter((command) => command.default_member_permissions === null)
    .flatMap<object>(({ name, options = [] }) =>
      options[0]?.type === ApplicationCommandOptionType.Subcommand
        ? options.map((one) => ({
            line: `/${name} ${one.name}`,
            options: 'options' in one ? one.options : [],
          }))
        : { line: `/${name}`, options },
    ) as { line: string; options: APIApplicationCommandBasicOption[] }[];

it('suggests on Discord only what goes with the options already entered', { timeout: 300_000 }, async () => {
  const { server, member, waitForOutcome } = await startInDiscord(await openServices());
  const entries = listMemberEntries(server);
  expect(entries.length).toBeLessThanOrEqual(25);
  expect(
    entries.filter(({ line, options }) => line === '/setup' || options.some((one) => one.required)),
  ).toEqual([]);
  for (const id of allScenarios.ids)
    expect(await member.autocomplete(`/simulate scenario=${id} preset=`)).toEqual(
      Object.entries(allScenarios.get(id).presets).map(([value, { title }]) => ({
        value,
        name: expect.stringContaining(title.slice(0, 30)),
      })),
    );

  /** Extends a line with the first and the last value that the client offers for an option. */
  const extend = async (line: string, option: APIApplicationCommandBasicOption) => {
    const values =
      'autocomplete' in option
        ? (await member.autocomplete(`${line} ${option.name}=`)).map(({ value }) => value)
        : 'max_value' in option
          ? [option.max_value]
          : ('choices' in option && option.choices?.map(({ value }) => value)) || [];
    return [...new Set([...values.slice(0, 1), ...values.slice(-1)])].map(
      (value) => `${line} ${option.name}="${value}"`,
    );
  };
  const lines: string[] = [];
  for (const { line, options } of entries)
    for (const first of options)
      for (const start of await extend(line, first)) {
        lines.push(start);
        for (const second of options)
          if (second !== first && 'autocomplete' in second) lines.push(...(await extend(start, second)));
      }
  expect(lines.length).toBeGreaterThan(50);
  for (const [i, line] of lines.entries()) {
    // Each line gets a channel and a user of its own, so that no activity is in the way of the next.
    const at = server.world.channel(`channel-${i}`, server.world.home);
    const outcome = await waitForOutcome(() => server.person(`Member ${i}`).command(line, { at }));
    if (outcome !== 'form' && outcome?.isRejection) expect.soft(toPlainText(outcome.blocks), line).toBe('');
  }
});

/** These refusals are about what the crawler has or hasn't done, and not about the offer itself. */
const EXPECTED_REFUSAL =
  /already in progress|To earn the certificate|during an exam|being interviewed|You have no design/;
const COMMAND_NAMES = allCommands.map(({ name }) => name).join('|');

it.each(GUEST_PLATFORMS)(
  'offers only commands and buttons that work on %s',
  { timeout: 600_000 },
  async (_platform, start) => {
    const { organizer, waitForOutcome, server, bot } = await start(await openServices());
    const tried = new Set<string>();
    const isUntried = (key: string) => !tried.has(key) && tried.add(key);

    /** Does something, checks that it was accepted, and returns the messages that it added. */
    async function attempt(description: string, act: () => Promise<void>): Promise<VisibleMessage[]> {
      const before = await listMessages(organizer);
      const outcome = await waitForOutcome(act);
      if (outcome === 'form') {
        expect(await organizer.getOpenForm(), description).toBeDefined();
        return [];
      }
      if (outcome?.isRejection)
        expect.soft(toPlainText(outcome.blocks), description).toMatch(EXPECTED_REFUSAL);
      return (await listMessages(organizer)).filter(({ id }) => !before.some((old) => old.id === id));
    }

    /** Lists the commands in a message as the driver takes them, and checks that they are in the platform's syntax. */
    function listPrintedCommands({ text }: VisibleMessage): string[] {
      const pattern = new RegExp(
        `[\`<](@quorum /|/quorum |/)((?:${COMMAND_NAMES})\\b[^\`\\n]*?)(?:\`|:\\d{15,}>)`,
        'g',
      );
      return [...text.matchAll(pattern)].flatMap(([printed, prefix, words]) => {
        const line = `/${words}`;
        if (!('gateway' in server)) expect.soft(prefix, printed).toBe('/quorum ');
        else if (prefix === '/' && !line.includes('[')) {
          expect.soft(toPickerCommand(server.world, line), printed).toBe(line);
          expect.soft(line, printed).toMatch(/^\/(mock |privacy )?\w+( [a-z]+:.*)?$/);
        }
        return /[[<]|[=:]$/.test(line) ? [] : line;
      });
    }

    const entries = bot.commands.flatMap(({ name, subcommands }) => {
      const listed = subcommands?.filter(({ isInPicker }) => isInPicker) ?? [];
      return listed.length > 1 ? listed.map((one) => `/${name} ${one.name}`) : `/${name}`;
    });
    const printed = new Set<string>();
    for (const line of [...entries, '/setup schedules', '/setup exam'].filter(isUntried)) {
      const open = () => attempt(line, () => organizer.command(line));
      for (let message of await open())
        for (const label of message.buttons.filter((one) => one !== 'Erase everything' && isUntried(one))) {
          // A button can replace its message, and then the others need a new one.
          const current = (await listMessages(organizer)).find(({ id }) => id === message.id);
          if (!current?.buttons.includes(label)) {
            const again = (await open()).find(({ buttons }) => buttons.includes(label));
            if (!again) continue;
            message = again;
          }
          await attempt(`${label} under ${line}`, () => organizer.press(message, label));
        }
    }
    for (const message of await listMessages(organizer))
      for (const line of listPrintedCommands(message)) printed.add(line);
    for (const { name } of allCommands)
      for (const help of await attempt(name, () => organizer.command(`/help ${name}`)))
        for (const line of listPrintedCommands({ ...help, text: /Examples?: .*/.exec(help.text)?.[0] ?? '' }))
          printed.add(line);
    for (const line of [...printed].filter(isUntried)) await attempt(line, () => organizer.command(line));
    expect(tried.size).toBeGreaterThan(100);
  },
);
