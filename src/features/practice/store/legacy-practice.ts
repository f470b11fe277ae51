/** Converts the practice data that earlier versions stored. */
import { renameLegacyFields } from '@quorum/util';

export const upgradeQuizFilter = <Filter extends object>(stored: Filter): Filter =>
  renameLegacyFields(stored, { about: 'focusRun', shuffle: 'shuffleSeed', onward: 'nextButton' });

export const upgradeTrainingReport = <Report extends object>(stored: Report): Report =>
  renameLegacyFields(stored, {
    held: 'heldOutCount',
    trained: 'trainedLogLoss',
    published: 'defaultLogLoss',
    naive: 'baselineLogLoss',
    kept: 'isAdopted',
  });
