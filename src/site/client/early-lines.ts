/**
 * Collects the lines that are entered in a terminal before its script has arrived; the terminal runs them when it starts.
 * It is inlined as source text and must not refer to anything outside itself.
 */
export function bufferEarlyLines(): void {
  addEventListener('keydown', ({ key, target, isComposing }) => {
    if (key !== 'Enter' || isComposing || !(target instanceof HTMLInputElement)) return;
    if (!target.matches('astro-island[ssr] .term-entry input')) return;
    target.dataset.earlyLines = `${target.dataset.earlyLines ?? ''}${target.value}\n`;
    target.value = '';
    target.dispatchEvent(new Event('input', { bubbles: true }));
  });
}
