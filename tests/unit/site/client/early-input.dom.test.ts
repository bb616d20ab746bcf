import { beforeEach, expect, it, vi } from 'vitest';
import { bufferEarlyInput } from '#site/client/early-input.ts';

beforeEach(bufferEarlyInput);

it.each([
  { mark: 'data-first-figure', parent: 'live-card', beforePaint: 1 },
  { mark: 'data-first-figure', parent: 'live-more', beforePaint: 0 },
  { mark: '', parent: 'live-card', beforePaint: 0 },
])('replays a press once, and before the paint only in the first figure: %j', async (test) => {
  document.body.innerHTML = `<figure ${test.mark}><div class="${test.parent}"><astro-island ssr><button></button></astro-island></div></figure>`;
  const [island, button] = document.querySelectorAll('astro-island, button');
  const pressed = vi.fn();
  button.addEventListener('click', pressed);
  button.click();
  island.removeAttribute('ssr');
  island.dispatchEvent(new Event('astro:hydrate'));
  expect(pressed).toHaveBeenCalledTimes(test.beforePaint);
  await vi.advanceTimersByTimeAsync(100);
  expect(pressed).toHaveBeenCalledTimes(1);
});
