/** The buttons that repeat a guide for the next node, guest or disk. */
import { type GuideState, nextPart } from '#course/how-to/state.ts';
import { all, announce, setText } from '../entries/dom.ts';
import { text } from '../entries/draw.ts';
import type { NameForm } from '../entries/form.ts';
import { partAt, titleOf } from './draw.ts';

export function focusOn(element: HTMLElement | null | undefined): void {
  element?.setAttribute('tabindex', '-1');
  element?.focus();
}

function offerNextNode(button: HTMLElement, form: NameForm): void {
  const { name = '', next = '' } = button.dataset;
  const finished = new Set<string | undefined>();
  /** After a swap, the other name is a node that has had its turn. */
  const nextNode = (): string | undefined =>
    finished.has(form.valueFor(next)) ? undefined : form.valueFor(next);
  form.subscribe(() => {
    const node = nextNode();
    setText(button, node ? text('next.named', { node }) : text('next.unnamed'));
  });
  button.addEventListener('click', () => {
    const node = nextNode();
    finished.add(form.valueFor(name));
    // The guests and rules that were entered belong to the finished node.
    form.startOver({ [name]: node ?? '', [next]: form.valueFor(name) ?? '' });
    focusOn(document.getElementById(form.setup.sections?.probes ?? ''));
    announce(node ? text('next.swapped', { node }) : '');
  });
}

export function offerRepeats(form: NameForm, state: () => GuideState): void {
  for (const button of all('.guide-next[data-next]')) offerNextNode(button, form);
  for (const button of all('.guide-next[data-about]'))
    button.addEventListener('click', () => {
      const { about = '' } = button.dataset;
      // The button in the notice at the top empties the same fields as those in the steps.
      form.repeatFor(
        about,
        all(`[data-about="${about}"]`).flatMap(({ dataset }) => dataset.clears?.split(' ') ?? []),
      );
      const first = partAt(nextPart(form.setup, state()));
      focusOn(first?.querySelector<HTMLElement>('.guide-title, h3'));
      announce(text('next', { title: titleOf(first) }));
    });
}
