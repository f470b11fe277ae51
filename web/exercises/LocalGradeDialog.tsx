import { Download } from 'lucide-react';
import type { ExerciseDetails } from '../../src/features/exercises/api.ts';
import { CopyField } from '../components/CopyField.tsx';
import { Dialog } from '../components/Dialog.tsx';
import { TextForm } from '../components/TextForm.tsx';

interface LocalGradeDialogProps {
  readonly exercise: ExerciseDetails;
  onDownload(): void;
  /** If it rejects, the dialog shows the error and keeps the code. */
  onSubmit(submissionCode: string): Promise<void>;
  onClose(): void;
}

/** Explains how to grade Java in a terminal, and takes the submission code that the grader prints. */
export function LocalGradeDialog({ exercise, onDownload, onSubmit, onClose }: LocalGradeDialogProps) {
  const { fileName } = exercise.starters.java;
  const submit = (submissionCode: string) => onSubmit(submissionCode).then(onClose);
  return (
    <Dialog title="Grade Java in a terminal" className="local-grade" onClose={onClose}>
      <div className="stack">
        <p>
          Save your code, and run one of these commands in the same folder. You need JDK 17 or later, on
          Linux, macOS or WSL.
        </p>
        <div>
          <button type="button" onClick={onDownload}>
            <Download /> Download {fileName}
          </button>
        </div>
        <div>
          <CopyField label="In a clone of Quorum" text={`npm run -s grade -- ${exercise.id} ${fileName}`} />
        </div>
        <div>
          <CopyField label="With Quorum installed" text={`quorum grade ${exercise.id} ${fileName}`} />
        </div>
        <TextForm
          label="Submission code"
          hint="Paste the last line that the grader prints. It unlocks stages, but doesn’t count toward leaderboards or the exam."
          maxLength={exercise.maxSourceLength}
          submitLabel="Record result"
          shouldFocus={false}
          onSubmit={submit}
        />
      </div>
    </Dialog>
  );
}
