/** The presenter's details. They are saved in this browser and shown on the slides, but never sent anywhere. */
import { readStorage } from '../widgets/ui/browser/web-storage.ts';
import { storeOrReport } from '../widgets/ui/frame/unsaved.ts';

export interface Presenter {
  readonly name: string;
  readonly contact: string;
  /** The course's public URL, as typed. */
  readonly address: string;
}

const KEY = 'quorate.presenter';
const PARTS = ['name', 'contact', 'address'] as const;

/** Reads the saved details. Missing ones are empty strings. */
export function storedPresenter(): Presenter {
  const read = (part: keyof Presenter) => readStorage(`${KEY}.${part}`) ?? '';
  return { name: read('name'), contact: read('contact'), address: read('address') };
}

/** Saves the details. Returns false if the browser refuses to store them. */
export function storePresenter(presenter: Presenter): boolean {
  return PARTS.every((part) => storeOrReport(`${KEY}.${part}`, presenter[part]));
}

/** Fills the slides' placeholders with the name, contact and course URL. An empty value leaves the default text. */
export function showPresenterDetails(): void {
  const presenter = storedPresenter();
  for (const part of PARTS) {
    if (presenter[part] === '') continue;
    for (const place of document.querySelectorAll(`[data-presenter="${part}"]`))
      place.textContent = presenter[part];
  }
}
