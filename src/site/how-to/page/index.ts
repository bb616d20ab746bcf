/** The script of a how-to guide. It takes the reader's answers and ticks, and shows the case that they lead to. */
import { factsDecidedBy, factsFrom } from '../../../course/how-to/questions.ts';
import { all, announce, NAMES_CHANGED, text } from '../../names/form.ts';
import { form } from '../../names/page.ts';
import { markCurrentSection } from '../../page/on-this-page.ts';
import { applies, markBranches, RULED_OUT, showBranches } from './branches.ts';
import { CHECKS, keyOfCheck, showChecks } from './checks.ts';
import { leadOn, remainingSteps } from './lead-on.ts';
import { offerNextNode } from './next-node.ts';
import { foldChecks } from './other-checks.ts';
import { offerPlanControls } from './plan.ts';
import { keyOfStep, STEPS, showSteps } from './steps.ts';

/** A step can be very short, so it is current only near the top of the window. */
const READING_LINE = 0.16;

const [notice] = all('.guide-earlier');
/** The final checks that the reader has opened ahead of their turn. */
const opened = new Set<Element>();
let showsAll = false;

function show(): void {
  const { questions } = form.setup;
  const facts = factsFrom(questions, Object.fromEntries(questions.map(({ id }) => [id, form.entry(id)])));
  markBranches(facts, questions.flatMap(factsDecidedBy));
  foldChecks(questions, facts);
  showChecks(facts, opened);
  showBranches(showsAll);
  showSteps(showsAll);
  const verdicts = all('.guide-verdict:is([data-verdict], [data-way]):not(.guide-verify *)');
  const isPending = verdicts.some(({ dataset }) => 'verdict' in dataset) && !verdicts.some(applies);
  all('.guide-pending')[0]?.toggleAttribute('hidden', !isPending);
  all('.guide-all')[0]?.replaceChildren(text(showsAll ? 'cases.own' : 'cases.all'));
  if (notice && !form.entries.isSetAside && notice.hasAttribute('data-set-aside')) notice.hidden = true;
}

function showAll(isWanted: boolean): void {
  showsAll = isWanted;
  show();
}

/** A later visit never uses earlier answers silently. */
function showNotice(): void {
  const keys = [...CHECKS.map(keyOfCheck), ...STEPS.map(keyOfStep)];
  const { values, isSetAside, answeredAt } = form.entries;
  if (!notice) return;
  notice.hidden = !keys.some((key) => values[key] && !form.isCarried(key));
  notice.toggleAttribute('data-set-aside', isSetAside);
  const time = answeredAt?.toLocaleString(document.documentElement.lang, {
    dateStyle: 'medium',
    timeStyle: 'short',
  });
  notice.firstElementChild?.replaceChildren(
    isSetAside ? text('earlier.old', { time: time ?? '' }) : text('earlier'),
  );
}

function returnToChecks(message: string): void {
  const heading = all('.sl-markdown-content h2')[1];
  if (notice) notice.hidden = true;
  heading?.setAttribute('tabindex', '-1');
  heading?.focus();
  announce(message);
}

function press(button: HTMLButtonElement): void {
  const item = button.closest<HTMLElement>('.guide-item');
  const stepsBefore = remainingSteps();
  if (item && button.matches('.guide-answers > *')) {
    form.answer(keyOfCheck(item), button.value);
    leadOn(item, stepsBefore);
  } else if (item && button.matches('.guide-change')) {
    opened.add(item);
    form.answer(keyOfCheck(item), '');
    all('.guide-answers > button', item)[0]?.focus();
  } else if (item && button.matches('.guide-tick > *')) {
    const isDone = item.dataset.state !== 'done';
    form.answer(keyOfStep(item), isDone ? 'done' : '');
    if (isDone) leadOn(item, stepsBefore);
  } else if (button.matches('.guide-all')) {
    showAll(!showsAll);
    button.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  } else if (button.matches('.guide-continue')) {
    form.answer();
    returnToChecks(text('earlier'));
  } else if (button.matches('.guide-restart')) {
    showsAll = false;
    opened.clear();
    // A plan outlasts the attempts to follow it.
    form.clear(all('.guide-plan').length > 0 ? 'answers' : 'all');
    returnToChecks(text('restarted'));
  }
}

/** Opens whatever hides the target of a link or a search. */
function reveal(target: Element | null): void {
  const check = target?.closest<HTMLElement>('.guide-check[data-state="waiting"]');
  if (check) opened.add(check);
  if (check || target?.closest(`[${RULED_OUT}]`)) showAll(showsAll || !check);
}

function revealLinked(): void {
  const target = document.querySelector(':target');
  const wasHidden = target?.closest('[hidden]');
  reveal(target);
  if (wasHidden) target?.scrollIntoView();
}

document.addEventListener('click', ({ target, detail }) => {
  const button = target instanceof Element && target.closest('button');
  // The second click of a double click would land on whatever has moved up in the meantime.
  if (button && detail < 2) press(button);
});
document.addEventListener('beforematch', ({ target }) => target instanceof Element && reveal(target));
addEventListener('hashchange', revealLinked);
addEventListener('pageshow', ({ persisted }) => persisted && showNotice());
document.addEventListener(NAMES_CHANGED, show);
offerPlanControls(form);
for (const button of all('.guide-next')) offerNextNode(button, form, returnToChecks);
form.restore();
showNotice();
revealLinked();

const links = all<HTMLAnchorElement>('.guide-outline a');
addEventListener('scroll', () => markCurrentSection(links, READING_LINE), { passive: true });

// The style sheet does this too, but only in browsers that know `::details-content`.
addEventListener('beforeprint', () => {
  const folded = all<HTMLDetailsElement>('.sl-markdown-content details:not([open])');
  const setOpen = (isOpen: boolean): void => {
    for (const part of folded) part.open = isOpen;
  };
  setOpen(true);
  addEventListener('afterprint', () => setOpen(false), { once: true });
});
