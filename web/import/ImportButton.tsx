import { lazy, Suspense } from 'react';
import { isDrawingRatherThanDesign } from '../../src/drawings/drawing-or-design.ts';
import type { ImportDialogProps } from './ImportDialog.tsx';
import { ImportTrigger } from './ImportTrigger.tsx';

const ImportDialog = lazy(() => import('./ImportDialog.tsx'));

/** Downloads the dialog and its readers only when it opens. */
export const LazyImportDialog = (props: ImportDialogProps) => (
  <Suspense>
    <ImportDialog {...props} />
  </Suspense>
);

/** Imports a drawing's boxes into a design for the judge. */
export const ImportButton = (props: Omit<ImportDialogProps, 'received' | 'onClose'>) => (
  <ImportTrigger
    isDrawing={isDrawingRatherThanDesign}
    renderDialog={(opening) => <ImportDialog {...props} {...opening} />}
  />
);
