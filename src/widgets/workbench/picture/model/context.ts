/** The context and helpers shared by the code that builds the view models of the cluster and pool pictures. */

import { keyOf, type Part } from '#course/models/faults/parts.ts';
import { spanText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import type { World } from '#simulator/cluster.ts';
import { type PictureTexts, pictureTexts } from '../texts.ts';
import type { Item, Tone } from '../view.ts';
import { factTexts, partName } from './fact-texts.ts';

/** The inputs for building a view. `conceal` hides details that would give away the answer to a lab's question. */
export interface Context {
  readonly world: World;
  readonly lang: Lang;
  readonly text: PictureTexts;
  readonly conceal: boolean;
}

export function createContext(world: World, lang: Lang, conceal: boolean): Context {
  return { world, lang, conceal, text: pictureTexts(lang) };
}

export function itemOf({ lang }: Context, part: Part, tone: Tone, status: string): Item {
  return { key: keyOf(part), label: part.label, name: partName(factTexts(lang), part), tone, status };
}

export function isPowered({ world }: Context, host = ''): boolean {
  return world.hardware.hosts[host]?.power === 'on';
}

/** Formats a remaining time, rounded up to whole seconds. */
export function countdown({ lang }: Pick<Context, 'lang'>, ms: number): string {
  return spanText(Math.max(0, Math.ceil(ms / 1000)) * 1000, lang);
}
