/** Draws four static SVG figures on classic RAID's weaknesses. `Shop` is the course's symbol for the VM with the data. */
import type { ComponentChildren } from 'preact';
import de from '#content/i18n/figure-raid-and-checksum-problems.de.json' with { type: 'json' };
import en from '#content/i18n/figure-raid-and-checksum-problems.en.json' with { type: 'json' };
import {
  At,
  Badge,
  Block,
  Disk,
  type Figure,
  type Figures,
  Label,
  type Lang,
  momentAt,
  Shop,
  type Texts,
  textsFor,
  WIDTHS,
} from '../authoring.ts';
import { Layer } from './MirrorDrawing.tsx';

type Text = Texts<keyof typeof de>;

const HEIGHT = 264;
const WIDE_SCALE = 1.35;

const Wire = ({ path }: { readonly path: string }) => (
  <path d={path} fill="none" stroke="var(--cable)" stroke-width={2.5} />
);

const layers = (text: Text) => (
  <>
    <Wire path="M160 40V222M110 232V222H210V232" />
    {(['files', 'volumes', 'array'] as const).map((layer, at) => (
      <Layer key={layer} x={160} y={33 + at * 75} name={text(layer)}>
        <Label x={0} y={5}>
          {text(`${layer}.sees`)}
        </Label>
      </Layer>
    ))}
    {[75, 175].map((x) => (
      <Disk key={x} x={x} y={230} width={70} height={32} />
    ))}
  </>
);

const lockIn = (text: Text) => (
  <>
    <Shop x={160} y={2} open={0} />
    <Wire path="M244 150V180M60 200V180H260V200M160 180V200" />
    <Layer x={76} y={120} width={148} name={text('oldController')}>
      <Badge x={0} y={0} tone="failed">
        {text('dead')}
      </Badge>
    </Layer>
    <Layer x={244} y={120} width={148} name={text('newController')}>
      <Badge x={0} y={0} tone="blocked">
        {text('unreadable')}
      </Badge>
    </Layer>
    {[20, 120, 220].map((x) => (
      <Disk key={x} x={x} y={194} width={80} height={68} label={text('intact')}>
        <Block x={40} y={48} width={52} height={20} />
      </Disk>
    ))}
  </>
);

const ROWS = [0, 1, 2, 3, 4, 5, 6];
const REBUILT_ROWS = 4;

/** The state of a row's block on the two remaining disks and on the new one. */
function blocksOf(row: number) {
  if (row < REBUILT_ROWS) return ['stored', 'stored', 'new'] as const;
  return ['stored', row === REBUILT_ROWS ? 'lost' : 'stored', 'free'] as const;
}

const rebuild = (text: Text) => (
  <>
    {[text('read'), text('read'), text('newDisk')].map((label, disk) => (
      <Disk key={disk} x={4 + disk * 108} y={2} width={96} height={222} label={label}>
        {ROWS.map((row) => (
          <Block key={row} x={48} y={50 + row * 25} width={72} height={20} state={blocksOf(row)[disk]} />
        ))}
      </Disk>
    ))}
    <Badge x={160} y={248} tone="failed">
      {text('secondError')}
    </Badge>
  </>
);

const dataPath = (text: Text) => (
  <>
    <Wire path="M60 40H230V214" />
    <Shop x={50} y={2} open={1} />
    <Block x={140} y={40} width={56}>
      {text('sent')}
    </Block>
    {(['driver', 'cable', 'firmware'] as const).map((part, at) => (
      <Badge key={part} x={230} y={82 + at * 44} tone="degraded">
        {text(part)}
      </Badge>
    ))}
    <Label x={80} y={122} isBold>
      {text('unchecked')}
    </Label>
    <Disk x={170} y={204} width={120} height={58}>
      <Block x={60} y={34} width={56} state="damaged">
        {text('stored')}
      </Block>
    </Disk>
  </>
);

/** Draws the narrow layout, and enlarges it for the wide one. */
function still(
  name: 'layers' | 'lockIn' | 'rebuild' | 'path',
  draw: (text: Text) => ComponentChildren,
): Figure {
  const textsIn = (lang: Lang) => textsFor(lang, { de, en });
  return {
    texts: (lang) => ({
      title: textsIn(lang)(`${name}.title`),
      description: textsIn(lang)(`${name}.result`),
    }),
    heights: { wide: Math.ceil(HEIGHT * WIDE_SCALE), narrow: HEIGHT },
    frame: ({ lang, layout }) => {
      const scale = layout === 'wide' ? WIDE_SCALE : 1;
      const text = textsIn(lang);
      const picture = (
        <At x={(WIDTHS[layout] - WIDTHS.narrow * scale) / 2} y={0} scale={scale}>
          {draw(text)}
        </At>
      );
      return { picture, result: text(`${name}.result`), detail: '' };
    },
    stills: [momentAt(0)],
  };
}

export const PROBLEMS: Figures = {
  layers: still('layers', layers),
  'lock-in': still('lockIn', lockIn),
  rebuild: still('rebuild', rebuild),
  'data-path': still('path', dataPath),
};
