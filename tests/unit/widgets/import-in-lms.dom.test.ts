import { expect, it, vi } from 'vitest';
import { formatProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, readSection, withEntry } from '#course/progress/saved-progress.ts';
import { readImport } from '#widgets/study/progress/backup-actions.ts';

const fileOf = (record) => [new File([formatProgress(record)], 'progress.json')];
const lessonsIn = ({ record }) => [...readSection(record, 'lessons').keys()];

it('an attempt that started afresh in an LMS imports only its own work', async () => {
  const earlier = withEntry(EMPTY_PROGRESS, 'lessons', 'L1.1', true, 10);
  const both = withEntry(earlier, 'lessons', 'L1.2', true, 30);
  expect(lessonsIn(await readImport(fileOf(both), {}))).toEqual(['L1.1', 'L1.2']);
  vi.stubGlobal('quorateRestartedAt', 20);
  expect(lessonsIn(await readImport(fileOf(both), {}))).toEqual(['L1.2']);
  expect(await readImport(fileOf(earlier), {})).toEqual({ code: 'earlierAttempt', isError: true });
});
