import { Hammer } from 'lucide-preact';
import type { Handle, Lang, Point } from '../authoring.ts';
import { mirrorTexts } from './texts.ts';

/** The hammer that breaks the disk with this number. */
export function failHandle(number: number, place: Point, lang: Lang): Handle {
  const text = mirrorTexts(lang);
  return {
    ...place,
    action: 'fail',
    icon: Hammer,
    label: text('fail.label'),
    name: text('fail', { number }),
  };
}
