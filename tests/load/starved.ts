/** The traffic of `load-rate` for a bot that cannot keep up: it is stopped most of the time, as under a quota of CPU. */
import { readdirSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import type { Row } from '../../bench/row.ts';
import { running } from './figures.ts';
import { processorTime, resident } from './meters.ts';
import { MIXED, type Timing } from './traffic.ts';

const SECONDS = 45;
/** about a quarter of what that traffic needs */
const CORES = 0.35;

/** @param used its processor time so far, ms */
async function starve(pid: number, used: () => number): Promise<void> {
  const [from, before] = [performance.now(), used()];
  for (let ms = 0; ms < SECONDS * 1000; ms = performance.now() - from) {
    process.kill(pid, used() - before > CORES * ms ? 'SIGSTOP' : 'SIGCONT');
    await pause(10);
  }
  process.kill(pid, 'SIGCONT');
}

export const starved = (): Promise<Row[]> =>
  running([{ engine: 'sqlite', servers: 10 }], async ([one]) => {
    const { deployment, traffic } = one!;
    const { pid, url } = deployment.processes[0]!;
    const most = { requests: 0, MB: 0, descriptors: 0 };
    const sampling = setInterval(async () => {
      most.MB = Math.max(most.MB, resident(deployment));
      most.descriptors = Math.max(most.descriptors, readdirSync(`/proc/${pid}/fd`).length);
      const metrics = await fetch(`${url}/metrics`)
        .then((answer) => answer.text())
        .catch(() => '');
      most.requests = Math.max(most.requests, Number(/queue="requests"\} (\d+)/.exec(metrics)?.[1] ?? 0));
    }, 3000);
    const used = await processorTime(deployment);
    const [timings] = await Promise.all([
      traffic.send(MIXED, 100 * SECONDS, 100),
      starve(pid!, () => used().bot),
    ]);
    clearInterval(sampling);
    const count = (name: string, fits: (timing: Timing) => unknown) => ({
      name,
      value: timings.filter(fits).length,
      unit: 'commands',
    });
    const lost = count(
      'acknowledged, then nothing',
      (t) => t.acknowledged < Infinity && t.answered === Infinity && !t.busy,
    );
    return [
      count('answered', (t) => t.answered < Infinity),
      count('told that the bot is busy', (t) => t.busy),
      count('not acknowledged in time', (t) => t.acknowledged === Infinity),
      { ...lost, target: '0', ok: lost.value === 0 },
      ...Object.entries(most).map(([unit, value]) => ({ name: `most ${unit} held`, value, unit })),
    ];
  });
