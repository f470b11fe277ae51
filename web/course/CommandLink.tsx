import { Play } from 'lucide-react';
import { useState } from 'react';
import { createPortal } from 'react-dom';
import { Link } from 'wouter';
import type { LessonExcerpt } from '../../src/features/course/api.ts';
import { Dialog } from '../components/Dialog.tsx';
import { formatRunUrl } from '../simulator/run-url.ts';
import type { CommandElement } from './commands.ts';
import { Figure } from './Figure.tsx';

interface CommandLinkProps {
  readonly element: CommandElement;
  readonly article: LessonExcerpt;
}

/** Leads to what a chat command would show. A comparison of two runs opens in a dialog. */
export function CommandLink({ element: { command, label, path }, article }: CommandLinkProps) {
  const [isOpen, setOpen] = useState(false);
  const run = article.runs.find((one) => one.command === command);
  if (!run) return path ? <Link href={path}>{label}</Link> : label;
  if ('config' in run)
    return (
      <Link className="command" href={formatRunUrl(run.config)}>
        <Play />
        {label}
      </Link>
    );
  return (
    <>
      <button type="button" className="command" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        <Play />
        {label}
      </button>
      {isOpen &&
        createPortal(
          <Dialog title="Compare two runs" className="lesson-comparison" onClose={() => setOpen(false)}>
            <Figure lessonId={article.id} figureId={run.figureId} />
          </Dialog>,
          document.body,
        )}
    </>
  );
}
