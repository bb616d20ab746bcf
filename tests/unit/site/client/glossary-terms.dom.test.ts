import { expect, it } from 'vitest';
import { initGlossaryTooltips } from '#site/client/glossary-terms.ts';

it.each([
  ['touch', [false, true]],
  ['mouse', [true, true]],
])('two presses on a term by %s follow its link: %s', (pointerType, expected) => {
  document.body.innerHTML = '<span class="gloss"><a href="#quorum">quorum</a></span>';
  initGlossaryTooltips();
  const word = document.querySelector('a');
  const clickWord = () => {
    word.dispatchEvent(new PointerEvent('pointerdown', { pointerType }));
    return word.dispatchEvent(new MouseEvent('click', { cancelable: true }));
  };
  expect([clickWord(), clickWord()]).toEqual(expected);
});
