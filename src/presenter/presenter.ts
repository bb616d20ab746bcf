/** Who gives the talk: kept in this browser, written on the slides, sent nowhere. */
import { remembered } from '../widgets/ui/browser/browser-memory.ts';
import { storeOrReport } from '../widgets/ui/frame/unsaved.ts';

export interface Presenter {
  readonly name: string;
  readonly contact: string;
  /** Where the audience can reach the course, as typed. */
  readonly address: string;
}

const KEY = 'quorate.presenter';
const PARTS = ['name', 'contact', 'address'] as const;

/** Empty texts where nothing has been entered. */
export function storedPresenter(): Presenter {
  const read = (part: keyof Presenter) => remembered(`${KEY}.${part}`) ?? '';
  return { name: read('name'), contact: read('contact'), address: read('address') };
}

/** False if the browser refuses to store it. */
export function storePresenter(presenter: Presenter): boolean {
  return PARTS.every((part) => storeOrReport(`${KEY}.${part}`, presenter[part]));
}

/** Writes name, contact and address where the slides have a place for them; what stands there stays when nothing was entered. */
export function introducePresenter(): void {
  const presenter = storedPresenter();
  for (const part of PARTS) {
    if (presenter[part] === '') continue;
    for (const place of document.querySelectorAll(`[data-presenter="${part}"]`))
      place.textContent = presenter[part];
  }
}
