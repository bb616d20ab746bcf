/**
 * Glossary tooltip behaviour that CSS cannot provide: closing on Escape, staying inside the viewport and opening on
 * the first tap.
 */

const MARGIN = 8;

/** Shifts the tooltip horizontally so that it fits in the viewport. */
function positionTooltip(term: HTMLElement): void {
  const tip = term.querySelector<HTMLElement>('.gloss-tip');
  if (!tip) return;
  tip.style.setProperty('--shift', '0px');
  const { left, right } = tip.getBoundingClientRect();
  const excess = right + MARGIN - document.documentElement.clientWidth;
  const shift = Math.max(-excess, MARGIN - left);
  tip.style.setProperty('--shift', `${excess > 0 ? shift : 0}px`);
}

function addTermListeners(term: HTMLElement): void {
  const word = term.querySelector('a');
  let isFirstTap = false;
  const reopen = () => term.removeAttribute('data-closed');
  term.addEventListener('pointerenter', () => positionTooltip(term));
  term.addEventListener('focusin', () => {
    reopen();
    positionTooltip(term);
  });
  term.addEventListener('pointerleave', reopen);
  term.addEventListener('focusout', reopen);
  // A finger cannot hover: the first tap shows the definition, the second one follows the link.
  word?.addEventListener('pointerdown', ({ pointerType }) => {
    isFirstTap = pointerType === 'touch' && document.activeElement !== word;
  });
  word?.addEventListener('click', (event) => {
    if (!isFirstTap) return;
    event.preventDefault();
    word.focus();
    isFirstTap = false;
  });
}

/** Adds the listeners to every glossary term on the page. */
export function initGlossaryTooltips(): void {
  const terms = document.querySelectorAll<HTMLElement>('.gloss');
  for (const term of terms) addTermListeners(term);
  if (terms.length === 0) return;
  document.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape') return;
    for (const term of document.querySelectorAll('.gloss:hover, .gloss:focus-within'))
      term.setAttribute('data-closed', '');
  });
}
