import type { Command } from '@commander-js/extra-typings';
import { formatUtcDateTime } from '../chat/index.ts';
import type { QuestionReport } from '../features/practice/index.ts';
import { sanitizeForTerminal, writeOutput } from './command-line.ts';
import { withConfiguredStore } from './configured-store.ts';

export function configureCliCommand(command: Command): void {
  command
    .addHelpText(
      'after',
      "\nReads DATABASE_URL. The most reported question comes first, and learners' names are omitted.",
    )
    .action(async () => {
      const reports = await withConfiguredStore((store) => store.questionReports.listAll());
      const sections = [...Map.groupBy(reports, (report) => report.question)]
        .map(([questionId, group]) => [questionId, ...group.map(formatReport)])
        .sort((a, b) => b.length - a.length);
      writeOutput(sections.flat().join('\n') || 'No questions have been reported.');
    });
}

function formatReport(report: QuestionReport): string {
  const variant = report.instanceId === report.question ? '' : ` (${report.instanceId})`;
  return sanitizeForTerminal(
    `  ${formatUtcDateTime(report.at)}  ${report.reason}${report.isSetAside ? ', set aside' : ''}${variant}  ${report.note}`,
  );
}
