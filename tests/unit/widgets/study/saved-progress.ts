/** Gives each test an empty learner record. */
import { afterEach, beforeEach, vi } from 'vitest';
import { localBackend } from '#widgets/ui/progress/backend.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';

/** Makes the store read storage again, as a new page does. */
export const rereadProgress = () => progressStore.setBackend(localBackend());

export function prepareProgress(): void {
  beforeEach(rereadProgress);
  afterEach(() => {
    vi.stubGlobal('localStorage', new Storage());
    rereadProgress();
  });
}
