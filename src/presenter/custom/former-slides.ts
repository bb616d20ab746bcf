/**
 * Own decks store the ids of course slides that have since been merged into others. A deck may hold both the former
 * slide and its successor, each with its own notes and time, so the former id gets a copy of the successor.
 */
import { prefixIds } from '../prefix-ids.ts';
import { SUCCESSORS } from '../slides.ts';

/** Adds a slide to the page for each former id. The copies belong to no module, so no built-in deck shows them. */
export function addFormerSlides(): void {
  for (const [id, successorId] of SUCCESSORS) {
    const successor = document.getElementById(successorId);
    if (!successor || document.getElementById(id)) continue;
    const copy = document.importNode(successor, true);
    prefixIds(copy, `${id}-`);
    copy.id = id;
    copy.setAttribute('aria-labelledby', `${id}-${successor.getAttribute('aria-labelledby')}`);
    for (const name of ['module', 'ofTalk', 'shortSeconds']) delete copy.dataset[name];
    successor.after(copy);
  }
}
