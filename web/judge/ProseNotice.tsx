import type { ReactNode } from 'react';

interface ProseNoticeProps {
  onOpenMenus(): void;
  /** The page's other ways to give a design. */
  readonly children?: ReactNode;
}

/** Answers someone who submitted sentences in the editor. */
export function ProseNotice({ onOpenMenus, children }: ProseNoticeProps) {
  return (
    <div className="callout info" role="alert">
      <div className="stack">
        <p>Nothing was submitted. This box takes notation, not sentences. Menus can write it for you.</p>
        <div className="toolbar">
          <button type="button" onClick={onOpenMenus}>
            Use Menus
          </button>
          {children}
        </div>
      </div>
    </div>
  );
}
