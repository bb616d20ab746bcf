/** The script of a how-to guide's page: it stores the reader's answers and ticks, and redraws the guide after each. */
import { DONE, probesOf } from '#course/how-to/outline.ts';
import { guideState, nextPart } from '#course/how-to/state.ts';
import { markCurrentSection } from '../../page/on-this-page.ts';
import { all, setText } from '../entries/dom.ts';
import { text } from '../entries/draw.ts';
import { form } from '../entries/page.ts';
import { guideDrawer, partAt, titleOf, type Unfolded } from './draw.ts';
import { goToField } from './go-to-field.ts';
import { closeAlert, drawEarlier, showAlert, watchStorage } from './notices.ts';
import { focusOn, offerRepeats } from './repeat.ts';
import { showNext } from './show-next.ts';

/** A step can be very short, so it is current only near the top of the window. */
const READING_LINE = 0.16;

const unfolded: Unfolded = { showsAll: false, probes: new Set() };
const draw = guideDrawer(form, unfolded);
let state = guideState(form.setup, form.view.values);

function show(): void {
  state = guideState(form.setup, form.view.values);
  draw(state);
  setText(all('.guide-all')[0], text(unfolded.showsAll ? 'cases.own' : 'cases.all'));
}

function returnToProbes(): void {
  drawEarlier(form);
  focusOn(document.getElementById(form.setup.sections?.probes ?? ''));
}

function pressInItem(button: HTMLButtonElement, item: HTMLElement): void {
  const [before, key = ''] = [state, item.dataset.part];
  if (button.matches('.guide-answers > *, .guide-tick > *')) {
    form.acceptErasures();
    if (!form.store.isUnsaved) showAlert('');
    form.answer({ [key]: button.value || DONE });
    showNext(item, form.setup, before, state);
  } else if (button.matches('.guide-change, .guide-unfold')) {
    unfolded.probes.add(key);
    form.answer({ [key]: '' });
    if (item.matches('.guide-step')) focusOn(all('h3', item)[0]);
    else all('.guide-answers > button', item)[0]?.focus();
  }
}

function press(button: HTMLButtonElement): void {
  const item = button.closest<HTMLElement>('.guide-item');
  if (item) pressInItem(button, item);
  else if (button.matches('.guide-all')) {
    unfolded.showsAll = !unfolded.showsAll;
    show();
    button.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  } else if (button.matches('.guide-continue')) {
    form.continueEarlier();
    drawEarlier(form);
    focusOn(partAt(nextPart(form.setup, state))?.querySelector<HTMLElement>('.guide-title, h3'));
  } else if (button.matches('.guide-restart')) {
    unfolded.showsAll = false;
    unfolded.probes.clear();
    form.startAgain();
    returnToProbes();
    all('.guide-undo')[0]?.focus();
  } else if (button.matches('.plan-clear')) {
    form.clearNames();
  } else if (button.matches('.guide-to-field')) {
    goToField(button.value, reveal);
  } else if (button.matches('.guide-alert button')) {
    if (!button.matches('.guide-undo')) form.acceptErasures();
    closeAlert(button.matches('.guide-undo'));
    drawEarlier(form);
    focusOn(partAt(nextPart(form.setup, state))?.querySelector<HTMLElement>('.guide-title, h3'));
  } else if (button.matches('.plan-print')) print();
}

/** Opens whatever hides the target of a link or a search. Returns whether anything did. */
function reveal(target: Element | null): boolean {
  const hidden = target?.closest('[hidden="until-found"]');
  const probe = hidden?.matches('.guide-body') && hidden.parentElement?.dataset.part;
  if (probe) unfolded.probes.add(probe);
  else if (hidden) unfolded.showsAll = true;
  show();
  return Boolean(hidden);
}

function revealLinked(): void {
  const target = document.querySelector(':target');
  if (reveal(target)) target?.scrollIntoView();
}

/** A guide that another has led to opens at its first open question. */
function skipCarried(): void {
  const answered = probesOf(form.setup).filter(({ key }) => form.view.values[key]);
  if (!location.hash && answered.length > 0 && answered.every(({ key }) => form.isCarried(key)))
    partAt(nextPart(form.setup, state))?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
}

document.addEventListener('click', ({ target, detail }) => {
  const button = target instanceof Element && target.closest('button');
  // The second click of a double click would land on whatever has moved up in the meantime.
  if (button && detail < 2) press(button);
});
document.addEventListener('beforematch', ({ target }) => target instanceof Element && reveal(target));
addEventListener('hashchange', revealLinked);
addEventListener('pageshow', ({ persisted }) => persisted && drawEarlier(form));
// A phone keeps a tab open overnight.
document.addEventListener('visibilitychange', () => {
  const asideBefore = Object.keys(form.view.setAside).length;
  if (!document.hidden) form.reload(true);
  if (Object.keys(form.view.setAside).length <= asideBefore) return;
  drawEarlier(form);
  focusOn(all('.guide-earlier')[0]);
});
for (const button of all('.guide-said > button, .guide-tick > button'))
  button.ariaLabel = `${button.textContent.trim()}: ${titleOf(button.closest('.guide-item') ?? undefined)}`;
form.subscribe(show);
watchStorage(form);
offerRepeats(form, () => state);
drawEarlier(form);
revealLinked();
skipCarried();

const links = all<HTMLAnchorElement>('.guide-outline a');
addEventListener('scroll', () => markCurrentSection(links, READING_LINE), { passive: true });

// The print styles spell out each link's address, and label the steps that belong to other cases.
document.documentElement.style.setProperty('--host', JSON.stringify(location.host));
document.documentElement.style.setProperty('--skipped', JSON.stringify(text('skipped')));
// The style sheet does this too, but only in browsers that know `::details-content`.
addEventListener('beforeprint', () => {
  const folded = all<HTMLDetailsElement>('.sl-markdown-content details:not([open])');
  const setOpen = (isOpen: boolean): void => {
    for (const part of folded) part.open = isOpen;
  };
  setOpen(true);
  addEventListener('afterprint', () => setOpen(false), { once: true });
});
