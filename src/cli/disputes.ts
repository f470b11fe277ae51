import type { Command } from '@commander-js/extra-typings';
import { formatVerdict } from '@quorum/judge/report';
import { formatUtcDateTime } from '../chat/index.ts';
import { createFormatOption, sanitizeForTerminal, writeOutput } from './command-line.ts';
import { withConfiguredStore } from './configured-store.ts';

export function configureCliCommand(command: Command): void {
  command
    .addOption(createFormatOption(['text', 'json']))
    .addHelpText(
      'after',
      "\nReads DATABASE_URL. The oldest submission comes first, and learners' names are omitted.",
    )
    .action(async ({ format }) => {
      const disputes = await withConfiguredStore((store) => store.designSubmissions.listDisputed());
      if (format === 'json') return writeOutput(JSON.stringify(disputes, null, 1));
      const sections = disputes.map(({ id, problem, followUp, at, note, text, verdict, recheck }) =>
        [
          `Submission ${id}: ${problem}${followUp > 0 ? ` (follow-up ${followUp})` : ''}, ${formatUtcDateTime(at)}`,
          ...[`Note: ${note || 'none'}`, text, formatVerdict(verdict)].map(indentUntrustedText),
          ...(recheck
            ? ['Judged again by a later version:', indentUntrustedText(formatVerdict(recheck))]
            : []),
        ].join('\n\n'),
      );
      writeOutput(sections.join('\n\n') || 'No verdicts have been disputed.');
    });
}

const indentUntrustedText = (text: string): string =>
  text
    .split(/\r?\n/)
    .map((line) => sanitizeForTerminal(`  ${line}`))
    .join('\n');
