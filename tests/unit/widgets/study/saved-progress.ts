/** Gives each test an empty learner record. */
import { afterEach, beforeEach, vi } from 'vitest';
import { localBackend } from '../../../../src/widgets/ui/progress/backend.ts';
import { recordStore } from '../../../../src/widgets/ui/progress/store.ts';

/** Makes the store read storage again, as a new page does. */
export const rereadRecord = () => recordStore.setBackend(localBackend());

export function prepareRecord(): void {
  beforeEach(rereadRecord);
  afterEach(() => {
    vi.stubGlobal('localStorage', new Storage());
    rereadRecord();
  });
}
