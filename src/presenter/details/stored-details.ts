/** The presenter's details. They are saved in this browser and shown on the slides, but never sent anywhere. */
import { readStorage } from '#widgets/ui/browser/web-storage.ts';
import { storeOrReport } from '#widgets/ui/frame/unsaved.ts';

export interface Presenter {
  readonly name: string;
  readonly company: string;
  readonly contact: string;
  /** The course's public URL, as typed. */
  readonly address: string;
  /** An image as a data URL. */
  readonly logo: string;
  /** The accent colour, as typed. */
  readonly accent: string;
  readonly footer: string;
}

export const NO_PRESENTER: Presenter = {
  name: '',
  company: '',
  contact: '',
  address: '',
  logo: '',
  accent: '',
  footer: '',
};

/** The details that an own deck can bring along. They take the place of the presenter's. */
export const LOOK_PARTS = ['accent', 'footer', 'logo'] as const;
export type LookPart = (typeof LOOK_PARTS)[number];
export type DeckLook = { readonly [Part in LookPart]?: string | undefined };

const KEY = 'quorate.presenter';

/** Reads the saved details. Missing ones are empty strings. */
export function storedPresenter(): Presenter {
  const read = (part: keyof Presenter) => readStorage(`${KEY}.${part}`) ?? '';
  return {
    name: read('name'),
    company: read('company'),
    contact: read('contact'),
    address: read('address'),
    logo: read('logo'),
    accent: read('accent'),
    footer: read('footer'),
  };
}

/** Saves one detail. Returns false if the browser refuses to store it. */
export function storePresenter(part: keyof Presenter, value: string): boolean {
  return storeOrReport(`${KEY}.${part}`, value);
}
