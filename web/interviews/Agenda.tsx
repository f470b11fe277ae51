import { stripMarkdown } from '@quorum/util';
import { Circle, CircleArrowRight, CircleCheck, ListChecks } from 'lucide-react';
import { useState } from 'react';
import type { InterviewRoom } from '../../src/features/interview/api.ts';
import { Dialog } from '../components/Dialog.tsx';
import { MoveButton } from './MoveButton.tsx';

const ICONS = { current: CircleArrowRight, done: CircleCheck, open: Circle };

interface AgendaProps {
  readonly room: InterviewRoom;
  /** Reloads the room. */
  refresh(): unknown;
}

/** The checklist of topics. It opens in a dialog, because a deep dive's title is a whole question. */
export function Agenda({ room: { id: interviewId, role, section, checklist }, refresh }: AgendaProps) {
  const [isOpen, setOpen] = useState(false);
  const canLead = role !== 'observer' && role !== 'onlooker';
  const doneCount = checklist.filter(({ status }) => status === 'done').length;
  return (
    <>
      <button type="button" className="agenda-button" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        <ListChecks /> Agenda: <strong aria-current="step">{section}</strong>
        <span className="hint">· {doneCount} done</span>
      </button>
      {isOpen && (
        <Dialog title="Agenda" className="agenda" closesOnBackdrop onClose={() => setOpen(false)}>
          {canLead && <p className="hint">Go to any topic. You can come back to this one.</p>}
          <ol>
            {checklist.map(({ id: topic, title, status }) => {
              const Icon = ICONS[status];
              const content = (
                <>
                  <Icon /> {stripMarkdown(title)} <span className="sr-only">({status})</span>
                </>
              );
              return (
                <li key={topic} data-status={status}>
                  {canLead && status !== 'current' ? (
                    <MoveButton
                      className="ghost"
                      move={{ interviewId, type: 'go-to', topic }}
                      onMoved={() => {
                        setOpen(false);
                        refresh();
                      }}
                    >
                      {content}
                    </MoveButton>
                  ) : (
                    <div>{content}</div>
                  )}
                </li>
              );
            })}
          </ol>
        </Dialog>
      )}
    </>
  );
}
