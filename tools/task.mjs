/**
 * `npm run task -- NAME [ARGS…]` runs one of the tasks that contributors need less often than the npm scripts.
 * `npm run task` lists them. This file is plain JavaScript because the host's Node can be as old as 20.
 */

import { execNode } from '../bin/runtime.mjs';
import { installMaintenanceTools } from './maintenance/install.mjs';

const runScript = (file) => ['tools/run.mjs', file];
const runTests = (...args) => [...runScript('node_modules/vitest/vitest.mjs'), 'run', ...args];

/** `args` are Node's arguments. */
const TASKS = {
  'test:postgres': {
    summary: 'Run the command tests on Postgres instead of SQLite',
    args: runTests('--mode', 'postgres'),
  },
  'test:docs': {
    summary: 'Run the commands and examples in the documentation',
    args: runTests('--mode', 'full', 'tests/docs'),
  },
  'test:page': {
    summary: 'Test the web app in a browser, with two processes behind a TLS proxy',
    args: runScript('tests/e2e/load-balancer/index.ts'),
  },
  'test:inspector': {
    summary: 'Run the official MCP inspector over both transports and protocol revisions',
    args: runScript('tools/inspect-mcp.ts'),
  },
  coverage: { summary: 'Measure test coverage', args: runTests('--mode', 'full', '--coverage') },
  soak: { summary: 'Run every scenario over many seeds', args: runScript('tools/soak.ts') },
  mutation: {
    needsMaintenanceTools: true,
    summary: "Count the generated bugs that an exercise's grader catches",
    args: runScript('tools/mutation/index.ts'),
  },
  lab: {
    summary: 'Run an experiment on real etcd, Valkey or PostgreSQL servers',
    args: runScript('tools/lab/index.ts'),
  },
  spin: {
    summary: "Compare the judge's verdicts on three problems with the Spin model checker's",
    args: runScript('tools/spin/index.ts'),
  },
  chaos: {
    summary: 'Inject faults into the running bot, and audit every reply',
    args: runScript('tests/load/chaos.ts'),
  },
  parity: {
    summary: 'Check that users see the same behavior on every kind of deployment',
    args: runScript('tests/load/parity.ts'),
  },
  'study-group': {
    summary: "Simulate a study group's season or reminders",
    args: runScript('tests/load/study-group/index.ts'),
  },
  scale: { summary: 'Measure the unit costs for capacity planning', args: runScript('tests/load/scale.ts') },
  'check:links': {
    needsMaintenanceTools: true,
    summary: 'Check the links in the Markdown files',
    args: [
      'tools/maintenance/node_modules/remark-cli/cli.js',
      '.',
      '--rc-path=tools/maintenance/.remarkrc.json',
      '--ignore-path=.gitignore',
      '--silently-ignore',
      '--frail',
      '--quiet',
      '--no-stdout',
    ],
  },
  facts: { summary: 'Check the simulated AWS limits for changes', args: runScript('tools/facts/index.ts') },
  audit: { summary: 'Check the dependencies for security advisories', args: runScript('tools/audit.ts') },
  migrations: {
    needsMaintenanceTools: true,
    summary: 'Generate the migrations after a table has changed',
    args: ['tools/migrations.mjs'],
  },
  'smoke-test': {
    summary: 'Start Quorum and run a simulation, on any operating system',
    args: runScript('tools/smoke-test.ts'),
  },
  'try-package': {
    summary: 'Install, use and upgrade the packed app',
    args: runScript('tools/try-package.ts'),
  },
  'record-animation': {
    summary: "Record the README's animation from the web app",
    args: runScript('tools/record-animation.ts'),
  },
  'take-screenshots': {
    summary: "Take the documentation's still pictures from the running app",
    args: runScript('tools/take-screenshots.ts'),
  },
};

function formatUsage() {
  const width = Math.max(...Object.keys(TASKS).map((name) => name.length));
  const lines = Object.entries(TASKS).map(([name, { summary }]) => `  ${name.padEnd(width)}  ${summary}`);
  return ['Usage: npm run task -- NAME [ARGS…]', '', ...lines].join('\n');
}

const [name, ...taskArgs] = process.argv.slice(2);
if (name === undefined || name === '--help' || name === '-h') {
  console.log(formatUsage());
} else if (Object.hasOwn(TASKS, name)) {
  if (TASKS[name].needsMaintenanceTools) installMaintenanceTools();
  await execNode([...TASKS[name].args, ...taskArgs]);
} else {
  console.error(`Unknown task \`${name}\`.\n\n${formatUsage()}`);
  process.exitCode = 2;
}
