import { useState } from 'react';
import { createPortal } from 'react-dom';
import { Link } from 'wouter';
import type { LessonArticle } from '../../src/features/course/api.ts';
import { Dialog } from '../components/Dialog.tsx';
import { useHasServer } from '../lib/session.ts';
import { formatRunUrl } from '../simulator/run-url.ts';
import { Figure } from './Figure.tsx';

/** The views that stand in for chat commands other than `/simulate`. The first match wins. */
const COMMAND_VIEWS: readonly (readonly [command: RegExp, path: string])[] = [
  [/^\/design(?: problems)?$/, '/problems'],
  [/^\/mock problems$/, '/problems'],
  [/^\/mock\b.*/, '/interviews'],
  [/^\/quiz ([\w-]+)$/, '/quiz?topic=$1'],
];

/** Shows inline code. If it is a command that has a web view, it links to that view. */
export function CommandLink({ text, article }: { readonly text: string; readonly article: LessonArticle }) {
  const [isOpen, setOpen] = useState(false);
  const hasServer = useHasServer();
  const code = <code>{text}</code>;
  const run = article.runs.find(({ command }) => command === text);
  if (run && 'figureId' in run)
    return (
      <>
        <button type="button" className="command" aria-haspopup="dialog" onClick={() => setOpen(true)}>
          {code}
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
  const view = hasServer ? COMMAND_VIEWS.find(([command]) => command.test(text)) : undefined;
  const path = run ? formatRunUrl(run.config) : view && text.replace(...view);
  return path ? (
    <Link className="command" href={path}>
      {code}
    </Link>
  ) : (
    code
  );
}
