import { expect, it } from 'vitest';
import { nextOpenTask } from '#course/exam/next-task.ts';

const TASKS = [{ id: 'cluster' }, { id: 'qdevice' }, { id: 'pools' }];

it('skips completed tasks, and reaches the submission even if some are open', () => {
  expect(nextOpenTask(TASKS, [])).toBe(0);
  expect(nextOpenTask(TASKS, ['qdevice'], 0)).toBe(2);
  expect(nextOpenTask(TASKS, ['pools'], 1)).toBe(TASKS.length);
});
