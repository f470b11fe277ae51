import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { readModelSettings } from '../src/cli/configured-model.ts';
import { isSpeechModelInstalled } from '../src/infra/speech/index.ts';
import { createSpeechProcess } from '../src/infra/speech/process.ts';
import { MAX_CLIP_SECONDS, SAMPLE_RATE_HZ } from '../src/lib/audio.ts';
import { readRecording } from '../tests/support/models/audio.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';

const BYTES_PER_MB = 2 ** 20;
const IDLE_MS = 1000;
const MAX_PEAK_MB = 1200;
/** Linux reports CPU time in hundredths of a second. See proc_pid_stat(5). */
const TICKS_PER_SECOND = 100;

function readCpuSeconds(pid: number | undefined): number {
  const [userTicks, systemTicks] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ').slice(13);
  return (Number(userTicks) + Number(systemTicks)) / TICKS_PER_SECOND;
}

const readPeakMb = (pid: number | undefined) =>
  Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024;

function measureOwnMb(): number {
  globalThis.gc?.();
  return process.memoryUsage.rss() / BYTES_PER_MB;
}

/** Measures the speech model's CPU time and memory, in use and while idle. It needs the model and Linux. */
export async function benchmarkSpeechModel(): Promise<BenchmarkResult[]> {
  const { folder } = readModelSettings();
  if (!isSpeechModelInstalled(folder) || process.platform !== 'linux') {
    process.stderr.write('Skipped the speech model, because it is not installed or this is not Linux.\n');
    return [];
  }
  const sentence = readRecording('claim');
  const repeatSentence = (seconds: number) =>
    new Float32Array(seconds * SAMPLE_RATE_HZ).map((_, i) => sentence[i % sentence.length] ?? 0);
  const [answer, longestClip] = [repeatSentence(10), repeatSentence(MAX_CLIP_SECONDS)];
  const initialMb = measureOwnMb();
  const speechProcess = createSpeechProcess(folder, { idleMs: IDLE_MS });
  const unusedMb = measureOwnMb() - initialMb;

  let totalSeconds = 0;
  const measureCpuSeconds = async (samples: Float32Array) => {
    const previousSeconds = totalSeconds;
    await speechProcess.transcribe(samples);
    totalSeconds = readCpuSeconds(speechProcess.pid);
    return totalSeconds - previousSeconds;
  };
  const rows: BenchmarkResult[] = [
    {
      name: 'a 10-second answer, with loading the model',
      value: await measureCpuSeconds(answer),
      unit: 'CPU s',
    },
    { name: 'a 10-second answer', value: await measureCpuSeconds(answer), unit: 'CPU s' },
    { name: 'the longest clip', value: await measureCpuSeconds(longestClip), unit: 'CPU s' },
  ];
  const { pid } = speechProcess;
  const peakMb = readPeakMb(pid);
  await sleep(3 * IDLE_MS);
  const idleProcesses = Number(existsSync(`/proc/${pid}`));
  return [
    ...rows,
    {
      name: 'peak memory of the model’s process',
      value: peakMb,
      unit: 'MB',
      target: `at most ${MAX_PEAK_MB}`,
      ok: peakMb <= MAX_PEAK_MB,
    },
    {
      name: 'left running while idle',
      value: idleProcesses,
      unit: 'processes',
      target: 'none',
      ok: idleProcesses === 0,
    },
    { name: 'memory added to the parent before use', value: unusedMb, unit: 'MB' },
    {
      name: 'memory added to the parent after use, while idle',
      value: measureOwnMb() - initialMb,
      unit: 'MB',
    },
  ];
}
