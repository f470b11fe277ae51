// @module-tag slow
// @module-tag browser

import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { createRunConfig, tellStory } from '@quorum/sim';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { listUnits } from '../../../src/content/syllabus.ts';
import { loadScenarios } from '../../../src/infra/content-loader.ts';
import { getBuiltPath } from '../../../src/lib/built-path.ts';
import type { RunRequest } from '../../../web/simulator/worker-messages.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';
import { auditView, borrowWorkspace, VIEWPORTS, type Workspace } from '../../support/web/workspace.ts';

let workspace: Workspace;
let page: Page;
beforeAll(async () => {
  workspace = await borrowWorkspace();
  page = await workspace.openPage('Ada', '/simulate');
});
afterEach(() => expect(workspace.pageErrors).toEqual([]));
afterAll(() => workspace.close());

const getButton = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
const readPosition = () => page.getByRole('slider', { name: 'Position' }).inputValue();
const readHeadline = () => page.locator('.outcome > strong').innerText();
const readFaultExplanation = () => page.locator('.fault-explanation').innerText();
const measureOverflow = () =>
  page.locator('.run-player').evaluate((player) => player.scrollHeight - player.clientHeight);

const readMoment = () => page.getByRole('list', { name: 'What happens' }).innerText();
const readFocusedText = () => page.locator(':focus').innerText();

/** Opens a page for someone who hasn't joined. */
const openVisitorPage = (reducedMotion: 'reduce' | 'no-preference') =>
  workspace.browser.newPage({ baseURL: workspace.server.url, viewport: VIEWPORTS.desktop, reducedMotion });

async function inspectRun(address: string): Promise<void> {
  await page.goto(address);
  await getButton('Inspect').click();
  await getButton('Inspect').blur();
}

it('lets a newcomer crash a Raft leader and find its uncommitted entry', async () => {
  await page.getByRole('link', { name: 'Raft', exact: true }).waitFor();
  expect(await auditView(page, 'simulator-catalog')).toEqual([]);
  await page.getByRole('link', { name: 'Raft', exact: true }).click();
  await page.getByText('Click a node to crash it').waitFor();
  await getButton('Inspect').click();
  await page.getByRole('slider', { name: 'Position' }).fill('0');

  // The first uncommitted entry is the new leader's no-op. A client's write follows.
  const uncommittedWrite = page.getByRole('img', { name: /^Entry \d+: \w+=.*, uncommitted$/ });
  for (let i = 0; i < 20 && (await uncommittedWrite.count()) === 0; i++)
    await getButton('Next uncommitted entry').click();
  await getButton(/^n\d: leader/).click();
  await getButton(/^Crash n\d/).click();
  const crashed = getButton(/^n\d: crashed \(was leader\)/);
  const leader = (await crashed.getAttribute('aria-label'))?.slice(0, 2);
  const leaderLog = page.getByRole('row').filter({ has: page.getByRole('rowheader', { name: leader }) });
  expect(await leaderLog.locator(uncommittedWrite).count()).toBe(1);
  expect(page.url()).toContain(`inject=crash:${leader}:`);
  // The page is dimmed while it extends the run to show the reaction.
  await page.waitForURL(/duration=/);
  await page.locator('.workspace[aria-busy=false]').waitFor();
  expect(await auditView(page, 'simulator-raft')).toEqual([]);

  const position = await readPosition();
  await page.reload();
  await getButton('Inspect').click();
  await crashed.waitFor();
  expect(await readPosition()).toBe(position);

  await getButton(/^Undo: Crash/).click();
  await getButton(/^n\d: leader/).waitFor();
  await page.goBack();
  await crashed.waitFor();
  await page.goBack();
  await getButton(/^n\d: leader/).waitFor();
  expect(await readPosition()).toBe(position);
});

it('steps, plays, inspects a message and cuts a link by keyboard, without a request', async () => {
  await inspectRun('/simulate/raft?preset=leader-crash&t=300');
  await getButton('Play').waitFor();
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.keyboard.press('Shift+ArrowRight');
  await getButton(/^n\d: crashed/).waitFor();
  expect(await readPosition()).toBe('430000');
  await page.keyboard.press('ArrowLeft');
  expect(Number(await readPosition())).toBeLessThan(430_000);
  await page.keyboard.press('Space');
  await getButton('Pause').waitFor();
  await page.keyboard.press('Space');
  await page.getByRole('slider', { name: 'Position' }).fill('300000');
  await page.keyboard.press('Shift+ArrowLeft');
  await getButton(/^Message from/)
    .first()
    .press('Enter');
  expect(await page.getByRole('dialog').innerText()).toMatch(/Sent.*Received.*Delivered.*"term"/s);
  await page.keyboard.press('Escape');
  expect(requests.filter((url) => !url.endsWith('icon.svg'))).toEqual([]);

  await getButton('Link between n1 and n2').press('Enter');
  await page.keyboard.press('Enter');
  await getButton('Link between n1 and n2, cut').press('Enter');
  await getButton(/^Heal the network/).press('Enter');
  await getButton('Link between n1 and n2').waitFor({ state: 'attached' });
});

it('refuses a bad value beside its field, and keeps the run and its address', async () => {
  await inspectRun('/simulate/raft?preset=partition&inject=crash:n5:300&t=600');
  await getButton('Parameters').click();
  const [address, headline] = [page.url(), await readHeadline()];
  const getField = (name: string) => page.getByRole('textbox', { name, exact: true });
  for (const [name, text, reason] of [
    ['nodes', 'abc', 'nodes must be a whole number'],
    ['nodes', '', 'Enter a value, such as 5.'],
    ['nodes', '3', 'n5'],
    ['Seed', '', 'Enter a value, such as'],
    ['Seed', '1.5', 'seed must be a whole number, 0 or greater; got 1.5.'],
    ['Seed', '9'.repeat(17), 'seed must be at most 9007199254740991'],
    ['Seed', 'abc', 'seed must be a whole number, 0 or greater; got abc.'],
  ] as const) {
    await getField(name).fill(text);
    await getField(name).press('Enter');
    await page
      .locator('.setting', { has: getField(name) })
      .getByRole('alert')
      .getByText(reason)
      .waitFor();
    expect([await getField(name).inputValue(), page.url(), await readHeadline()]).toEqual([
      text,
      address,
      headline,
    ]);
  }
  expect(await auditView(page, 'simulator-refusal')).toEqual([]);

  await getField('Seed').fill(' 12 ');
  await getField('Seed').press('Enter');
  await page.waitForURL(/seed=12&.*crash:n5/);
  expect(await page.getByRole('alert').count()).toBe(0);
});

it('reruns with new parameters and posts the run to a channel', async () => {
  await inspectRun('/simulate/raft?preset=partition&t=600');
  await getButton('Parameters').click();
  const nodes = page.getByRole('textbox', { name: 'nodes', exact: true });
  await nodes.fill('3000');
  await nodes.press('Enter');
  await page.getByRole('alert').getByText('nodes must be a whole number').waitFor();
  await nodes.fill('7');
  await nodes.press('Enter');
  await getButton(/^n7: /).waitFor();
  expect(await auditView(page, 'simulator-parameters')).toEqual([]);

  await getButton('Share').click();
  expect(`${await page.getByLabel('Link to this moment').inputValue()}&show=controls`).toBe(page.url());
  const command = await page.getByLabel('Command for Discord or Slack').inputValue();
  expect(command).toContain('nodes=7');
  await getButton('Post').click();
  await page.getByRole('link', { name: 'Open #general' }).click();
  await page.getByText('7 nodes').first().waitFor({ state: 'attached' });
});

describe('a story that unfolds', () => {
  const lastMoment = '/simulate/cache?preset=stampede&t=200';

  it('opens with at most eight controls, and gives nothing away', { timeout: 600_000 }, async () => {
    const scenarios = await loadScenarios();
    const stories = scenarios.ids.flatMap((id) =>
      Object.entries(scenarios.get(id).stories ?? {}).map(([preset, story]) => ({ id, preset, story })),
    );
    const raft = stories.filter(({ id, preset }) => id === 'raft' && preset === 'leader-crash');
    for (const { id, preset, story } of [...raft, ...sampleSweep(stories, 4)]) {
      await page.goto(`/simulate/${id}?preset=${preset}`);
      await page.getByAltText(/^Timeline: /).waitFor();
      // A cluster's nodes are one tab stop, and count as one control.
      const controls = page.locator('main :is(a, button, input, select, summary, [tabindex="0"])');
      expect.soft(await controls.count(), `${id}/${preset}`).toBeLessThanOrEqual(8);
      expect.soft(await page.locator('main [role=button]:not(.node), main .badge').count()).toBe(0);
      const { why, takeaway, moments } = tellStory(
        scenarios.run(createRunConfig(scenarios.get(id), preset)),
      )!;
      const later = moments.filter(({ atUs }) => atUs > moments[0]!.atUs).map(({ text }) => text);
      const text = `${await page.locator('main').textContent()} ${await page.locator('main').ariaSnapshot()}`;
      const headline = await page.locator('.unfolding > header').innerText();
      const spoilers = [why, takeaway, story.contrast.label, ...later].filter(
        (one) => !headline.includes(one),
      );
      expect.soft(text).toContain(moments[0]!.reason);
      expect.soft(spoilers.filter((spoiler) => text.includes(spoiler))).toEqual([]);
    }
  });

  it('goes through its moments, its prediction and its takeaway by keyboard', async () => {
    await page.goto('/simulate/cache?preset=stampede');
    const readCoverX = async () => Number(await page.locator('.run-picture rect').getAttribute('x'));
    const readPins = async () =>
      decodeURIComponent(String(await page.getByAltText(/^Timeline: /).getAttribute('src'))).match(
        />[123]</g,
      );
    const firstX = await readCoverX();
    expect(await readPins()).toEqual(['>1<']);
    expect(await auditView(page, 'story-moment')).toEqual([]);
    await getButton('Next').press('Enter');
    expect(await readMoment()).toMatch(/^2\s+20 identical queries/);
    expect(await readCoverX()).toBeGreaterThan(firstX);
    await page.waitForURL(/&t=/);
    await page.reload();
    expect(await readMoment()).toMatch(/^2\s/);
    await getButton('Back').press('Enter');
    expect(await readMoment()).toMatch(/^1\s/);
    for (let i = 0; i < 3; i++) await page.keyboard.press('Enter');

    await getButton('Skip').waitFor();
    expect(await page.locator('main img').count()).toBe(1);
    expect(await page.locator('main').innerText()).not.toMatch(/Takeaway|With a lease|I don’t know/);
    expect(await auditView(page, 'story-prediction')).toEqual([]);
    await page.keyboard.press('1');
    const bothRuns = page.locator('[role=status] + .run-diagram img');
    const isInView = async () => {
      const [verdict, picture, button] = await Promise.all(
        [page.locator('.verdict'), bothRuns, getButton('Takeaway')].map((one) => one.boundingBox()),
      );
      return verdict!.y > 90 && picture!.height > 300 && picture!.y + picture!.height < button!.y;
    };
    await expect.poll(isInView, { timeout: 30_000 }).toBe(true);
    expect(await page.locator('main img:visible').count()).toBe(1);
    expect(await auditView(page, 'story-verdict')).toEqual([]);
    await page.keyboard.press('Enter');
    await getButton('With a lease').waitFor();
    expect(await readFocusedText()).toContain('Takeaway:');
    await page.getByRole('link', { name: 'Continue' }).waitFor();
    expect(await auditView(page, 'story-takeaway')).toEqual([]);

    await page.goBack();
    await page.reload();
    await page.locator('.verdict').waitFor();
    // Either way back leads on to the answered question, and not to its twin.
    for (const goBack of [
      () => page.goBack(),
      () =>
        getButton('Takeaway')
          .click()
          .then(() => getButton('Back').click()),
    ]) {
      await goBack();
      await page.reload();
      await getButton('Next').click();
      await page.locator('.verdict').waitFor();
    }
  });

  it('records nothing for a skipped prediction, and continues to something else', async () => {
    const newcomer = await workspace.openPage('Sid', lastMoment);
    await newcomer.getByRole('button', { name: 'Next' }).click();
    await newcomer.locator('button.option').first().dispatchEvent('click', { detail: 2 });
    await newcomer.getByRole('button', { name: 'Skip', exact: true }).click();
    expect(await newcomer.getByRole('link', { name: 'Continue' }).getAttribute('href')).toMatch(/^\/reading/);
    await newcomer.goto('/units/estimation-and-caching');
    await newcomer.getByRole('link', { name: 'Not done Simulation' }).waitFor();
    await newcomer.close();
  });

  it('offers to try again or skip if its prediction can’t be loaded', async () => {
    await page.goto(lastMoment);
    await page.route('**/simulate/predict', (route) => route.abort());
    await getButton('Next').click();
    await getButton('Skip the prediction').waitFor();
    await page.unroute('**/simulate/predict');
    await getButton('Try again').click();
    await getButton('Skip').waitFor();
  });

  it('crashes a node of its cluster by keyboard, and comes back with the Back button', async () => {
    await page.goto('/simulate/raft');
    await getButton('Next').click();
    const moment = await readMoment();
    await getButton(/^n1: /).press('ArrowRight');
    await page.keyboard.press('Enter');
    await getButton(/^Crash n2/).press('Enter');
    await getButton(/^Undo: Crash n2/).waitFor();
    await page.goBack();
    expect(await readMoment()).toBe(moment);
    await getButton('Break something').press('Enter');
    await expect.poll(readFocusedText).toMatch(/Crash n1/);
    await getButton('Story').press('Enter');
    await expect.poll(readFocusedText).toMatch(/Next/);
  });

  it('leads a visitor from the course’s pictures to a takeaway, playing from one moment to the next', async () => {
    const visitor = await openVisitorPage('no-preference');
    await visitor.goto('/simulate');
    const links = visitor.getByRole('list', { name: 'From the course' }).getByRole('link');
    await links.first().waitFor();
    expect(await Promise.all((await links.all()).map((link) => link.getAttribute('href')))).toEqual(
      listUnits()
        .flatMap(({ simulation, secondSimulation }) => [simulation, secondSimulation ?? []].flat())
        .map(({ scenarioId, preset }) => `/simulate/${scenarioId}?preset=${preset}`),
    );
    await visitor.waitForFunction(`document.querySelector('.course-stories img').naturalWidth > 0`);
    await links.first().click();
    for (const text of ['20 identical queries', 'The first result refills', 'Takeaway:']) {
      await visitor.getByRole('button', { name: 'Next' }).click();
      await visitor.getByText(text).waitFor();
    }
    expect(await visitor.getByRole('link', { name: 'Continue' }).count()).toBe(0);
    await visitor.close();
  });

  it.each(['cache?preset=stampede&protection=lease', 'saga?refuse=payment', 'raft?variant=votes-twice'])(
    'opens on the result of the changed run %s',
    async (address) => {
      await page.goto(`/simulate/${address}`);
      expect(Number(await readPosition())).toBeGreaterThan(0);
    },
  );
});

describe('a story’s controls', () => {
  const headline = 'Shipping fails, so the saga undoes the order';

  it('pauses at each moment with its reason, and ends when a node is crashed', async () => {
    await page.goto('/simulate/saga?show=controls');
    expect(await readHeadline()).toBe(headline);
    expect(await readPosition()).toBe('0');
    await page.getByLabel('Speed').selectOption('8');
    const story = page.getByRole('region', { name: 'What happens' });
    const playheads = new Set();
    for (const reason of ['Each step commits', 'A rejection is final']) {
      await getButton(/^(Play|Resume)$/).press('Enter');
      await story.getByText(reason).waitFor();
      await getButton('Resume').waitFor();
      playheads.add(await page.locator('.run-picture path').getAttribute('d'));
    }
    expect(playheads.size).toBe(2);
    expect(await page.getByText(/passed/i).count()).toBe(0);
    expect(await auditView(page, 'simulator-story')).toEqual([]);

    for (let i = 0; i < 2; i++) await getButton('Next event').click();
    expect(await page.locator('.narration').innerText()).toContain(
      'Card service is working on “refund card”',
    );
    await getButton('Crash Card service').click();
    await getButton('Restart Card service').waitFor();
    await story.getByText('Card service crashes').waitFor();
    expect(await page.locator('.run-player').innerText()).not.toMatch(
      /undoes the order|Takeaway|If the card/,
    );
    expect(await readFaultExplanation()).toMatch(/^You crashed Card service/);
    await getButton('Inspect').click();
    await page
      .getByText(/^Passed: /)
      .first()
      .waitFor();
  });

  it('opens beside the cluster, which names its nodes and messages and fits the window', async () => {
    await page.goto('/simulate/paxos?preset=basic&show=controls');
    await getButton(/Accept: in phase 2/).click();
    await getButton('Acceptor 2: promised · ballot 1').waitFor();
    expect(await page.locator('.message-label', { hasText: 'Accept (A in ballot 1)' }).count()).toBe(3);
    expect(await measureOverflow()).toBe(0);
  });

  it('shows its contrast at an address of its own', async () => {
    await page.goto('/simulate/saga?show=takeaway');
    await getButton('If the card is declined').press('Enter');
    const dialog = page.getByRole('dialog');
    await dialog.waitFor();
    await page.keyboard.press('Escape');
    await page.waitForURL((url) => !url.searchParams.has('contrast'));
    await page.keyboard.press('Enter');
    await dialog.waitFor();
    await page.reload();
    await dialog.getByRole('img').nth(1).waitFor();
    expect(await dialog.innerText()).toMatch(/undoes the order.*An earlier failure.*The trade-off/s);
    expect(await auditView(page, 'simulator-contrast')).toEqual([]);
    await getButton('Open the changed run').click();
    await page.locator('.outcome').getByText('An earlier failure leaves only the item').waitFor();
    expect(page.url()).toContain('refuse=payment');
  });

  it('offers more changes in a menu', async () => {
    await page.goto('/simulate/raft?show=controls');
    await page.getByLabel('More changes').selectOption('2');
    await page.getByRole('dialog').getByText('The trade-off').waitFor();
    expect(page.url()).toContain('contrast=2');
  });

  it('is what a setting changes in a link that names no preset', async () => {
    await page.goto('/simulate/raft?nodes=3');
    await page.getByText('Changed: nodes=3 (was 5).').waitFor();
    expect(await page.getByLabel('Preset').inputValue()).toBe('leader-crash');
  });

  it('comes first in the menu, and also runs for an address with only a position', async () => {
    await page.goto('/simulate/raft?t=100');
    await getButton('Break something').click();
    await getButton('Play').waitFor();
    const presets = page.getByLabel('Preset');
    expect(await presets.inputValue()).toBe('leader-crash');
    expect(await presets.locator('option').first().getAttribute('value')).toBe('leader-crash');
  });

  it.each([
    ['rate-limiter?preset=token-bucket', /tokens/i],
    ['dynamodb?preset=hot-partition', /partition/i],
  ])('opens %s on the picture of its mechanism', async (address, label) => {
    await page.goto(`/simulate/${address}&show=controls`);
    const svg = decodeURIComponent(String(await page.getByAltText(/^Timeline: /).getAttribute('src')));
    expect(svg).toMatch(label);
    expect(svg, 'A yellow line is too faint on white.').not.toContain('stroke="#f0e442"');
    expect(svg).not.toContain(await readHeadline());
    expect(await page.getByRole('region', { name: 'Cluster' }).count()).toBe(0);
  });
});

describe('a run that responds', () => {
  const lateCrash = '/simulate/raft?preset=leader-crash&seed=22';

  it('offers a longer run for a link, and extends the run itself after a click', async () => {
    await inspectRun(`${lateCrash}&inject=crash:n1:866.877&t=950`);
    await getButton('Extend the run to see the reaction').waitFor();
    expect(await page.locator('.countdown').count()).toBe(4);
    expect(await auditView(page, 'simulator-late-crash')).toEqual([]);
    await getButton('Extend the run to see the reaction').press('Enter');
    await page.waitForURL(/duration=/);

    await inspectRun(`${lateCrash}&t=866.877`);
    await getButton(/^n1: leader/).click();
    await getButton(/^Crash n1/).click();
    await page.waitForURL(/duration=/);
    await page.locator('.workspace[aria-busy=false]').waitFor();
    await page.getByRole('slider', { name: 'Position' }).press('End');
    await getButton(/^n[2-5]: leader/).waitFor();
    await page.goBack();
    await getButton(/^n1: leader/).waitFor();
  });

  it('says that a majority is gone, and what the outcome was before', async () => {
    await page.goto('/simulate/raft?preset=leader-crash&inject=crash:n1:430&t=430');
    await getButton('Crash n2').click();
    await getButton('Restart n2').waitFor();
    expect(await readFaultExplanation()).toMatch(/^You crashed n1 and n2.*2 of 5.*majority.*Before/);
    expect(await page.locator('.run-player').innerText()).not.toContain('duration');
    expect(await measureOverflow()).toBe(0);
  });

  it('adds an isolated node to the partition', async () => {
    await page.goto('/simulate/cap?preset=cp-partition&t=466&show=controls');
    await getButton('Crash Client 3').waitFor();
    await getButton(/^Replica 3: /).click();
    await getButton(/^Isolate Replica 3/).click();
    await getButton(/^Undo: Isolate Replica 3/).waitFor();
    expect(await page.locator('.partition').innerText()).toContain('Replica 2 | Replica 3 | Replica 4');
  });

  it('sends a request by keyboard', async () => {
    await inspectRun(`${lateCrash}&t=700`);
    await getButton('Send a request').press('Enter');
    expect(await auditView(page, 'simulator-request')).toEqual([]);
    await page.keyboard.press('Enter');
    await getButton(/^Undo: Send put from Client 1/).waitFor();
    expect(page.url()).toContain('inject=request:c1%2Fput:700');
  });

  it('adds and removes servers on the hash ring', async () => {
    await page.goto('/simulate/consistent-hashing?preset=ring&show=controls');
    await getButton('Add a server').press('Enter');
    await page.getByText('After: 6 servers').waitFor();
    await getButton('Remove Server 1').press('Enter');
    await page
      .getByText(/^Server 1 → Server \d$/)
      .first()
      .waitFor();
    expect(page.url()).toContain('change=add,add,remove:s1');
    expect(await page.getByRole('region', { name: 'Cluster' }).count()).toBe(0);
    expect(await auditView(page, 'simulator-ring')).toEqual([]);
  });

  it('opens the run that a summary says to compare with', async () => {
    await page.goto('/simulate/rate-limiter?preset=no-burst');
    await getButton('Compare with capacity=10').click();
    await page.waitForURL(/preset=no-burst&capacity=10/);
  });

  it('switches the isolation level in place', async () => {
    await page.goto('/simulate/isolation?preset=write-skew&show=controls');
    await getButton('Jump to the violation').waitFor();
    await getButton('Serializable').press('Enter');
    await page.getByRole('button', { name: 'Serializable', pressed: true }).waitFor();
    expect(await getButton('Jump to the violation').count()).toBe(0);
    expect(await auditView(page, 'simulator-isolation')).toEqual([]);
  });
});

it('leads from the catalog to a recording of real PostgreSQL, next to its simulation', async () => {
  await page.goto('/simulate');
  await page.locator('a[href*=promote-replica-loss]', { hasText: 'On real PostgreSQL' }).click();
  await getButton('On real PostgreSQL').click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText(/^PostgreSQL [\d.]+, recorded on/).waitFor();
  expect(await dialog.innerText()).toMatch(/lost.*npm run task -- lab postgres-failover/s);
  expect(await dialog.locator('img').count()).toBe(2);
  expect(await auditView(page, 'simulator-recording')).toEqual([]);
});

it('jumps to a violation, and shows no green badge above it', async () => {
  await page.goto('/simulate/raft?variant=votes-twice');
  await getButton('Jump to the violation').click();
  await getButton('Inspect').click();
  await page.getByRole('tab', { name: 'Events' }).click();
  await page.locator('[data-kind=violation] [aria-current=true]').first().waitFor();
  expect(await page.locator('.badge.success').count()).toBe(0);
});

it.each([
  ['/simulate/rafts', /Did you mean raft/],
  ['/simulate/raft?nodes=3&contrast', /Only a featured preset/],
  ['/simulate/raft?t=soon', /t must be a time/],
  ['/simulate/raft?inject=crash:<b>:%E0%A4', /Invalid fault `?crash:<b>/],
  ['/simulate/raft?duration=999999999', /duration must be/],
])('explains what is wrong with %s', async (address, message) => {
  await page.goto(address);
  expect(await page.getByRole('alert').innerText()).toMatch(message);
});

it('stays responsive during an oversized run, and says what happened to it', async () => {
  await page.goto('/simulate/raft?preset=election&nodes=15&clients=9&duration=3600000');
  await getButton(/^Change theme/).click();
  await page.getByText(/This run (needs more than|is too (long|large))/).waitFor();
});

describe('the built Web Worker', () => {
  let workerPage: Page;
  beforeAll(async () => {
    workerPage = await workspace.openPage('Bea', '/simulate');
    const file = readdirSync(getBuiltPath('page/assets')).find((name) =>
      name.startsWith('simulator-worker-'),
    );
    await workerPage.evaluate(`{
      const policy = trustedTypes.createPolicy('test', { createScriptURL: (url) => url });
      window.worker = new Worker(policy.createScriptURL('assets/${file}'), { type: 'module' });
    }`);
  });
  afterAll(() => workerPage.context().close());

  /** Resolves to the hash of each run's trace and verdicts, or to its error message. */
  const runInBrowser = (requests: readonly RunRequest[]): Promise<string[]> =>
    workerPage.evaluate(`(async () => {
      const results = [];
      for (const request of ${JSON.stringify(requests)}) {
        worker.postMessage(request);
        const { data: { run, error } } = await new Promise((resolve) => {
          worker.onmessage = (event) => event.data !== 'loaded' && resolve(event);
        });
        const bytes = new TextEncoder().encode(JSON.stringify([run?.playback.events, run?.playback.verdicts]));
        results.push(error ?? btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.digest('SHA-256', bytes)))));
      }
      return results;
    })()`);

  it('computes the same trace and verdicts as the server for every preset', async () => {
    const scenarios = await loadScenarios();
    const requests = scenarios.ids.flatMap((scenario) =>
      sampleSweep(Object.keys(scenarios.get(scenario).presets), 1).map((preset) => ({ scenario, preset })),
    );
    const browserHashes = await runInBrowser(requests);
    const mismatches = requests.filter(({ scenario, preset }, i) => {
      const { events, verdicts } = scenarios.run(createRunConfig(scenarios.get(scenario), preset));
      return (
        browserHashes[i] !==
        createHash('sha256')
          .update(JSON.stringify([events, verdicts]))
          .digest('base64')
      );
    });
    expect(mismatches).toEqual([]);
  });

  it('keeps running a loaded scenario offline, and rejects bad settings as chat does', async () => {
    const [onlineHash] = await runInBrowser([{ scenario: 'raft' }]);
    await workerPage.context().setOffline(true);
    expect(
      await runInBrowser([
        { scenario: 'raft' },
        { scenario: 'raft', preset: 'leader-crush' },
        { scenario: 'raft', settings: { nodes: '9000' } },
        { scenario: 'raft', settings: { inject: 'crash:n99:1' } },
      ]),
    ).toEqual([
      onlineHash,
      expect.stringContaining('Did you mean leader-crash?'),
      expect.stringContaining('nodes must be a whole number'),
      expect.stringContaining('Unknown node `n99`'),
    ]);
  });
});
