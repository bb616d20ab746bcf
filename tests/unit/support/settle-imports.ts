/** Test files share a process, so an import that outlasts its file would fail while the next one runs. */
import { afterAll, vi } from 'vitest';

afterAll(() => vi.dynamicImportSettled());
