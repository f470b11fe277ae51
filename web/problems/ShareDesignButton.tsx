import { readFlowDesign } from '@quorum/judge/notation';
import { kebabCase } from 'es-toolkit';
import { Download, Share2 } from 'lucide-react';
import { useState } from 'react';
import type { JudgedProblemDetails } from '../../src/features/design/api.ts';
import { formatTargetTitle } from '../../src/features/design/browser.ts';
import { matchesLoopbackHost } from '../../src/lib/loopback.ts';
import { designApi } from '../api/design.ts';
import { CopyField } from '../components/CopyField.tsx';
import { Dialog } from '../components/Dialog.tsx';
import { showErrorToast } from '../components/ErrorMessage.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { downloadFile } from '../lib/download.ts';
import { encodeDesignLink } from './design-link.ts';

interface ShareDesignProps {
  readonly judged: JudgedProblemDetails;
  readonly text: string;
}

interface ShareOffer {
  readonly link?: string;
  /** Says what the link does, or why there is none. */
  readonly note: string;
}

async function createOffer({ judged, text }: ShareDesignProps): Promise<ShareOffer> {
  if (judged.own) return { note: 'Links are only for built-in problems, so share this as a file.' };
  if (matchesLoopbackHost(location.hostname))
    return { note: 'This address works only on your computer, so share the design as a file.' };
  if (readFlowDesign(judged.brief, text).errors.length > 0)
    return { note: 'Fix the marked mistakes to get a link, or share the design as a file.' };
  const fragment = await encodeDesignLink({ ...judged, text });
  if (!fragment) return { note: 'This design is too large for a link, so share it as a file.' };
  return {
    link: new URL(`problems/shared#${fragment}`, document.baseURI).href,
    note: 'The link holds the design’s text as it is now, with its comments.',
  };
}

const downloadText = (title: string, extension: string, text: string) =>
  downloadFile(`${kebabCase(title) || 'untitled'}.${extension}`, new Blob([text]));

/** Offers a design as a file, and as a link if someone else could open one. */
export function ShareDesignButton({ judged, text }: ShareDesignProps) {
  const [offer, setOffer] = useState<ShareOffer>();
  const downloadProblem = () =>
    designApi
      .call('design/own-problem', { id: judged.problem })
      .then((problem) => downloadText(problem.title, 'problem', problem.text), showErrorToast);
  return (
    <>
      <IconButton icon={Share2} label="Share" onClick={() => createOffer({ judged, text }).then(setOffer)} />
      {offer && (
        <Dialog
          title="Share this design"
          className="share"
          closesOnBackdrop
          onClose={() => setOffer(undefined)}
        >
          <div className="stack">
            {offer.link && <CopyField label="Link to this design" text={offer.link} />}
            <p>{offer.note}</p>
            <div className="toolbar">
              <button type="button" onClick={() => downloadText(formatTargetTitle(judged), 'design', text)}>
                <Download /> Download the design
              </button>
              {judged.own && (
                <button type="button" onClick={downloadProblem}>
                  <Download /> Download the problem
                </button>
              )}
            </div>
            <p className="hint">
              To use a file, paste its text into the editor, or give it to <code>quorum design judge</code>.
            </p>
          </div>
        </Dialog>
      )}
    </>
  );
}
