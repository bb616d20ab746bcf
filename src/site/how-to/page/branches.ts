/** Shows the parts of a guide that fit the reader's answers. Style sheets hide the others on screen only. */
import { alternativesOf, type Facts, isConfirmed, isRuledOut } from '../../../course/how-to/questions.ts';
import { all } from '../../names/form.ts';

export const RULED_OUT = 'data-ruled-out';

/** Whether the part is one of the reader's own case, even if the page shows all cases. */
export const applies = (part: Element): boolean => !part.closest(`[${RULED_OUT}], .guide-other`);

/** Whether the answers settle the condition, as far as it is about answers. */
const isAnswered = (condition: string, facts: Facts, asked: readonly string[]): boolean =>
  alternativesOf(condition).some((terms) =>
    terms.every(([name, isTrue]) => !asked.includes(name) || facts.get(name) === isTrue),
  );

/** `asked` are the facts that the page's questions decide. */
export function markBranches(facts: Facts, asked: readonly string[]): void {
  for (const part of all(`[${RULED_OUT}]`)) part.removeAttribute(RULED_OUT);
  for (const branch of all('[data-if]')) {
    const { if: condition = '' } = branch.dataset;
    // An answer may be wrong, so it never hides a check. `foldChecks` deals with those.
    branch.toggleAttribute(RULED_OUT, isRuledOut(condition, facts) && !branch.querySelector('.guide-stop'));
    if (branch instanceof HTMLDetailsElement && isConfirmed(condition, facts)) branch.open = true;
    for (const line of all(':scope > .guide-only', branch)) line.hidden = isAnswered(condition, facts, asked);
  }
  for (const line of all('[data-answered]')) line.hidden = !isConfirmed(line.dataset.answered ?? '', facts);
}

/** Rules out what follows a part, up to the section "What not to do". */
export function ruleOutAfter(part: Element): void {
  const end = all('.sl-markdown-content > .level-h2')[4];
  for (let next = part.nextElementSibling; next && next !== end; next = next.nextElementSibling)
    if (!next.matches('.guide-cases')) next.setAttribute(RULED_OUT, '');
  const { parentElement: parent } = part;
  if (parent && !parent.matches('.sl-markdown-content')) ruleOutAfter(parent);
}

/** The browser's search still finds what is hidden. */
export function setHidden(part: Element, isHidden: boolean): void {
  if (isHidden) part.setAttribute('hidden', 'until-found');
  else part.removeAttribute('hidden');
}

export function showBranches(showsAll: boolean): void {
  for (const part of all(`[${RULED_OUT}], [hidden="until-found"]:not(.guide-body)`))
    setHidden(part, !showsAll && part.hasAttribute(RULED_OUT));
}
