import { expect } from 'vitest';
import { find, until } from '../../workbench/page.tsx';

/** Waits until the demo on the page is at this step and phase. */
export const untilStep = (step: string, phase: string) =>
  until(() => expect({ ...find('.demo').dataset }).toMatchObject({ step, phase }));
