/** Runs npm, and the packaging tools. Those are large and only a release needs them, so they are fetched on demand. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { requireDefined } from '@quorum/util';

const MCPB = '@anthropic-ai/mcpb@2.1.2';
const CLAUDE_CODE = '@anthropic-ai/claude-code@2.1.358';
const SKILLS_REF = 'skills-ref==0.1.1';

const npmScript = requireDefined(process.env.npm_execpath, 'the path of npm, which `npm run` provides');

/** Returns a program's standard output. If it fails, the error has that output. */
export const run = (cwd: string, program: string, args: string[], env?: NodeJS.ProcessEnv): string =>
  execFileSync(program, args, { cwd, env: { ...process.env, ...env }, encoding: 'utf8', maxBuffer: 1e8 });

export const runNpm = (cwd: string, args: string[], env?: NodeJS.ProcessEnv): string =>
  run(cwd, process.execPath, [npmScript, '--loglevel=error', ...args], env);

export const runMcpb = (workFolder: string, args: string[]): string =>
  runNpm(workFolder, ['exec', '--yes', '--', MCPB, ...args]);

/** Runs Claude Code with its settings in `workFolder`, so that the developer's own are left alone. */
export const runClaude = (workFolder: string, args: string[]): string =>
  // Its install script puts the binary in place.
  runNpm(workFolder, ['exec', '--yes', '--ignore-scripts=false', '--', CLAUDE_CODE, ...args], {
    CLAUDE_CONFIG_DIR: join(workFolder, 'claude'),
    CLAUDE_CODE_DISABLE_NONESSENTIAL_TRAFFIC: '1',
  });

export function runSkillsRef(workFolder: string, args: string[]): string {
  run(workFolder, 'python3', ['-m', 'venv', 'venv']);
  run(workFolder, 'venv/bin/pip', ['install', '--quiet', '--disable-pip-version-check', SKILLS_REF]);
  return run(workFolder, 'venv/bin/agentskills', args);
}
