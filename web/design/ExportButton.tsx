import { Download } from 'lucide-react';
import { useState } from 'react';
import { Dialog } from '../components/Dialog.tsx';
import { getErrorText } from '../components/ErrorMessage.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { showToast } from '../lib/toasts.ts';
import { exportImage, type ImageFormat, type Picture } from './export-image.ts';

interface ExportButtonProps {
  readonly disabled: boolean;
  drawPicture(): Picture;
}

/** Asks for a format, and downloads a picture in it. */
export function ExportButton({ disabled, drawPicture }: ExportButtonProps) {
  const [isOpen, setIsOpen] = useState(false);
  const close = () => setIsOpen(false);
  const download = (format: ImageFormat) => {
    close();
    exportImage(drawPicture(), format).catch((error) =>
      showToast(`The image couldn’t be created. ${getErrorText(error)}`),
    );
  };
  return (
    <>
      <IconButton
        icon={Download}
        label="Export an image"
        disabled={disabled}
        onClick={() => setIsOpen(true)}
      />
      {isOpen && (
        <Dialog title="Export an image" className="nowheel nokey" closesOnBackdrop onClose={close}>
          <div className="stack">
            <p>The image shows every box, arrow and note, on a white background.</p>
            <div className="toolbar">
              <button type="button" onClick={() => download('png')}>
                Download PNG
              </button>
              <button type="button" onClick={() => download('svg')}>
                Download SVG
              </button>
            </div>
          </div>
        </Dialog>
      )}
    </>
  );
}
