/** The rack of a scene's cluster: everything in it can be broken and mended. */
import { useState } from 'preact/hooks';
import { spanText } from '../../../simulator/story/span-text.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import './faults.css';
import { findPart, type Harm, keyOf, type Part } from '../../../course/models/faults/parts.ts';
import { partName } from '../picture/model/fact-texts.ts';
import { PartPanel } from './PartPanel.tsx';
import { RackPicture } from './RackPicture.tsx';
import type { RackView } from './rack-view.ts';
import { Truths } from './Truths.tsx';
import { faultsTexts, harmName, harmState } from './texts.ts';
import { useNews } from './useNews.ts';
import { useRack } from './useRack.ts';
import { rackWords } from './words.ts';

interface Props {
  readonly lang: Lang;
  readonly scene: ClusterScene;
  /** Prefix for element ids. */
  readonly name: string;
  /** Shown until the simulator has loaded. */
  readonly initial?: RackView;
  /** Hides the summary of the current state. */
  readonly conceal?: boolean;
}

const EMPTY: RackView = { rack: [], truths: [], away: [] };

export function Rack({ lang, scene, name, initial = EMPTY, conceal }: Props) {
  const text = faultsTexts(lang);
  const { view, toggle, corrupt } = useRack(scene, lang, initial);
  const [happened, setHappened] = useState(text('start'));
  const [held, setHeld] = useState<string | undefined>(undefined);
  const [calls, setCalls] = useState(0);
  const panel = `${name}-faults-part`;
  useNews(view.truths, scene.runs.value, setHappened, text('begun'));
  const span = (ms: number) => spanText(Math.floor(ms / 1000) * 1000, lang);

  const onToggle = (part: Part, harm: Harm) => {
    toggle(part, harm);
    const state = harmState(text, { ...harm, isDone: !harm.isDone });
    setHappened(text('toggled', { part: partName(text, part), harm: harmName(text, harm), state }));
  };
  const putDown = () => {
    document.querySelector<HTMLElement>(`[aria-controls="${panel}"][aria-expanded="true"]`)?.focus();
    setHeld(undefined);
  };
  return (
    <div class="faults">
      <RackPicture
        rack={view.rack}
        span={span}
        hand={{
          text,
          panel,
          held,
          take: (part, isByKeyboard) => {
            setHeld(keyOf(part));
            if (isByKeyboard) setCalls((count) => count + 1);
          },
        }}
      />
      <div class="rack-side">
        <PartPanel
          text={text}
          id={panel}
          part={findPart(view.rack, held)}
          calls={calls}
          toggle={onToggle}
          corrupt={(part) => {
            corrupt(part);
            setHappened(text('corrupted', { part: partName(text, part) }));
          }}
          close={putDown}
        />
        {conceal ? null : <Truths title={text('truth')} truths={view.truths} />}
      </div>
      <details class="rack-words">
        <summary>{text('words')}</summary>
        <dl>
          {rackWords(text, view.rack, span).map(({ name: unit, words: said }) => (
            <div key={unit}>
              <dt>{unit}</dt>
              <dd>{said}</dd>
            </div>
          ))}
        </dl>
      </details>
      <p class="sr-only rack-status" role="status">
        {conceal ? null : happened}
      </p>
    </div>
  );
}
