import { type ReactNode, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { Link } from 'wouter';
import type { ArticleTerm } from '../../src/features/course/api.ts';
import { getLessonPath } from '../api/course.ts';

const WINDOW_MARGIN_PX = 12;

/** A term whose definition appears on hover, and stays open after a click, a tap or the Enter key. */
export function GlossaryTerm({
  term,
  children,
}: {
  readonly term: ArticleTerm;
  readonly children: ReactNode;
}) {
  const [state, setState] = useState<'closed' | 'hovered' | 'pinned'>('closed');
  const root = useRef<HTMLSpanElement>(null);
  const popup = useRef<HTMLSpanElement>(null);
  const id = useId();
  const isOpen = state !== 'closed';

  useEffect(() => {
    if (!isOpen) return;
    const listeners = new AbortController();
    const { signal } = listeners;
    const closeIfOutside = ({ target }: Event) =>
      root.current?.contains(target as Node) || setState('closed');
    document.addEventListener('pointerdown', closeIfOutside, { signal });
    document.addEventListener('focusin', closeIfOutside, { signal });
    document.addEventListener('keydown', ({ key }) => key === 'Escape' && setState('closed'), { signal });
    return () => listeners.abort();
  }, [isOpen]);

  useLayoutEffect(() => {
    const element = popup.current;
    if (!isOpen || !element) return;
    const reposition = () => keepInWindow(element);
    reposition();
    addEventListener('resize', reposition);
    return () => removeEventListener('resize', reposition);
  }, [isOpen]);

  return (
    <span
      ref={root}
      className="glossary-term"
      onPointerEnter={({ pointerType }) => pointerType === 'mouse' && !isOpen && setState('hovered')}
      onPointerLeave={() => state === 'hovered' && setState('closed')}
    >
      <button
        type="button"
        aria-expanded={isOpen}
        aria-describedby={isOpen ? id : undefined}
        onClick={() => setState(state === 'pinned' ? 'closed' : 'pinned')}
      >
        {children}
      </button>
      {isOpen && (
        <span ref={popup} id={id} role="note" className="definition">
          <b>{term.term}</b>
          <span>{term.definition}</span>
          {term.taughtIn && <Link href={getLessonPath(term.taughtIn)}>Lesson: {term.taughtIn.title}</Link>}
        </span>
      )}
    </span>
  );
}

/** Moves a pop-up to the left, or flips it above its term, if it would otherwise leave the window. */
function keepInWindow(popup: HTMLElement): void {
  popup.style.left = '';
  popup.classList.remove('above');
  const { right, bottom } = popup.getBoundingClientRect();
  const width = popup.closest('main')?.clientWidth ?? innerWidth;
  popup.style.left = `${Math.min(0, width - WINDOW_MARGIN_PX - right)}px`;
  popup.classList.toggle('above', bottom > innerHeight - WINDOW_MARGIN_PX);
}
