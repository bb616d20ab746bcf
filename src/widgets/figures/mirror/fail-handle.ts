import { Hammer } from 'lucide-preact';
import type { Lang } from '../../../i18n/language.ts';
import type { Point } from '../../ui/drawings/cast/geometry.ts';
import type { Handle } from '../../ui/live-figure/figure.ts';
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
