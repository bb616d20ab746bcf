/** Reads and operates the rendered pool tool. */
import { cleanup, within } from '@testing-library/preact/pure';
import { afterEach, beforeEach, vi } from 'vitest';

const NO_EVENTS = { addEventListener() {}, removeEventListener() {} };

/** Asks for reduced motion, because the DOM of these tests cannot cancel an animation, and cleans up after each test. */
export function preparePage(): void {
  beforeEach(() => {
    vi.stubGlobal('matchMedia', (query) => ({ ...NO_EVENTS, matches: query.includes('reduce') }));
  });
  afterEach(() => {
    cleanup();
    vi.unstubAllGlobals();
  });
}

export const screen = () => within(document.body);
export const textsOf = (selector: string) =>
  [...document.querySelectorAll(selector)].map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim());
export const commands = () => textsOf('.pool-commands code').join();
