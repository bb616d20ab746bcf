/** The button at the end of a guide that repeats it for the next node. */
import { NAMES_CHANGED, type NameForm, text } from '../../names/form.ts';

export function offerNextNode(
  button: HTMLElement,
  form: NameForm,
  returnToChecks: (message: string) => void,
): void {
  const { name = '', next = '' } = button.dataset;
  const finished = new Set<string | undefined>();
  /** After a swap, the other name is a node that has had its turn. */
  const nextNode = (): string | undefined =>
    finished.has(form.valueFor(next)) ? undefined : form.valueFor(next);
  document.addEventListener(NAMES_CHANGED, () => {
    const node = nextNode();
    button.textContent = node ? text('next.named', { node }) : text('next.unnamed');
  });
  button.addEventListener('click', () => {
    const node = nextNode();
    finished.add(form.valueFor(name));
    // The guests and rules that were entered belong to the finished node.
    form.startOver({ [name]: node, [next]: form.valueFor(name) });
    returnToChecks(node ? text('next.swapped', { node }) : '');
  });
}
