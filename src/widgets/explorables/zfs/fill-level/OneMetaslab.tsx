/** A close-up of one metaslab, with its free ranges in address order. */

import type { FillView, MetaslabView } from '#course/models/fill-level/model.ts';
import { binaryText, type Lang, useLang, WholeNumberField } from '../../../authoring.ts';
import { fillTexts } from './texts.ts';

/** The drawing's width in SVG units. */
const width = 1000;

interface Props {
  readonly id: string;
  readonly view: FillView;
  readonly chosen: number;
  readonly choose: (at: number) => void;
}

export function OneMetaslab({ id, view, chosen, choose }: Props) {
  const lang = useLang();
  const text = fillTexts(lang);
  const metaslab = view.metaslabs[chosen];
  if (!metaslab) return null;
  const scale = (bytes: number) => (bytes * width) / view.metaslabBytes;
  return (
    <div class="fl-one">
      <svg
        class="draw-track fl-strip"
        viewBox={`0 0 ${width} 40`}
        preserveAspectRatio="none"
        aria-hidden="true"
      >
        <defs>
          <pattern id={`${id}-hatch`} width="8" height="8" patternUnits="userSpaceOnUse">
            <rect class="fl-strip-free" width="8" height="8" />
            <path class="fl-strip-held" d="M0 8 L8 0" />
          </pattern>
        </defs>
        <rect class="fl-strip-used" width={width} height="40" />
        {metaslab.heldRanges.map(({ from, to }) => (
          <rect key={from} x={scale(from)} width={scale(to - from)} height="40" fill={`url(#${id}-hatch)`} />
        ))}
        {metaslab.free.map(({ from, to }) => (
          <rect key={from} class="fl-strip-free" x={scale(from)} width={scale(to - from)} height="40" />
        ))}
      </svg>
      <p>{describeMetaslab(lang, view, chosen, metaslab)}</p>
      <WholeNumberField
        id={`${id}-metaslab`}
        label={text('oneNumber')}
        value={chosen}
        minimum={0}
        maximum={view.metaslabs.length - 1}
        onChange={choose}
      />
    </div>
  );
}

function describeMetaslab(lang: Lang, view: FillView, at: number, metaslab: MetaslabView): string {
  const text = fillTexts(lang);
  const { live, held, free, isBySize, longestFreeBytes } = metaslab;
  const longest = binaryText(longestFreeBytes, lang);
  const search = free.length === 0 ? 'none' : isBySize ? 'best' : 'next';
  return [
    text('oneText', {
      number: at,
      used: binaryText((live + held) * view.metaslabBytes, lang),
      free: free.length === 0 ? text('oneFree.none') : text.plural('oneFree', free.length, { longest }),
    }),
    text(`oneSearch.${search}`),
    ...(at === view.active ? [text('isActive')] : []),
  ].join(' ');
}
