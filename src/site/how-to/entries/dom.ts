/** DOM helpers for the guides' scripts. They skip a write that changes nothing, because screen readers react to each. */

export const all = <Found extends HTMLElement>(selector: string, root: ParentNode = document): Found[] => [
  ...root.querySelectorAll<Found>(selector),
];

export function setText(element: Element | null | undefined, text: string): void {
  if (element && element.textContent !== text) element.textContent = text;
}

/** Removes the attribute if `value` is undefined. */
export function setAttribute(element: Element, name: string, value: string | undefined): void {
  if (value === undefined) element.removeAttribute(name);
  else if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}

/** Shows or hides each element that matches. */
export function showAll(selector: string, isShown: boolean, root: ParentNode = document): void {
  for (const element of all(selector, root)) element.toggleAttribute('hidden', !isShown);
}

export function announce(message: string): void {
  const [status] = all('.names-status');
  if (message || status?.textContent) status?.replaceChildren(message);
}
